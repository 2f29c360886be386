package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.YamlConfigBuilder;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.lock.FencedLock;
import com.hazelcast.map.IMap;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import com.hazelcast.query.Predicates;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.fixture.Secure;
import io.throughline.cli.fixture.SharedGrid;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.client.direct.DirectGrid;
import io.throughline.localpostgres.Secrets;
import io.throughline.mapstore.CompositeKey;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.statement.Receipts;
import io.throughline.member.MemberCommand;
import io.throughline.tls.GridTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * This version opens what earlier releases stored (docs/reference/compatibility.md). The data's README says how they made it. Each test
 * follows the procedure that works from every release: everything has stopped, then {@code grid-member migrate} runs, and a member starts.
 * CI opens each release, and the soak runs the remaining pairs of test and release.
 */
@ExtendWith(Grids.class)
@Tag("slow")
class EarlierReleasesDataTest {

    private static final Path RELEASES = Path.of("src/test/resources/releases");
    private static final String NEWEST = "0.6.0";
    private static final String DATABASE = "earlier_release";

    /** Or the next one that is free. */
    private static final int FIRST_PORT = 6901;

    private static final List<String> MAPS = List.of("kv", "documents", "blobs");
    private static final List<String> MAPS_SINCE_0_2_0 = List.of(
            "objects", "orders-2025", "orders-2026", "carts", "codes", "devices", "prices", "customers", "products");
    private static final String USER = "earlier_shop";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final GridDirectory directory;
    private GridDirectory beside;
    private Path data = Path.of("");

    @SuppressWarnings("NullAway.Init") // Each test begins with open.
    private HazelcastInstance member;

    EarlierReleasesDataTest(SharedGrid grid, @TempDir Path folder) {
        this.beside = GridDirectory.at(grid.directory());
        this.directory = GridDirectory.at(folder);
    }

    private void open(String release) throws IOException, SQLException {
        data = RELEASES.resolve(release);
        open(data);
    }

    private void open(Path stored) throws IOException, SQLException {
        restore(stored);
        assertNothingStartsBeforeTheMigration();
        assertThat(MemberCommand.commandLine()
                        .execute("migrate", "--config=" + directory.config(), "--password-file=" + ownersPassword()))
                .isZero();
        startMember();
    }

    private void assertNothingStartsBeforeTheMigration() {
        Path file = directory.throughlineYaml();
        ThrowingCallable newMember = () -> Throughline.open(file).close();
        ThrowingCallable resilientClient =
                () -> DirectGrid.open(new GridConfigReader().read(file), new SimpleMeterRegistry())
                        .close();
        assertThat(List.of(newMember, resilientClient))
                .allSatisfy(start -> assertThatThrownBy(start)
                        .isInstanceOf(StartRefusedException.class)
                        .hasMessageContainingAll("is older than this program", "Run grid-member migrate"));
    }

    private Path ownersPassword() {
        return beside.postgres().resolve("secrets/throughline_owner.password");
    }

    /** Puts the stored rows on the shards of the grid that runs, and gives the stored files the addresses of those shards. */
    private void restore(Path stored) throws IOException, SQLException {
        GridState state = beside.existingState();
        Files.createDirectories(directory.config());
        String yaml = Files.readString(stored.resolve("throughline.yaml"))
                .replace("database: {", "database: {name: " + DATABASE + ", ")
                .replace("../postgres", beside.postgres().toString());
        for (GridState.Shard shard : state.shards()) {
            sql(shard, "throughline", "CREATE DATABASE " + DATABASE + " OWNER throughline_owner");
            sql(shard, DATABASE, withTodaysHosts(Files.readString(stored.resolve(shard.name() + ".sql"))));
            yaml = yaml.replaceFirst(
                    "(?<=" + shard.name() + ": \\{hosts: \\[)[^]]+",
                    "\"" + String.join("\", \"", addresses(shard)) + "\"");
        }
        Files.writeString(directory.throughlineYaml(), yaml);
        Files.copy(stored.resolve("hazelcast.yaml"), directory.hazelcastYaml());
    }

