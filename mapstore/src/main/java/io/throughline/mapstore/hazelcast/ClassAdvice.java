package io.throughline.mapstore.hazelcast;

import com.hazelcast.client.impl.protocol.ClientExceptionFactory;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.builtin.ErrorsCodec;
import com.hazelcast.client.impl.protocol.exception.ErrorHolder;
import com.hazelcast.instance.impl.Node;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Tells a client what to do when a member lacks one of the user's classes or may not deserialize it. Hazelcast deserializes processors,
 * predicates, interceptors and tasks in many places, but encodes every error for a client in one. The advice is appended there, and
 * the error keeps its class and its causes. Thread-safe.
 */
final class ClassAdvice extends ClientExceptionFactory {

    private static final String ADVICE = "To use a class of your own on the members, put its jar into the folder"
            + " member-jars beside throughline.yaml (on an embedded or stock member, on the class path), list its"
            + " package under allowed-packages in throughline.yaml, and restart every member. A factory or serializer"
            + " must also be named in hazelcast.yaml. See docs/operations/members.md.";

    /** How Hazelcast 5.7.0 and the JVM report such a class. Compact data without a usable class is read as a generic record. */
    private static final Pattern SYMPTOM = Pattern.compile(String.join(
            "|",
            "java\\.lang\\.ClassNotFoundException",
            "NoClassDefFoundError: (?!Could not initialize)",
            "Resolving class \\S+ is not allowed",
            "No DataSerializerFactory registered",
            "Could not find PortableFactory",
            "There is no suitable de-serializer",
            "GenericRecord cannot be cast"));

    /** An error with a code has its own advice, and may quote one of the symptoms. */
    private static final Pattern CODE = Pattern.compile("\\[(REFUSED|UNKNOWN) [A-Z_]+]");

    private final ClientExceptionFactory hazelcasts;

    private ClassAdvice(Node node, ClientExceptionFactory hazelcasts) {
        super(false, node.getConfigClassLoader(), node.getLoggingService());
        this.hazelcasts = hazelcasts;
    }

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    static void putInto(ClientMessages messages, Node node) throws ReflectiveOperationException {
        messages.wrapErrors(hazelcasts -> new ClassAdvice(node, hazelcasts));
    }

    @Override
    public ClientMessage createExceptionMessage(Throwable failure) {
        ClientMessage message = hazelcasts.createExceptionMessage(failure);
        if (!needsAdvice(failure)) {
            return message;
        }
        List<ErrorHolder> errors = new ArrayList<>(ErrorsCodec.decode(message));
        ErrorHolder first = errors.get(0);
        String original = String.valueOf(first.getMessage());
        String advised = original + (original.endsWith(".") ? " " : ". ") + ADVICE;
        errors.set(
                0, new ErrorHolder(first.getErrorCode(), first.getClassName(), advised, first.getStackTraceElements()));
        return ErrorsCodec.encode(errors);
    }

    private static boolean needsAdvice(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String text = cause.toString();
            if (CODE.matcher(text).find()) {
                return false;
            }
            if (SYMPTOM.matcher(text).find()) {
                return true;
            }
        }
        return false;
    }
}
