package io.throughline.torture.grid;

import io.throughline.cli.client.MemberHealth;
import io.throughline.cli.local.GridWatch;
import io.throughline.cli.local.LocalGrid;
import io.throughline.cli.local.LocalGridConfig;
import io.throughline.cli.local.LocalUsers;
import io.throughline.cli.running.RunningGrid;
import io.throughline.localmembers.MemberNetwork;
import io.throughline.localmembers.MemberNotReadyException;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localmembers.OutputPipe;
import io.throughline.localpostgres.FailoverWatch;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Progress;
import io.throughline.localpostgres.Shard;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.member.pages.GridLogin;
import io.throughline.member.pages.MemberPages;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A grid as {@code ./grid up} runs it, with its watches, to be tortured. Thread-safe. */
public final class TortureGrid implements AutoCloseable {

    public static final int MEMBERS = 3;
    private static final int STANDBYS = 2;

    private final LocalGrid local;
    private final TortureSite site;
    private final @Nullable SmallDisks disks;
    private final FailoverWatch failovers;
    private final GridWatch watch;
    private final ClientLinks clientLinks;
    private final List<ShardConfig> shards;
    private final Map<TortureUser, GridLogin> logins;

    private TortureGrid(
            LocalGrid local,
            TortureSite site,
            @Nullable SmallDisks disks,
            boolean withLinks,
            Map<TortureUser, GridLogin> logins,
            Progress progress) {
        this.logins = logins;
        this.local = local;
        this.site = site;
        this.shards = new CopyOnWriteArrayList<>(config().shards());
        this.disks = disks;
        Path ofMembers = local.directory().throughlineYaml();
        this.clientLinks = withLinks ? ClientLinks.before(shards, ofMembers) : new ClientLinks(ofMembers, List.of());
        this.failovers = local.shards().watch();
        this.watch = local.watch(progress);
    }

    /**
     * @param folder new or empty, and open to other users, as PostgreSQL runs as another where this runs as root
     * @param progress told what is started, what ends and what is replaced
     */
    public static TortureGrid start(Path folder, TortureNeeds needs, Progress progress, BooleanSupplier cancelled) {
        LocalGridConfig config = LocalGridConfig.in(folder);
        TortureSite site = new TortureSite(config.directory(), needs);
        LocalGridConfig tortured =
                config.withMembers(MEMBERS).withHeap("256m").withSite(site).withProgress(progress);
        try {
            LocalGrid local = LocalGrid.start(tortured, cancelled);
            try {
                Map<TortureUser, GridLogin> logins =
                        needs.secure() ? addUsers(local.directory().throughlineYaml()) : Map.of();
                return new TortureGrid(
                        local,
                        site,
                        needs.disks() ? SmallDisks.under(local.shards()) : null,
                        needs.links(),
                        logins,
                        progress);
            } catch (RuntimeException e) {
                local.close();
                throw e;
            }
        } catch (RuntimeException e) {
            site.close();
            throw e;
        }
    }

    /** They exist before the first fault, so every standby and every backup that is restored has them. */
    private static Map<TortureUser, GridLogin> addUsers(Path throughlineYaml) {
        LocalUsers users = new LocalUsers(throughlineYaml);

        Map<TortureUser, GridLogin> logins = new EnumMap<>(TortureUser.class);
        for (TortureUser user : TortureUser.values()) {
            users.add(user.role(), user.rights(RunningGrid.read(throughlineYaml)));
            logins.put(user, users.login(user.role()));
        }
        return logins;
    }

    public boolean isSecure() {
        return !logins.isEmpty();
    }

    /** Is anonymous unless the grid is secure. */
    public GridLogin login(TortureUser user) {
        return logins.getOrDefault(user, GridLogin.NONE);
    }

    /** @throws IllegalStateException if the member has no health port yet */
    MemberPages pages(MemberProcess member) {
        return login(TortureUser.MONITOR).pages(member.healthUrl());
    }

    public LocalGrid local() {
        return local;
    }

    public GridConfig config() {
        return new GridConfigReader().read(local.directory().throughlineYaml());
    }

    /** Returns the shards that the grid has now. Its throughline.yaml names only the first ones. */
    public List<ShardConfig> shards() {
        return List.copyOf(shards);
    }

    public void added(ShardConfig shard) {
        shards.add(shard);
    }

    public void removed(ShardConfig shard) {
        shards.remove(shard);
    }

    public OwnerConnections owner() {
        return new OwnerConnections(local.directory());
    }

    public ClientLinks clientLinks() {
        return clientLinks;
    }

    public Path clientYaml() {
        return local.directory().config().resolve("hazelcast-client.yaml");
    }

    /** Empty where none was asked for. */
    public Optional<MemberNetwork> network() {
        return site.network();
    }

    /** @param number of the member, from 1 */
    public OutputPipe outputOf(int number) {
        return site.outputOf(number);
    }

    public Optional<SmallDisks> disks() {
        return Optional.ofNullable(disks);
    }

    public Optional<FakeClocks> clocks() {
        return site.clocks();
    }

    /** Where a member within an application listens. */
    public int embeddedPort() {
        return site.embeddedPort();
    }

    /** What the JVM of that application needs beside what every member does. */
    public List<String> embeddedJvmOptions() {
        return site.jvmOptions(MEMBERS + 1);
    }

    /** What is not as it should be, a line each. */
    public List<String> ailments() {
        List<String> ailments = new ArrayList<>(memberAilments());
        local.shards().shards().forEach(shard -> ailments.addAll(ailments(shard)));
        return ailments;
    }

    /** Why members are not ready, a line each. */
    public List<String> memberAilments() {
        return local.members().stream()
                .flatMap(member -> ailment(member).stream())
                .toList();
    }

    private Optional<String> ailment(MemberProcess member) {
        try {
            member.awaitReady(Duration.ZERO);
            return Optional.empty();
        } catch (MemberNotReadyException e) {
            return Optional.of(e.getMessage() + (isSecure() ? protectedReason(member) : ""));
        }
    }

    /** A secure member tells its reason only after a login, and silence-primary judges by that reason. */
    private String protectedReason(MemberProcess member) {
        try {
            return "; " + MemberHealth.of(pages(member)).reason();
        } catch (IllegalStateException starting) {
            return "";
        }
    }

    private static List<String> ailments(Shard shard) {
        List<String> ailments = new ArrayList<>();
        for (Node node : shard.nodes()) {
            if (node.condition() != Node.Condition.RUNNING) {
                ailments.add(node.id() + " is " + node.condition());
            }
        }
        if (shard.standbys().size() < STANDBYS) {
            ailments.add(shard.name() + " has " + shard.standbys().size() + " standbys");
        }
        return ailments;
    }

    /** Everything that runs is ended in order; the folder stays. */
    @Override
    public void close() {
        watch.close();
        failovers.close();
        clientLinks.close();
        site.network().ifPresent(MemberNetwork::heal);
        local.close();
        disks().ifPresent(SmallDisks::close);
        site.close();
    }
}