    private void startMember() throws IOException {
        Config hazelcast = new YamlConfigBuilder(directory.hazelcastYaml().toString()).build();
        hazelcast
                .getNetworkConfig()
                .setPort(FIRST_PORT)
                .getJoin()
                .getTcpIpConfig()
                .setMembers(List.of());
        member = Throughline.open(directory.throughlineYaml()).join(hazelcast);
        String address =
                "127.0.0.1:" + member.getCluster().getLocalMember().getAddress().getPort();
        new GridState(
                        GridState.Phase.RUNNING,
                        ProcessHandle.current().pid(),
                        List.of(new GridState.Member("member-1", address, "", 0)),
                        beside.existingState().shards())
                .write(directory.stateFile());
    }

    /** The routes of a grid whose partitions can move name the servers that it had, whose ports may be another grid's now. */
    private String withTodaysHosts(String dump) {
        List<GridState.Shard> shards = beside.existingState().shards();
        return dump.replaceAll(
                "(?m)(?<=^INSERT INTO throughline\\.routes )(.*?)\\{\"127[^}]+}",
                "$1{\"" + String.join(",", addresses(shards.get(0))) + "\",\""
                        + String.join(",", addresses(shards.get(1))) + "\"}");
    }

    @AfterEach
    void close() throws SQLException {
        if (member != null) {
            member.getLifecycleService().terminate();
        }
        for (GridState.Shard shard : beside.existingState().shards()) {
            sql(shard, "throughline", "DROP DATABASE IF EXISTS " + DATABASE + " WITH (FORCE)");
            sql(shard, "throughline", "DROP ROLE IF EXISTS " + USER);
        }
    }

    @Test
    @Tag("gate")
    void the_simple_maps_of_0_6_0_are_read_written_audited_exported_and_imported() throws IOException, SQLException {
        is_read_written_audited_exported_and_imported(NEWEST);
    }

    @Test
    @Tag("gate")
    void each_kind_of_table_of_0_6_0_is_read_exported_and_imported() throws IOException, SQLException {
        each_kind_of_table_is_read_exported_and_imported(NEWEST);
        assertDeliveriesAreKept();
        assertThePlainMapIsKept();
    }

    @Test
    @Tag("gate")
    void a_secure_grid_of_0_6_0_keeps_its_rights_its_moved_partitions_and_its_locks(@Secure SharedGrid secure)
            throws IOException, SQLException {
        assertTheSecureGridIsKept(NEWEST, secure);
        assertDeliveries();
        assertCountersAndFencesGoOn();
    }

    @Test
    void a_secure_grid_of_0_5_0_keeps_its_rights_its_moved_partitions_and_its_locks(@Secure SharedGrid secure)
            throws IOException, SQLException {
        assertTheSecureGridIsKept("0.5.0", secure);
        assertDeliveries();
        assertCountersAndFencesGoOn();
    }

    @Test
    @Tag("gate")
    void the_counters_and_fences_of_0_6_0_go_on_from_its_rows_and_from_its_export() throws IOException, SQLException {
        assertTheLocksMapIsKept(NEWEST);
    }

    @Test
    @Tag("soak")
    void the_counters_and_fences_of_0_5_0_go_on_from_its_rows_and_from_its_export() throws IOException, SQLException {
        assertTheLocksMapIsKept("0.5.0");
    }

    private void assertTheLocksMapIsKept(String release) throws IOException, SQLException {
        open(release);
        assertThat(exported(LocksMap.NAME)).isEqualTo(stored(LocksMap.NAME));
        assertCountersAndFencesGoOn();

        grid("import", LocksMap.NAME, copied(LocksMap.NAME + ".ndjson").toString());
        assertCountersAndFencesGoOn();
    }

    /** These are the objects of writer/Writes.java. */
    private void assertCountersAndFencesGoOn() {
        CPSubsystem subsystem = member.getCPSubsystem();
        assertThat(subsystem.getAtomicLong("invoices").incrementAndGet()).isEqualTo(42);
        assertThat(subsystem.getAtomicLong("invoices@shop").get()).isEqualTo(-7);
        assertThat(subsystem.<LocalDate>getAtomicReference("opening").get()).isEqualTo("2026-01-31");
        FencedLock lock = subsystem.getLock("billing");
        assertThat(lock.tryLockAndGetFence()).isEqualTo(4);
        lock.unlock();
    }

