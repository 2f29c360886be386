package io.throughline.cli.options;

/**
 * A command of {@code ./grid} from another module: a class with picocli's {@code @Command}, named in {@code
 * META-INF/services/io.throughline.cli.options.GridCommand}. It needs a public constructor without parameters, and shows in
 * {@code ./grid --help} like the others.
 *
 * <p>It takes {@link GridOption} and {@link JsonOption} as picocli mixins, throws
 * {@link io.throughline.cli.terminal.CommandFailed} for what a user should read, and returns an
 * {@link io.throughline.cli.terminal.ExitCode}'s status.
 */
public interface GridCommand {}
