package io.throughline.mapstore.writer;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides who may be in this grid's cluster. A member shows its grid and its protocol in attributes, which are in its request to join and
 * in every member's list. One without them would acknowledge puts that no shard of this grid gets. Thread-safe.
 */
public final class GridMembers {

    /** Of a member: the grid_id of its shards. */
    static final String ATTRIBUTE = "throughline.grid";

    /** The number of the minor release that last changed what members send each other. */
    static final String PROTOCOL = "throughline.protocol";

    /** Release 0.6.0 announces no protocol. It is the first to have one of these, whether or not its writes are gathered. */
    private static final List<String> MARKS_OF_0_6 =
            List.of("throughline.backup-batches", "throughline.patch.gathered-writes");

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
        attributes.put(PROTOCOL, "7");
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

    /** Tells whether a member runs a release after 0.6.0. */
    public static boolean announcesProtocol(Member member) {
        return member.getAttribute(PROTOCOL) != null;
    }

    /** Told the address of each member that may not join, and why. */
    public void onRefusal(BiConsumer<String, String> listener) {
        refusalListeners.add(listener);
    }

    /** Returns why a member may not join, or null if it may. */
    public @Nullable String answer(Applicant request) {
        String address = text(request.address());
        Optional<String> refusal = whyStranger(request.attributes(), request.lite())
                .or(() -> objectionTo(request.attributes()))
                .map(reason -> "member " + address + " may not join: " + reason);
        refusal.ifPresent(text -> refusalListeners.forEach(listener -> listener.accept(address, text)));
        return refusal.orElse(null);
    }

    /** A lite member without Throughline need not agree on anything. */
    private Optional<String> objectionTo(Map<String, String> applicant) {
        return objections.stream()
                .filter(objection -> applicant.containsKey(ATTRIBUTE))
                .flatMap(objection -> objection.apply(applicant).stream())
                .findFirst();
    }

    /** Returns the members that must not share a cluster with this one, each by its address and with the reason. */
    public Map<String, String> strangers(Collection<Member> members) {
        Map<String, String> strangers = new LinkedHashMap<>();
        for (Member member : members) {
            whyStranger(member.getAttributes(), member.isLiteMember())
                    .ifPresent(reason -> strangers.put(text(member.getAddress()), reason));
        }
        return strangers;
    }

    /** This is the only check of a member's version. A lite member owns no partitions, so it needs no Throughline. */
    private Optional<String> whyStranger(Map<String, String> member, boolean lite) {
        String other = member.get(ATTRIBUTE);
        if (other == null) {
            return lite
                    ? Optional.empty()
                    : Optional.of(
                            "it runs without Throughline, so what is put into its partitions is on no shard of grid "
                                    + grid
                                    + ". Start it with this version's jar (docs/guides/embedded.md), or as a lite member, or use a client."
                                    + " If it runs the preview of Throughline, follow CHANGELOG.md, \"Upgrading from 0.5.0 or earlier\"");
        }
        if (!other.equals(grid)) {
            return Optional.of("its shards are those of grid " + other + ", and not of grid " + grid
                    + ". Correct join in hazelcast.yaml, or shards in throughline.yaml; a cluster-name of its own keeps a"
                    + " grid apart from its neighbours");
        }
        return member.containsKey(PROTOCOL) || MARKS_OF_0_6.stream().anyMatch(member::containsKey)
                ? Optional.empty()
                : Optional.of(
                        "it runs Throughline 0.5.0 or earlier. Stop everything, migrate, and start the new version"
                                + " (CHANGELOG.md, \"Upgrading from 0.5.0 or earlier\")");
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
