package io.throughline.mapstore.writer;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who writes to this grid's shards, and so may own partitions. A member says so by an attribute, which is in its request to
 * join and in every member's list; one of the first release has none, but a row on the shards, which it makes as soon as it has
 * joined. A member with neither would acknowledge puts that no shard of this grid gets. Thread-safe.
 */
public final class GridMembers {

    /** Of a member: the grid_id of its shards. */
    static final String ATTRIBUTE = "throughline.grid";

    /** A member without the attribute makes its row some tenths of a second after it has joined, or seconds where processors are short. */
    private static final Duration ROW_WITHIN = Duration.ofSeconds(15);

    private static final long LOOK_EVERY_NANOS = 200_000_000;

    private static final Logger log = LoggerFactory.getLogger(GridMembers.class);

    private final String grid;
    private final List<ShardPool> shards;
    private final Map<String, String> attributes = new ConcurrentHashMap<>();
    private final List<Function<Map<String, String>, Optional<String>>> objections = new CopyOnWriteArrayList<>();
    private final List<BiConsumer<String, String>> refusalListeners = new CopyOnWriteArrayList<>();

    public GridMembers(UUID gridId, List<ShardPool> shards) {
        this.grid = gridId.toString();
        this.shards = shards;
        attributes.put(ATTRIBUTE, grid);
    }

    /**
     * Adds something on which the members of this grid must agree. To be called before the member joins.
     *
     * @param own the attributes in which this member shows it
     * @param objection tells why a member with the given attributes may not join
     */
    public void requireAgreement(Map<String, String> own, Function<Map<String, String>, Optional<String>> objection) {
        attributes.putAll(own);
        objections.add(objection);
    }

    /** A member that asks to join. */
    public record Applicant(Address address, Map<String, String> attributes, boolean lite) {}

    /** The member attributes by which a member shows that it belongs to this grid. */
    public Map<String, String> attributes() {
        return Map.copyOf(attributes);
    }

    public static boolean namesItsGrid(Member member) {
        return member.getAttribute(ATTRIBUTE) != null;
    }

    /** Told the address of each member that may not join, and why. */
    public void onRefusal(BiConsumer<String, String> listener) {
        refusalListeners.add(listener);
    }

    /** As {@link #refusal}, of a request that is being answered. */
    public @Nullable String answer(Applicant request, Collection<Member> present) {
        String refusal = refusal(request, present);
        if (refusal != null) {
            refusalListeners.forEach(listener -> listener.accept(text(request.address()), refusal));
        }
        return refusal;
    }

    /**
     * Why a member may not join; null if it may. Members of the first release come back in for as long as one of them is there,
     * as in a rolling restart; a lite member owns no partitions.
     */
    public @Nullable String refusal(Applicant request, Collection<Member> present) {
        String other = request.attributes().get(ATTRIBUTE);
        String who = "member " + text(request.address()) + " may not join: ";
        if (grid.equals(other)) {
            return objections.stream()
                    .flatMap(objection -> objection.apply(request.attributes()).stream())
                    .findFirst()
                    .map(who::concat)
                    .orElse(null);
        }
        if (other != null) {
            return who + "its shards are those of grid " + other + ", and this cluster's those of grid " + grid
                    + ". Correct join in its hazelcast.yaml, or shards in its throughline.yaml; a cluster-name of its own keeps a"
                    + " grid apart from its neighbours";
        }
        if (request.lite() || present.stream().anyMatch(GridMembers::mayBeOfTheFirstRelease)) {
            return null;
        }
        return who
                + "it runs without Throughline, or with an older version, and what was put into its partitions would be on no"
                + " shard of grid " + grid
                + ". Start it with this version's jar (docs/guides/embedded.md), as a"
                + " lite member, or use a client";
    }

    private static boolean mayBeOfTheFirstRelease(Member member) {
        return !member.isLiteMember() && member.getAttribute(ATTRIBUTE) == null;
    }

    /** Those of a list that own partitions, or may, and write to no shard of this grid. A shard is asked only where one has no attribute. */
    public List<String> strangers(Collection<Member> members) {
        return members.stream()
                .filter(member -> isOfAnotherGrid(member)
                        || (mayBeOfTheFirstRelease(member)
                                && !writes(member.getUuid()).orElse(true)))
                .map(member -> text(member.getAddress()))
                .toList();
    }

    /** As {@link #strangers}, of a member that has just joined: it waits for the rows of those who have joined with it. */
    public List<String> strangersThatStay(Supplier<? extends Collection<Member>> list) {
        Deadline end = Deadline.after(ROW_WITHIN);
        Collection<Member> members = list.get();
        List<String> found = strangers(members);
        while (!found.isEmpty() && members.stream().noneMatch(this::isOfAnotherGrid) && !end.hasPassed()) {
            LockSupport.parkNanos(this, LOOK_EVERY_NANOS);
            members = list.get();
            found = strangers(members);
        }
        return found;
    }

    private boolean isOfAnotherGrid(Member member) {
        String other = member.getAttribute(ATTRIBUTE);
        return other != null && !other.equals(grid);
    }

    /** Whether a member has ever registered as a writer of this grid; empty if no shard says so and one didn't answer. */
    public Optional<Boolean> writes(UUID member) {
        boolean allAnswered = true;
        for (ShardPool shard : shards) {
            try (ShardConnection connection = shard.connect()) {
                if (WriterSql.isRegistered(connection.jdbc(), member)) {
                    return Optional.of(true);
                }
            } catch (SQLException e) {
                log.debug("asking {} for member {}: {}", shard.shard(), member, e.getMessage());
                allAnswered = false;
            }
        }
        return allAnswered ? Optional.of(false) : Optional.empty();
    }

    public static String text(Address address) {
        return address.getHost() + ":" + address.getPort();
    }
}
