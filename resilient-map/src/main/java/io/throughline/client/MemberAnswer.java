package io.throughline.client;

import com.hazelcast.nio.serialization.HazelcastSerializationException;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.internal.CodedMessage;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * What a member's error says about an operation. Members put their code into the message, as their exceptions' classes
 * aren't a client's.
 */
record MemberAnswer(Kind kind, ErrorCode code, String story) {

    private static final Set<ErrorCode> OUT_OF_REACH =
            Set.of(ErrorCode.SHARD_UNAVAILABLE, ErrorCode.WRITE_TIMEOUT, ErrorCode.OVERLOADED);

    /** A member's {@code OVERLOADED} says this if its own heap is short. That is no trouble of the shard, unlike a full queue. */
    private static final String SHORT_HEAP = "Slow down and try again, or give the members a larger heap.";

    private static final String STILL_OPEN =
            " Another try of this write got no answer, so it may be stored, now or later.";

    /** What there is to do. */
    enum Kind {
        /** Nothing was stored, and the shard would say the same. */
        REFUSED,
        /** This member has stored nothing; one that was asked before it, and moved the partition to it, may have. */
        REFUSED_BY_THIS_MEMBER,
        /** It has been written before. */
        WRITTEN,
        /** Its deadline was no good; the member is well. */
        LATE,
        /** Another session has locked the row; this member has stored nothing, and is well. */
        LOCKED,
        /** This client's clock was ahead, so nothing was stored, and no copy could be sealed out with such a deadline. */
        AHEAD,
        /** A trigger or a rule has skipped or changed it. The shard could not tell that from a later write. */
        ALTERED,
        /** The shard itself has to say. */
        ASK_THE_SHARD
    }

    static MemberAnswer of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            Optional<MemberAnswer> answer = CodedMessage.in(cause.getMessage()).flatMap(MemberAnswer::of);
            if (answer.isPresent()) {
                return answer.get();
            }
            if (cause instanceof HazelcastSerializationException
                    && String.valueOf(cause.getMessage()).contains(String.valueOf(AttemptEnvelope.TYPE_ID))) {
                return new MemberAnswer(
                        Kind.REFUSED,
                        ErrorCode.ENVELOPE_INVALID,
                        "a member can't open the envelope of an attempt (" + cause.getMessage()
                                + "). Nothing was stored. Give every member the mapstore jar of this release.");
            }
        }
        return new MemberAnswer(Kind.ASK_THE_SHARD, ErrorCode.SHARD_UNAVAILABLE, String.valueOf(failure.getMessage()));
    }

    /** Empty for a code that only a later release has. */
    private static Optional<MemberAnswer> of(CodedMessage coded) {
        return Arrays.stream(ErrorCode.values())
                .filter(code -> code.name().equals(coded.code()))
                .findFirst()
                .map(code -> new MemberAnswer(
                        code == ErrorCode.OVERLOADED && coded.story().contains(SHORT_HEAP)
                                ? Kind.ASK_THE_SHARD
                                : kind(code, coded.refused()),
                        code,
                        coded.story()));
    }

    private static Kind kind(ErrorCode code, boolean refused) {
        return switch (code) {
            case KEY_TYPE,
                    KEY_INVALID,
                    VALUE_TYPE,
                    VALUE_TOO_LARGE,
                    VALUE_TEXT_INVALID,
                    VALUE_JSON_INVALID,
                    ENVELOPE_INVALID,
                    ROW_DAMAGED,
                    SCHEMA_MISSING,
                    WHOLE_MAP_REFUSED,
                    ANSWER_TOO_LARGE,
                    CALL_INCOMPLETE,
                    EXPIRY_UNSUPPORTED,
                    MAP_INTERCEPTED,
                    ROW_CHANGED,
                    ACCESS_DENIED,
                    XA_UNWRAPPED,
                    LOCK_LOST,
                    STRUCTURE_UNDECLARED,
                    STRUCTURE_UNSUPPORTED,
                    CLIENT_CLOSED -> refused ? Kind.REFUSED : Kind.ASK_THE_SHARD;
            case DATABASE_REFUSED, OVERLOADED, SHARD_UNAVAILABLE, NOT_REPLICATED, MAP_OUT_OF_SERVICE ->
                refused ? Kind.REFUSED_BY_THIS_MEMBER : Kind.ASK_THE_SHARD;
            case ATTEMPT_REPEATED -> Kind.WRITTEN;
            case WRITE_ALTERED -> Kind.ALTERED;
            case ATTEMPT_OVERTAKEN -> Kind.LATE;
            case CLOCK_SKEW -> refused ? Kind.AHEAD : Kind.ASK_THE_SHARD;
            case ROW_LOCKED -> refused ? Kind.LOCKED : Kind.ASK_THE_SHARD;
            case MAP_UNDECLARED, FENCED, PARTITION_MOVED, WRITE_TIMEOUT -> Kind.ASK_THE_SHARD;
        };
    }

    boolean isDenial() {
        return kind == Kind.REFUSED && code == ErrorCode.ACCESS_DENIED;
    }

    /** Whether it refuses the write itself, so that neither waiting nor another way to the shard would help. */
    boolean isLasting() {
        return kind == Kind.REFUSED || (kind == Kind.REFUSED_BY_THIS_MEMBER && code == ErrorCode.DATABASE_REFUSED);
    }

    /**
     * Returns the failure of the direct write that came after this answer. If that only says that the shard was out of reach, a lasting
     * refusal takes its place, with the direct write's outcome.
     */
    Throwable keptThrough(Throwable direct) {
        if (!(direct instanceof ThroughlineException failure) || !OUT_OF_REACH.contains(failure.code())) {
            return direct;
        }
        if (failure instanceof RefusedException) {
            return isLasting() ? refusal(direct) : direct;
        }
        if (isLasting()) {
            return new UnknownOutcomeException(code, story.replace(" Nothing was stored.", "") + STILL_OPEN, direct);
        }
        return isOfSomeKeys() ? new UnknownOutcomeException(code, story, direct) : direct;
    }

    /** Whether the member has refused some keys of a call and stored others. The story lists them, and quotes the refusal. */
    boolean isOfSomeKeys() {
        return code == ErrorCode.CALL_INCOMPLETE;
    }

    RefusedException refusal(Throwable cause) {
        return new RefusedException(code, story, cause);
    }
}
