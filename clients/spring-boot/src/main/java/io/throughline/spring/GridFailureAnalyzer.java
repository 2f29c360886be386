package io.throughline.spring;

import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.ThroughlineException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.env.Environment;

/** What kept the application from starting, where that was the grid: Spring prints this in place of a stack trace. */
final class GridFailureAnalyzer implements FailureAnalyzer {

    private final Environment environment;

    GridFailureAnalyzer(Environment environment) {
        this.environment = environment;
    }

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String action = action(cause);
            if (action != null) {
                return new FailureAnalysis(cause.getMessage(), action, cause);
            }
        }
        return null;
    }

    private @Nullable String action(Throwable cause) {
        if (cause instanceof WrongHazelcastException wrong) {
            return wrong.wayOut();
        }
        if (cause instanceof GridConfigException) {
            return "Correct the file, or name another one. " + files();
        }
        if (cause instanceof StartRefusedException) {
            return "Correct what is named above, and start the application again: nothing was served yet. " + files();
        }
        if (cause instanceof ThroughlineException operation) {
            return operation instanceof RefusedException
                    ? "Nothing was stored. docs/reference/errors.md says what to do about " + operation.code() + "."
                    : "It may be stored: read the key, or write it again. docs/reference/errors.md has more on "
                            + operation.code() + ".";
        }
        return null;
    }

    private String files() {
        return "In use: throughline.mode=" + environment.getProperty("throughline.mode", "client")
                + ", throughline.file=" + environment.getProperty("throughline.file", "config/throughline.yaml")
                + ", throughline.hazelcast-file="
                + environment.getProperty("throughline.hazelcast-file", "(beside it)") + ".";
    }
}
