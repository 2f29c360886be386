package io.throughline.torture.check;

import io.throughline.torture.history.Spans;
import java.util.List;

/**
 * When the work that members do for one key in the background may have been lost or held up.
 *
 * @param ofOwner the key's owner was struck or has changed, or a client may have had no connection to it
 * @param ofShard the key's shard was not well
 */
public record Disturbances(int partition, List<Spans> ofOwner, List<Spans> ofShard) {

    boolean ownerWasWell(long from, long to) {
        return ofOwner.stream().noneMatch(spans -> spans.overlap(from, to));
    }

    boolean allWasWell(long from, long to) {
        return ownerWasWell(from, to) && ofShard.stream().noneMatch(spans -> spans.overlap(from, to));
    }
}
