package io.throughline.mapstore.hazelcast;

import com.hazelcast.instance.BuildInfoProvider;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.cluster.impl.JoinRequest;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.writer.GridMembers;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns away who isn't of this grid. The oldest member asks its {@code NodeExtension} about each request to join, and sends what
 * that throws to the one who asked, who logs it and ends ({@code ClusterJoinManager} of Hazelcast 5.7, {@code
 * BeforeJoinCheckFailureOp}). There is no place where a check could be added, so the member's own extension is wrapped.
 *
 * <p>An Enterprise member keeps its extension, because Hazelcast casts it to its class there ({@code SetLicenseOperation}), which a
 * proxy does not survive. Thread-safe.
 */
public final class JoinCheck implements InvocationHandler {

    private static final Logger log = LoggerFactory.getLogger(JoinCheck.class);

    private final Node node;
    private final NodeExtension own;
    private final GridMembers members;

    private JoinCheck(Node node, GridMembers members) {
        this.node = node;
        this.own = node.getNodeExtension();
        this.members = members;
    }

    /**
     * Has a member say whose it is, turn away who isn't, and merge with nobody else's. To be called before it joins: a stock member
     * without a ThroughlineListener has joined already.
     */
    public static void watch(Node node, GridMembers members) {
        if (node.getClusterService().isJoined()) {
            log.warn(
                    "members of other grids can join this one, as it has no ThroughlineListener (docs/stock-member.md)");
            return;
        }
        members.mark(node.getLocalMember());
        try {
            if (BuildInfoProvider.getBuildInfo().isEnterprise()) {
                log.warn(
                        "on Hazelcast Enterprise this member cannot turn away members of other grids, or members without"
                                + " Throughline. Give each grid a cluster-name of its own");
            } else {
                putInto(node, members);
            }
            MergeFilter.passOver(node, members);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
            log.warn("members of other grids can join this one, as this Hazelcast is unknown: {}", unknown.toString());
        }
    }

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    private static void putInto(Node node, GridMembers members) throws ReflectiveOperationException {
        Object wrapped = Proxy.newProxyInstance(
                NodeExtension.class.getClassLoader(),
                new Class<?>[] {NodeExtension.class},
                new JoinCheck(node, members));
        PrivateFields.set(Node.class, "nodeExtension", node, wrapped);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (arguments != null && arguments.length == 1 && arguments[0] instanceof JoinRequest request) {
            String refusal = members.answer(request, node.getClusterService().getMembers());
            if (refusal != null) {
                throw new StartRefusedException(refusal);
            }
        }
        try {
            return method.invoke(own, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
