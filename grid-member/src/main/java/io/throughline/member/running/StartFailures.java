package io.throughline.member.running;

import com.hazelcast.config.InvalidConfigurationException;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.member.config.MemberSettings;
import io.throughline.member.process.ExitCode;
import io.throughline.member.process.MemberStartException;
import java.net.BindException;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns the exception of a failed start into an exit code and a message that an operator can act on. */
final class StartFailures {

    private StartFailures() {}

    static MemberStartException explain(MemberSettings settings, RuntimeException failure) {
        return Stream.iterate((Throwable) failure, cause -> cause != null, Throwable::getCause)
                .flatMap(cause -> known(settings, cause, failure).stream())
                .findFirst()
                .orElseGet(() -> new MemberStartException(
                        ExitCode.UNEXPECTED,
                        "the member didn't start: " + failure + "; --verbose shows where",
                        failure));
    }

    private static Optional<MemberStartException> known(
            MemberSettings settings, Throwable cause, RuntimeException failure) {
        if (cause instanceof MemberStartException known) {
            return Optional.of(known);
        }
        String said = String.valueOf(cause.getMessage());
        if (cause instanceof GridConfigException) {
            return Optional.of(new MemberStartException(ExitCode.CONFIG, said, failure));
        }
        if (isMissingClass(cause, said)) {
            return Optional.of(new MemberStartException(
                    ExitCode.CONFIG,
                    settings.hazelcastYaml() + " names a class that the member can't load (" + said
                            + "). Put its jar into " + settings.memberJars()
                            + ", and list its package under allowed-packages in " + settings.throughlineYaml(),
                    failure));
        }
        if (cause instanceof InvalidConfigurationException) {
            return Optional.of(
                    new MemberStartException(ExitCode.CONFIG, settings.hazelcastYaml() + ": " + said, failure));
        }
        if (cause instanceof StartRefusedException) {
            return Optional.of(new MemberStartException(ExitCode.START_REFUSED, said, failure));
        }
        if (cause instanceof BindException) {
            return Optional.of(new MemberStartException(
                    ExitCode.PORT_IN_USE,
                    "the member can't listen on a port: " + failure.getMessage() + " See network.port in "
                            + settings.hazelcastYaml() + " and --port",
                    failure));
        }
        return Optional.empty();
    }

    /** For Compact serializers and classes, Hazelcast drops the cause. */
    private static boolean isMissingClass(Throwable cause, String said) {
        return cause instanceof ClassNotFoundException
                || (cause instanceof InvalidConfigurationException
                        && said.matches("Cannot (load|create an instance of) the Compact .*"));
    }
}
