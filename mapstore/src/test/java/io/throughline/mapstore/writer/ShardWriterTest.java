package io.throughline.mapstore.writer;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleService;
import com.hazelcast.internal.partition.InternalPartition;
import com.hazelcast.internal.partition.InternalPartitionService;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.fixture.FixedRoutes;
import io.throughline.mapstore.hazelcast.node.MemberPartitions;
import io.throughline.mapstore.shard.ShardPool;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class ShardWriterTest {

    private final CountDownLatch hangs = new CountDownLatch(1);
    private final CountDownLatch mayGoOn = new CountDownLatch(1);
    private final List<String> executed = new ArrayList<>();
    private UUID self = UUID.randomUUID();
    private Runnable whenAskedWho = () -> {};
    private final Membership membership;
    private final ShardWriter writer;

    ShardWriterTest() throws UnknownHostException {
        membership = membership();
        writer = new ShardWriter(
                FixedRoutes.ofOneShard(), membership, ownership(), partition -> Duration.ZERO, shard -> {});
    }

    /** A lane can cut its own connection off, and not the one on which the keeper hangs. */
    @Test
    void who_may_write_is_told_soon_also_while_another_thread_hangs_in_what_is_owed() throws Exception {
        Connection hanging = stub(Connection.class, (proxy, method, arguments) -> hang());
        Thread keeper = new Thread(() -> assertThatThrownBy(() -> writer.authorize(hanging)));
        keeper.start();
        assertThat(hangs.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        try {
            assertThatThrownBy(() -> writer.authorize(hanging))
                    .isInstanceOf(NotAllowedException.class)
                    .hasMessageContaining("takes its time");
            assertThat(keeper.isAlive()).as("the other thread still hangs").isTrue();
        } finally {
            mayGoOn.countDown();
            keeper.join(PATIENCE.toMillis());
        }
    }

    /** Who starts takes a writer for dead that hasn't shown for half a minute that it lives. */
    @Test
    void what_is_thrown_once_does_not_keep_a_member_from_showing_that_it_lives() throws InterruptedException {
        CountDownLatch looks = new CountDownLatch(2);
        DataSource none = stub(DataSource.class, (proxy, method, arguments) -> {
            throw new SQLException("no server");
        });
        try (ShardPool pool = new ShardPool("shard-1", none, 0, 1, Duration.ofMillis(250), new SimpleMeterRegistry())) {
            WriterKeeper keeper = new WriterKeeper(
                    pool,
                    writer,
                    () -> {
                        looks.countDown();
                        throw new StackOverflowError("of a test");
                    },
                    () -> false);
            assertThat(looks.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            keeper.end();
        }
    }

    /** The other side of the split may be whom the earlier session would have fenced. */
    @Test
    void what_was_owed_under_an_earlier_identity_is_not_owed_under_the_next() {
        writer.gained(7, UUID.randomUUID(), Duties.Gain.INHERITED);
        assertThat(writer.mayWriteNow(7)).isFalse();

        self = UUID.randomUUID();
        assertThat(writer.mayWriteNow(7)).isTrue();

        writer.gained(7, UUID.randomUUID(), Duties.Gain.HANDED_OVER);
        assertThat(writer.mayWriteNow(7)).isFalse();
    }

    /** The earlier owner may have known of a move, and have a batch on its way to the other shard. */
    @Test
    void a_writer_that_can_get_more_partitions_owes_for_those_that_were_gained_before() throws SQLException {
        Gains gains = new Gains(membership, Duration.ofDays(1));
        gains.tell(writer, partition -> partition == 6);
        gains.gained(6, UUID.randomUUID(), Duties.Gain.HANDED_OVER);
        writer.authorize(connection(sql -> {}));
        gains.gained(7, UUID.randomUUID(), Duties.Gain.HANDED_OVER);
        assertThat(writer.mayWriteNow(7)).isTrue();

        gains.tell(writer, partition -> true);

        assertThat(writer.mayWriteNow(6)).isTrue();
        assertThat(writer.mayWriteNow(7)).isFalse();
    }

    @Test
    void an_inherited_partition_waits_for_what_is_left_of_the_lease_on_a_new_shard_too() throws SQLException {
        Gains gains = new Gains(membership, Duration.ofDays(1));
        ShardWriter first = writerOf(gains);
        gains.leasedFor(6, Duration.ZERO);
        gains.gained(6, UUID.randomUUID(), Duties.Gain.INHERITED);
        gains.leasedFor(7, Duration.ofDays(1));
        gains.gained(7, UUID.randomUUID(), Duties.Gain.INHERITED);
        gains.gained(8, UUID.randomUUID(), Duties.Gain.HANDED_OVER);

        for (ShardWriter each : List.of(first, writerOf(gains))) {
            each.authorize(connection(sql -> {}));
            assertThat(List.of(6, 7, 8)).filteredOn(each::mayWriteNow).containsExactly(6, 8);
        }
        assertThat(List.of(6, 7, 8)).filteredOn(gains::isLeased).containsExactly(7);
    }

    @Test
    void a_time_to_live_that_is_shorter_than_the_lease_counts_from_the_fence() throws SQLException {
        Gains gains = new Gains(membership, Duration.ZERO);
        ShardWriter successor = writerOf(gains);
        gains.leasedFor(7, Duration.ofDays(1));
        gains.gained(7, UUID.randomUUID(), Duties.Gain.INHERITED);
        assertThat(gains.isLeased(7)).isTrue();

        successor.authorize(connection(sql -> {}));

        assertThat(gains.isLeased(7)).isFalse();
        assertThat(successor.mayWriteNow(7)).isTrue();
    }

    private ShardWriter writerOf(Gains gains) {
        ShardWriter added =
                new ShardWriter(FixedRoutes.ofOneShard(), membership, ownership(), gains::waitAfterFence, shard -> {});
        gains.tell(added, partition -> true);
        return added;
    }

    @Test
    void nothing_is_sent_while_this_member_merges() {
        Connection unused = stub(Connection.class, (proxy, method, arguments) -> {
            throw new AssertionError(method);
        });
        membership.mergeState().mergeBegins();
        assertThatThrownBy(() -> writer.authorize(unused))
                .isInstanceOf(NotAllowedException.class)
                .hasMessageContaining("merges into another cluster");
    }

    /** Its majority may be of those who left for the earlier identity. */
    @Test
    void nobody_is_fenced_by_a_session_that_a_merge_has_ended_meanwhile() {
        writer.gained(7, UUID.randomUUID(), Duties.Gain.INHERITED);
        Connection merging = connection(sql -> {
            if (sql.contains("INSERT INTO throughline.writer ")) {
                self = UUID.randomUUID();
            }
        });
        assertThatThrownBy(() -> writer.authorize(merging)).hasMessageContaining("merges into another cluster");
        assertThat(executed).noneMatch(sql -> sql.contains("SET fenced = true"));
    }

    @Test
    void each_identity_looks_for_strangers_before_its_first_statement() throws SQLException {
        Connection connection = connection(sql -> {});
        writer.authorize(connection);
        writer.authorize(connection);
        assertThat(looksForUnknownWriters()).isEqualTo(1);

        self = UUID.randomUUID();
        writer.authorize(connection);
        assertThat(looksForUnknownWriters()).isEqualTo(2);
    }

    /** It has seen a list of this member alone. */
    @Test
    void a_session_that_begins_in_the_midst_of_a_merge_gives_no_right() {
        whenAskedWho = () -> {
            membership.mergeState().mergeBegins();
            self = UUID.randomUUID();
        };
        assertThatThrownBy(() -> writer.authorize(connection(sql -> {})))
                .hasMessageContaining("merges into another cluster");
        assertThat(executed).isEmpty();
    }

    private long looksForUnknownWriters() {
        return executed.stream()
                .filter(sql -> sql.contains("NOT writer.member = ANY"))
                .count();
    }

    /** Has no row of anyone else, and this member's unfenced. */
    private Connection connection(Consumer<String> whenExecuted) {
        return stub(Connection.class, (proxy, prepare, sql) -> {
            if (!prepare.getName().endsWith("Statement")) {
                return null;
            }
            return stub(PreparedStatement.class, (statement, method, arguments) -> {
                if (!method.getName().startsWith("execute")) {
                    return null;
                }
                String text = (String) (sql == null ? arguments : sql)[0];
                executed.add(text);
                whenExecuted.accept(text);
                boolean hasRow = text.startsWith("SELECT epoch") || text.startsWith("SELECT has_table_privilege");
                return method.getName().equals("execute") ? true : rows(hasRow);
            });
        });
    }

    private static ResultSet rows(boolean hasRow) {
        AtomicBoolean unread = new AtomicBoolean(hasRow);
        return stub(ResultSet.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "next" -> unread.getAndSet(false);
            case "getLong" -> 0L;
            case "getBoolean" -> false;
            default -> null;
        });
    }

    private Membership membership() throws UnknownHostException {
        Address address = new Address("127.0.0.1", 5701);
        Member member = stub(
                Member.class, (proxy, method, arguments) -> method.getName().equals("getUuid") ? who() : address);
        Cluster cluster = stub(
                Cluster.class, (proxy, method, arguments) -> method.getName().equals("getMembers") ? Set.of() : member);
        LifecycleService running = stub(LifecycleService.class, (proxy, method, arguments) -> true);
        return new Membership(
                stub(
                        HazelcastInstance.class,
                        (proxy, method, arguments) ->
                                method.getName().equals("getLifecycleService") ? running : cluster),
                1,
                () -> Long.MAX_VALUE);
    }

    private UUID who() {
        Runnable first = whenAskedWho;
        whenAskedWho = () -> {};
        first.run();
        return self;
    }

    /** Every partition is this member's. */
    private static Ownership ownership() {
        InternalPartition mine = stub(
                InternalPartition.class,
                (proxy, method, arguments) -> method.getName().equals("isLocal"));
        return new Ownership(
                new MemberPartitions(stub(InternalPartitionService.class, (proxy, method, arguments) -> mine)));
    }

    private Object hang() throws SQLException, InterruptedException {
        hangs.countDown();
        assertThat(mayGoOn.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        throw new SQLException("as if the connection was lost");
    }

    private static <T> T stub(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }
}
