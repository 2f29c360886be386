package io.throughline.mapstore.hazelcast.correction.cluster;

import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.cluster.impl.JoinRequest;
import com.hazelcast.spi.exception.SilentException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.hazelcast.hook.NodeHooks;
import io.throughline.mapstore.writer.GridMembers;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Turns away members that do not belong to this grid.
 *
 * <p>The oldest member asks its {@code NodeExtension} about each request to join. If that throws, the applicant gets the message, logs it and
 * shuts down (Hazelcast 5.7, {@code ClusterJoinManager} and {@code BeforeJoinCheckFailureOp}). Hazelcast has no hook for another check, so
 * this class wraps the extension in a proxy. That fails on Enterprise, which casts the extension to its class ({@code SetLicenseOperation}).
 *
 * <p>Thread-safe.
 */
public final class JoinCheck implements InvocationHandler {

    private final Node node;
    private final NodeExtension own;
    private final GridMembers members;

    private JoinCheck(Node node, GridMembers members) {
        this.node = node;
        this.own = node.getNodeExtension();
        this.members = members;
    }

    /**
     * Must be called before the member joins.
     *
     * @throws ReflectiveOperationException if this Hazelcast has other fields
     */
    public static void putInto(Node node, GridMembers members) throws ReflectiveOperationException {
        NodeExtension wrapped = (NodeExtension) Proxy.newProxyInstance(
                NodeExtension.class.getClassLoader(),
                new Class<?>[] {NodeExtension.class},
                new JoinCheck(node, members));
        NodeHooks.replaceExtension(node, wrapped);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getName().equals("isStartCompleted")) {
            return own.isStartCompleted(); // Each backup asks this, so it is spared the reflection.
        }
        if (arguments != null && arguments.length == 1 && arguments[0] instanceof JoinRequest request) {
            String refusal = members.answer(
                    new GridMembers.Applicant(request.getAddress(), request.getAttributes(), request.isLiteMember()));
            if (refusal != null) {
                if (!isConnected(request.getUuid())) {
                    throw new ApplicantGone();
                }
                throw new StartRefusedException(refusal);
            }
        }
        try {
            return method.invoke(own, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private boolean isConnected(UUID applicant) {
        return node.getServer().getConnectionManager(EndpointQualifier.MEMBER).getConnections().stream()
                .anyMatch(connection -> connection.isAlive() && applicant.equals(connection.getRemoteUuid()));
    }

    /**
     * Ends a request without an answer. An applicant can ask twice, and shut down at the first refusal. Hazelcast would then offer the second
     * one to its address for 1.5 s ({@code TcpServerConnectionManagerBase.send}), and so stop the next member that starts there. This is an
     * error because Hazelcast answers every exception.
     */
    private static final class ApplicantGone extends Error implements SilentException {
        private static final long serialVersionUID = 1;
    }
}
