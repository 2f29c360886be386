package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.cp.CPSubsystemConfig;
import com.hazelcast.config.cp.FencedLockConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.LocksMap;
import java.util.Collection;
import java.util.Map;

/**
 * What members tell callers about locks, in their attributes. Other releases and the Python client read those, so their names must stay.
 * Stateless.
 */
public final class LockSettings {

    /** Only a member that stores the map has this attribute. On any other, the map would be in memory, and lose its counters. */
    private static final String SESSION_SECONDS = "throughline.locks.session-seconds";

    private static final String HEARTBEAT_SECONDS = "throughline.locks.heartbeat-seconds";

    /** A lock's name or pattern follows this prefix. */
    private static final String LIMIT = "throughline.locks.limit.";

    private LockSettings() {}

    /** Adds the attributes to a member's configuration, with the values of its section {@code cp-subsystem}. */
    public static void publish(Config member, GridConfig grid) {
        Map<String, String> attributes = member.getMemberAttributeConfig().getAttributes();
        attributes.keySet().removeIf(name -> name.startsWith("throughline.locks."));
        if (grid.map(LocksMap.NAME).isPresent()) {
            CPSubsystemConfig given = member.getCPSubsystemConfig();
            attributes.put(SESSION_SECONDS, Integer.toString(SessionTime.secondsOf(member)));
            attributes.put(HEARTBEAT_SECONDS, Integer.toString(given.getSessionHeartbeatIntervalSeconds()));
            given.getLockConfigs()
                    .forEach(
                            (name, lock) -> attributes.put(LIMIT + name, Integer.toString(lock.getLockAcquireLimit())));
        }
    }

    /** @throws UnsupportedOperationException if one of the members could own an object without storing it */
    static void require(Collection<Member> members) {
        for (Member member : members) {
            if (!member.isLiteMember() && member.getAttribute(SESSION_SECONDS) == null) {
                throw new UnsupportedOperationException("[REFUSED MAP_UNDECLARED] The member " + member.getAddress()
                        + " does not store locks and counters. Add this line"
                        + " below 'maps:' in throughline.yaml, and restart them: " + LocksMap.DECLARATION);
            }
        }
    }

    static CPSubsystemConfig of(Member member) {
        CPSubsystemConfig settings = new CPSubsystemConfig()
                .setSessionTimeToLiveSeconds(Integer.parseInt(member.getAttribute(SESSION_SECONDS)))
                .setSessionHeartbeatIntervalSeconds(Integer.parseInt(member.getAttribute(HEARTBEAT_SECONDS)));
        member.getAttributes().forEach((name, value) -> {
            if (name.startsWith(LIMIT)) {
                settings.addLockConfig(new FencedLockConfig(name.substring(LIMIT.length()), Integer.parseInt(value)));
            }
        });
        return settings;
    }
}
