package io.throughline.bench.load;

import io.throughline.cli.local.LocalGrid;
import io.throughline.cli.local.LocalGridConfig;
import io.throughline.cli.local.MemberSite;
import io.throughline.localpostgres.TemporaryFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** One whole grid for all tests of this module, as starting nine processes for each would cost minutes. */
final class SharedGrid implements BeforeAllCallback, ParameterResolver {

    private static final Namespace NAMESPACE = Namespace.create(SharedGrid.class);

    /** Each key format and each value format is among these. */
    private static final String MAPS = """
            # --- From here on it is yours.
            undeclared-maps: refuse
            maps:
              kv: {value-format: text}
              documents: {key-format: uuid, value-format: json}
              blobs: {key-format: integer, value-format: binary}
              orders: {key-format: long, value-format: any}
              objects: {key-format: any, value-format: any}
            """;

    /** Ends with the last test. */
    private record Started(LocalGrid grid, Path folder) implements AutoCloseable {

        static Started now() {
            Path folder = TemporaryFolder.create("throughline-bench");
            // A member that one test freezes must still be there for the next.
            LocalGridConfig config = LocalGridConfig.in(folder.resolve("grid"))
                    .withHeap("256m")
                    .withJvmOptions(List.of("-Dthroughline.max.silence.seconds=11"));
            MemberSite withMaps = new MemberSite() {
                @Override
                public List<String> addresses(List<Integer> ports) {
                    write(config.directory().throughlineYaml());
                    return MemberSite.super.addresses(ports);
                }
            };
            return new Started(LocalGrid.start(config.withSite(withMaps)), folder);
        }

        private static void write(Path throughlineYaml) {
            try {
                Files.createDirectories(throughlineYaml.getParent());
                Files.writeString(throughlineYaml, MAPS);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            grid.close();
            grid.directory().delete();
            Files.deleteIfExists(folder);
        }
    }

    private static LocalGrid grid(ExtensionContext context) {
        return context.getRoot()
                .getStore(NAMESPACE)
                .computeIfAbsent(Started.class, key -> Started.now(), Started.class)
                .grid();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        grid(context);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == LocalGrid.class;
    }

    @Override
    public LocalGrid resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return grid(context);
    }
}