    /**
     * A member purges receipts that are older than a minute, so the test gives them a later date first. This member has a {@code migration}
     * section, and migrates the shards itself.
     */
    @ParameterizedTest
    @ValueSource(strings = {"0.5.0", NEWEST})
    @Tag("gate")
    void receipts_still_tell_which_attempts_were_accepted(String release) throws IOException, SQLException {
        restore(RELEASES.resolve(release));
        Files.writeString(
                directory.throughlineYaml(), "migration: {password-file: '" + ownersPassword() + "'}\n", APPEND);
        GridState.Shard shard = beside.existingState().shards().get(0);
        long tomorrow = Instant.now().plus(Duration.ofDays(1)).toEpochMilli();
        sql(shard, DATABASE, "UPDATE throughline.receipt SET taken_at = " + tomorrow);
        long accepted = count(shard, "SELECT min(id) FROM throughline.receipt, unnest(ids) AS id");
        long neverSent = accepted - 1;
        startMember();

        try (Connection connection = connect(shard, DATABASE)) {
            await().untilAsserted(() -> assertThat(
                            Receipts.taken(connection, List.of(accepted, neverSent), System.currentTimeMillis()))
                    .contains(Set.of(accepted)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"6f123ea", "0.1.0"})
    void is_read_written_audited_exported_and_imported(String release) throws IOException, SQLException {
        open(release);
        for (String map : MAPS) {
            assertThat(read(map)).as("rows of " + map).isEqualTo(stored(map));
            assertThat(exported(map)).as("export of " + map).isEqualTo(stored(map));
            assertThat(member.getMap(map).get("deleted")).isNull();
        }
        IMap<String, String> kv = member.getMap("kv");
        assertThat(kv.getAll(Set.of("gone-0", "gone-1"))).isEmpty();
        // Rows that attempts have left their marks on, one of them a tombstone.
        kv.set("attempt-2", "written today");
        kv.set("gone-1", "back");
        kv.delete("attempt-3");
        kv.evictAll();
        assertThat(kv.getAll(Set.of("attempt-2", "gone-1", "attempt-3")))
                .containsOnly(Map.entry("attempt-2", "written today"), Map.entry("gone-1", "back"));
        audit();

        // It had come to line 5.
        kv.set("imported-1", "changed since");
        Path rest = copied("broken-off.ndjson");
        copied("broken-off.ndjson.checkpoint");
        Result result = grid("import", "kv", rest.toString(), "--json");
        assertThat(result.json().path("fromLine").asInt()).isEqualTo(5);
        assertThat(kv.get("imported-1")).isEqualTo("changed since");
        assertThat(kv.get("imported-8")).isEqualTo("second half");

        for (String map : MAPS) {
            for (String format : List.of(".ndjson", ".csv")) {
                keys(map).forEach(member.getMap(map)::delete);
                grid("import", map, copied(map + format).toString());
                assertThat(read(map)).as("import of " + map + format).isEqualTo(stored(map));
            }
        }
        audit();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.2.0", "0.3.0", "0.4.0", "0.5.0"})
    @Tag("soak")
    void the_releases_in_between_are_read_written_audited_exported_and_imported(String release)
            throws IOException, SQLException {
        is_read_written_audited_exported_and_imported(release);
    }

    @ParameterizedTest
    @ValueSource(strings = "0.2.0")
    void each_kind_of_table_is_read_exported_and_imported(String release) throws IOException, SQLException {
        open(release);
        assertEntriesOfEachKind();

        for (String map : MAPS_SINCE_0_2_0) {
            assertThat(exported(map)).as("export of " + map).isEqualTo(stored(map));
            for (String file : List.of(map + ".ndjson", map + ".csv")) {
                if (Files.exists(data.resolve(file))) { // A map of the format any has no CSV.
                    member.getMap(map).removeAll(Predicates.alwaysTrue());
                    assertThat(member.getMap(map).size()).isZero();
                    grid("import", map, copied(file).toString());
                    assertThat(toTheDay(exported(map))).as("import of " + file).isEqualTo(toTheDay(stored(map)));
                }
            }
        }
        assertEntriesOfEachKind();
        grid("audit");
        assertChangesBySqlAreSeen();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "0.4.0", "0.5.0"})
    @Tag("soak")
    void each_kind_of_table_of_the_releases_in_between_is_read_exported_and_imported(String release)
            throws IOException, SQLException {
        each_kind_of_table_is_read_exported_and_imported(release);
    }

    @Test
    void a_table_of_0_4_0_whose_key_has_several_columns_is_read_exported_and_imported()
            throws IOException, SQLException {
        open("0.4.0");
        assertThat(count(beside.existingState().shards().get(0), "SELECT count(*) FROM throughline.backup_claim"))
                .as("the backup claims of format 4")
                .isPositive();
        assertDeliveriesAreKept();
    }

    private void assertDeliveriesAreKept() throws IOException {
        assertDeliveries();
        assertThat(exported("deliveries")).isEqualTo(stored("deliveries"));

        for (String file : List.of("deliveries.ndjson", "deliveries.csv")) {
            member.getMap("deliveries").removeAll(Predicates.alwaysTrue());
            assertThat(member.getMap("deliveries").size()).isZero();
            grid("import", "deliveries", copied(file).toString());
            assertThat(exported("deliveries")).as("import of " + file).isEqualTo(stored("deliveries"));
            assertDeliveries();
        }
    }

    @Test
    void a_plain_map_of_0_3_0_keeps_its_entries_and_their_times() throws IOException, SQLException {
        open("0.3.0");
        assertThePlainMapIsKept();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4.0", "0.5.0"})
    @Tag("soak")
    void the_plain_map_and_the_deliveries_of_the_releases_in_between_are_kept(String release)
            throws IOException, SQLException {
        open(release);
        assertThePlainMapIsKept();
        assertDeliveriesAreKept();
    }

    private void assertThePlainMapIsKept() throws IOException {
        assertThat(exported("notes")).isEqualTo(stored("notes"));
        assertEntriesOfThePlainMap();

        member.getMap("notes").evictAll();
        assertThat(member.getMap("notes").size()).as("an eviction deletes").isZero();
        grid("import", "notes", copied("notes.ndjson").toString());
        assertEntriesOfThePlainMap();
    }

    @Test
    @Tag("soak")
    void a_secure_grid_of_0_4_0_keeps_its_rights_and_its_moved_partitions(@Secure SharedGrid secure)
            throws IOException, SQLException {
        assertTheSecureGridIsKept("0.4.0", secure);
        assertDeliveries();
    }

    @Test
    @Tag("soak")
    void a_secure_grid_of_0_3_0_keeps_its_rights_and_its_moved_partitions(@Secure SharedGrid secure)
            throws IOException, SQLException {
        assertTheSecureGridIsKept("0.3.0", secure);
    }

    /** The stored data has no password and no key, so it borrows those of a secure grid that runs. */
    private void assertTheSecureGridIsKept(String release, SharedGrid secure) throws IOException, SQLException {
        beside = GridDirectory.at(secure.directory());
        data = RELEASES.resolve(release);
        Path stored = data.resolve("secure-and-moved");
        String password = UUID.randomUUID().toString();
        addUser(stored, password);
        borrow("config/tls/ca.pem", "config/tls/member.pem", "config/tls/member.key");
        open(stored);

        for (String map : MAPS) {
            assertThat(read(map)).as("rows of " + map).isEqualTo(stored(map));
            assertThat(exported(map)).as("export of " + map).isEqualTo(stored(map));
        }
        assertEntriesOfEachKind();
        assertEntriesOfThePlainMap();
        assertTheUserHasOnlyItsRights(password);
        assertWritesFollowTheMovedPartitions();
        grid("audit");
    }

    /** The grid that runs has the groups already. */
    private void addUser(Path stored, String password) throws IOException, SQLException {
        // A role's comment can have several lines.
        String statements = Stream.of(
                        Files.readString(stored.resolve("roles.sql")).split("(?<=;)\n"))
                .filter(statement -> statement.contains(USER))
                .collect(Collectors.joining("\n"));
        for (GridState.Shard shard : beside.existingState().shards()) {
            sql(shard, "throughline", statements + "ALTER ROLE " + USER + " PASSWORD '" + password + "'");
        }
    }

    private void borrow(String... files) throws IOException {
        for (String file : files) {
            Path copy = directory.path().resolve(file);
            Files.createDirectories(copy.getParent());
            Files.copy(beside.path().resolve(file), copy, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private void assertTheUserHasOnlyItsRights(String password) {
        ClientConfig config = new ClientConfig().setClusterName("throughline");
        config.getNetworkConfig()
                .addAddress(directory.existingState().members().get(0).address());
        HazelcastInstance client = HazelcastClient.newHazelcastClient(
                GridTls.login(config, directory.config().resolve("tls/ca.pem"), USER, password));
        try {
            assertThat(client.getMap("kv").put("attempt-2", "written today")).isEqualTo("past the cache");
            assertThat(client.getMap("notes").get("permanent")).isEqualTo("for ever");
            assertThatThrownBy(() -> client.getMap("notes").set("permanent", "changed"))
                    .hasMessageContaining("ACCESS_DENIED");
            assertThatThrownBy(() -> client.getMap("documents").get("deleted")).hasMessageContaining("ACCESS_DENIED");
        } finally {
            client.shutdown();
        }
    }

    /** The grid began with the even partitions on its first shard. */
    private void assertWritesFollowTheMovedPartitions() throws SQLException {
        member.getMap("kv")
                .putAll(IntStream.range(0, 200).boxed().collect(Collectors.toMap(i -> "new-" + i, i -> "today")));
        long rows = 0;
        for (GridState.Shard shard : beside.existingState().shards()) {
            String here =
                    "SELECT count(*) FROM kv.entries, throughline.routes WHERE key LIKE 'new-%' AND served[partition + 1]";
            rows += count(shard, here);
            assertThat(count(
                            shard,
                            here + " AND partition % 2 = " + (shard.name().equals("shard-1") ? 1 : 0)))
                    .as("rows in partitions that have moved to " + shard.name())
                    .isPositive();
        }
        assertThat(rows).isEqualTo(200);
    }

    /** These are the entries of writer/Writes.java. */
    private void assertEntriesOfThePlainMap() throws IOException {
        IMap<String, String> notes = member.getMap("notes");
        assertThat(Map.copyOf(notes))
                .containsOnly(
                        Map.entry("permanent", "for ever"),
                        Map.entry("lasting", "for decades"),
                        Map.entry("idle", "while it is read"),
                        Map.entry("long".repeat(600), "has a long key"),
                        Map.entry("direct", "past the cache"));
        assertThat(notes.get("long".repeat(600))).isEqualTo("has a long key");
        assertThat(notes.getEntryView("permanent").getExpirationTime()).isEqualTo(Long.MAX_VALUE);
        assertThat(Instant.ofEpochMilli(notes.getEntryView("lasting").getExpirationTime()))
                .isCloseTo(storedEnd("notes", "lasting"), within(1, ChronoUnit.HOURS));
        assertThat(notes.getEntryView("idle").getMaxIdle())
                .isEqualTo(Duration.ofDays(40 * 365).toMillis());
    }

    /** These are the entries of writer/Writes.java. */
    private void assertDeliveries() {
        Map.of("Zürich, \"Nord\"", 1, "attempt", 2, "bulk", 3, "direct", 4)
                .forEach((depot, parcels) -> assertThat(get("deliveries", delivery(depot)))
                        .asString()
                        .endsWith("\"parcels\":" + parcels + "}"));
        assertThat(member.getMap("deliveries").get(delivery("gone"))).isNull();
    }

    private static String delivery(String depot) {
        return CompositeKey.of(17, depot, LocalDate.of(2026, 1, 31));
    }

    /** An imported entry expires later than its file says, by as long as its write took. */
    private static List<String> toTheDay(Set<String> lines) {
        return lines.stream().map(line -> line.replaceFirst("T[0-9:.]+Z", "")).toList();
    }

    /** These are the entries of writer/Writes.java. No client has sent their Compact schemas to this member. */
    private void assertEntriesOfEachKind() {
        GenericRecord ada = (GenericRecord) get("objects", 17L);
        assertThat(ada.getString("name")).isEqualTo("Ada");
        assertThat(ada.getGenericRecord("address").getString("city")).isEqualTo("London");
        assertThat(get("objects", 17)).isEqualTo(LocalDate.of(1815, 12, 10));
        assertThat(get(
                        "objects",
                        GenericRecordBuilder.compact("Seat").setInt32("row", 7).build()))
                .isEqualTo("taken");
        assertThat(get("objects", "direct")).isEqualTo(1.5);

        assertThat(get("orders-2025", 1L)).isEqualTo("delivered");
        assertThat(get("orders-2026", 1L)).isEqualTo("open");
        assertThat(member.getMap("orders-2026").get(2L)).isNull();
        assertThat(get("carts", "anna")).isEqualTo(List.of("tea", "milk"));
        assertThat(get("devices", new UUID(1, 2))).isEqualTo("printer");

        assertThat(member.getMap("codes").keySet()).containsOnly("permanent", "lasting", "direct");
        assertThat(get("codes", "lasting")).isEqualTo("for decades");
        assertThat(member.getMap("codes").get("expired")).isNull();

        assertThat(get("prices", 1)).isEqualTo("changed by SQL");
        assertThat(get("customers", 1L)).hasToString("{\"id\":1,\"name\":\"Ada\",\"balance\":0.00}");
        assertThat(get("customers", 2L)).hasToString("{\"id\":2,\"name\":\"Grace\",\"balance\":7.50}");
        assertThat(((GenericRecord) get("products", "tea")).getInt32("stock")).isEqualTo(12);
    }

    /** A time to live would end with the event "expired". Only the change feed evicts. */
    private void assertChangesBySqlAreSeen() throws SQLException {
        List<GridState.Shard> shards = beside.existingState().shards();
        CachedCopies.awaitDroppedAfter(member.getMap("prices"), Set.of(1), () -> {
            for (GridState.Shard shard : shards) {
                sql(shard, DATABASE, "UPDATE prices.entries SET value = 'changed today'");
            }
        });
        CachedCopies.awaitDroppedAfter(
                member.getMap("customers"),
                Set.of(1L),
                () -> sql(shards.get(0), DATABASE, "UPDATE customers SET full_name = 'Lovelace'"));
        assertThat(get("prices", 1)).isEqualTo("changed today");
        assertThat(get("customers", 1L)).asString().contains("Lovelace");
    }

    private Object get(String map, Object key) {
        return Objects.requireNonNull(member.getMap(map).get(key), map + " lacks the key " + key);
    }

    private void audit() {
        MAPS.forEach(map -> grid("audit", "--map", map));
    }

    private Result grid(String... arguments) {
        return InProcess.grid(Stream.concat(Stream.of(arguments), Stream.of("--dir", directory.toString()))
                        .toArray(String[]::new))
                .expect(ExitCode.DONE);
    }

    /** Returns the lines of the release's export. */
    private Set<String> stored(String map) throws IOException {
        return new TreeSet<>(Files.readAllLines(data.resolve(map + ".ndjson")));
    }

    private Instant storedEnd(String map, String key) throws IOException {
        for (String line : stored(map)) {
            JsonNode entry = JSON.readTree(line);
            if (entry.path("anyKey").asText().equals(key)) {
                return Instant.parse(entry.path("expiresAt").textValue());
            }
        }
        throw new AssertionError("The export of " + map + " lacks the key " + key);
    }

    private Set<String> keys(String map) throws IOException {
        Set<String> keys = new TreeSet<>();
        for (String line : stored(map)) {
            keys.add(JSON.readTree(line).path("key").textValue());
        }
        return keys;
    }

    private Set<String> exported(String map) throws IOException {
        Path file = directory.path().resolve("today.ndjson");
        grid("export", map, file.toString(), "--restart");
        return new TreeSet<>(Files.readAllLines(file));
    }

    /** Through the map, as lines of an export. */
    private Set<String> read(String map) throws IOException {
        return member.<String, Object>getMap(map).getAll(keys(map)).entrySet().stream()
                .map(entry -> "{\"key\":" + JSON.valueToTree(entry.getKey()) + ",\"value\":"
                        + (entry.getValue() instanceof HazelcastJsonValue document
                                ? document
                                : JSON.valueToTree(entry.getValue()))
                        + "}")
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Path copied(String file) throws IOException {
        return Files.copy(data.resolve(file), directory.path().resolve(file));
    }

    private void sql(GridState.Shard shard, String database, String sql) throws SQLException {
        try (Connection connection = connect(shard, database);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private long count(GridState.Shard shard, String query) throws SQLException {
        try (Connection connection = connect(shard, DATABASE);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }

    private Connection connect(GridState.Shard shard, String database) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + String.join(",", addresses(shard)) + "/" + database
                        + "?targetServerType=primary",
                "postgres",
                Secrets.read(beside.postgres().resolve("secrets/postgres.password")));
    }

    private static List<String> addresses(GridState.Shard shard) {
        return shard.nodes().stream().map(GridState.Node::address).toList();
    }
}
