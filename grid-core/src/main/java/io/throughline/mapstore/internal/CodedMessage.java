package io.throughline.mapstore.internal;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The message of a {@link io.throughline.mapstore.ThroughlineException}, as a client of Hazelcast gets it: in an exception of another class, maybe
 * with other words before it.
 *
 * @param refused nothing was stored; else that is unknown
 * @param code an {@link io.throughline.mapstore.ErrorCode}'s name, maybe a later release's
 * @param story what comes after the code
 */
public record CodedMessage(boolean refused, String code, String story) {

    private static final Pattern FORM = Pattern.compile("\\[(REFUSED|UNKNOWN) ([A-Z_]+)] (.*)", Pattern.DOTALL);

    /** Empty where neither the failure nor a cause of it has a code: an error of Hazelcast's own. */
    public static Optional<CodedMessage> of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            Optional<CodedMessage> coded = in(cause.getMessage());
            if (coded.isPresent()) {
                return coded;
            }
        }
        return Optional.empty();
    }

    public static Optional<CodedMessage> in(@Nullable String message) {
        Matcher matcher = FORM.matcher(message == null ? "" : message);
        return matcher.find()
                ? Optional.of(new CodedMessage(matcher.group(1).equals("REFUSED"), matcher.group(2), matcher.group(3)))
                : Optional.empty();
    }

    /** Such as {@code REFUSED OVERLOADED}. */
    public String outcome() {
        return (refused ? "REFUSED " : "UNKNOWN ") + code;
    }

    /** As it was written. */
    @Override
    public String toString() {
        return "[" + outcome() + "] " + story;
    }
}
