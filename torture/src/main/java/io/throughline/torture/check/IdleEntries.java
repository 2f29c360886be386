package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.OwnTimes;
import java.util.List;
import java.util.Optional;

/**
 * An entry with a max-idle time stays while it is read, and expires when it is not. A read's new expiry time is stored in the background, so
 * this holds only while the key's owner and shard are well. {@link Ends} checks the write's own idle time under every fault. Stateless.
 */
public final class IdleEntries {

    /** The manual lets a short max-idle time end this much late, in ns. */
    private static final long GRACE = 500_000_000L;

    /** The new idle time counts from when it is stored, for which a move's switch can make it wait. This much is allowed, in ns. */
    private static final long RENEWAL = 4_000_000_000L;

    private IdleEntries() {}

    /** @param history of one key, in order: its only write, and then one thread's gets without a Near Cache */
    public static Optional<Finding> violation(List<Operation> history, Disturbances disturbances) {
        Operation write = history.get(0);
        Operation used = write;
        // Nobody knows when a failed call has reached the entry, if ever.
        for (Operation read : history.stream()
                .takeWhile(each -> each.outcome() == AnswerKind.OK)
                .toList()) {
            if (read.action() instanceof Action.Get get && disturbances.allWasWell(write.invoked(), read.completed())) {
                long latestEnd = used.completed() + OwnTimes.MAX_IDLE + GRACE + (used.equals(write) ? 0 : RENEWAL);
                if (get.seen() == null && read.completed() < used.invoked() + OwnTimes.MAX_IDLE) {
                    return finding(read, "found no entry within", used);
                } else if (get.seen() != null && read.invoked() > latestEnd) {
                    return finding(read, "still found the entry beyond", used);
                } else if (get.seen() != null) {
                    used = read;
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Finding> finding(Operation read, String what, Operation used) {
        String sentence =
                "%s %s the max-idle time after %s.".formatted(Wording.sentence(read), what, Wording.named(used));
        return Optional.of(Finding.seen(Kind.WRONG_IDLE_TIME, read.key(), read, sentence, List.of(used, read)));
    }
}
