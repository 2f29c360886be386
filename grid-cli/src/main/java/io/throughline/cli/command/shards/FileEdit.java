package io.throughline.cli.command.shards;

import io.throughline.member.init.PostgresUrl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The part of a change that goes into throughline.yaml. The shards store the change too, so a read-only file, as in a container, is left
 * to the operator. The file of {@code ./grid up} must be written, because its supervisor reads it.
 *
 * @param step the sentence of the plan
 * @param byHand completes "… so this command leaves it as it is. Afterwards, …"
 */
record FileEdit(ShardsSite site, UnaryOperator<String> edit, String step, String byHand) {

    List<String> steps() throws IOException {
        return !isLeftToOperator() && site.files().needs(edit) ? List.of(step) : List.of();
    }

    List<String> warnings() throws IOException {
        return isLeftToOperator() && site.files().differs(edit) ? List.of(advice("is read-only")) : List.of();
    }

    /**
     * Returns notes for the operator.
     *
     * @param added the URL of a shard that the edit adds
     */
    List<String> apply(@Nullable PostgresUrl added) throws IOException {
        try {
            if (!isLeftToOperator()) {
                site.files().edit(edit, added);
            }
            return List.of();
        } catch (UncheckedIOException e) {
            if (site.isOfUp()) {
                throw e;
            }
            // A file that is mounted by itself looks writable, but rename(2) fails with EBUSY.
            return List.of(advice("cannot be replaced (" + e.getCause() + ")"));
        }
    }

    boolean isLeftToOperator() throws IOException {
        return !site.isOfUp() && site.files().isReadOnly();
    }

    private String advice(String reason) {
        return site.source().throughlineYaml() + " " + reason + ", so this command leaves it as it is. Afterwards, "
                + byHand + ", in that file or in the one that it is mounted from.";
    }
}
