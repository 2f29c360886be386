package io.throughline.bench.compare.topology;

import io.throughline.admin.users.UserRight;
import io.throughline.bench.compare.peers.OtherGrid;
import io.throughline.bench.compare.peers.OtherMember;
import io.throughline.bench.compare.peers.Peer;
import io.throughline.bench.compare.peers.PeerMember;
import io.throughline.cli.local.LocalUsers;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localmembers.MemberProcessBuilder;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.JvmFlags;
import io.throughline.member.pages.GridLogin;
import io.throughline.member.pages.MemberPages;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A peer's members, each in a JVM of its own. For one thread. */
public final class Members implements AutoCloseable {

    private static final Duration READY_WITHIN = Duration.ofMinutes(2);

    /** How a JVM of either kind is told apart from others, and ended. */
    private record Running(long pid, String health, AutoCloseable end) {}

    private final List<Running> running = new ArrayList<>();

    private final Path config;
    private final List<String> addresses;

    private Members(Path config, List<String> addresses) {
        this.config = config;
        this.addresses = addresses;
    }

    /** Returns when all have joined; none are started for a peer without a grid. */
    public static Members start(Peer peer, Place shared, boolean detectsFailures) throws IOException, SQLException {
        Place place = peer == Peer.THROUGHLINE ? shared : shared.onOtherPorts();
        Members members =
                new Members(place.shards().configFor(peer, place.addresses(), detectsFailures), place.addresses());
        try {
            switch (peer.grid()) {
                case NONE -> {}
                case THROUGHLINE -> members.startThroughline(peer, place);
                case UPSERT, PLAIN, GENERIC -> members.startPeer(peer, place);
                case OTHER -> members.startOther(peer, place);
            }
            if (peer.hasLogins()) {
                new LocalUsers(members.throughlineYaml())
                        .add(
                                Peer.USER,
                                List.of(UserRight.on(Right.PROCESS, peer.map().name())));
            }
            return members;
        } catch (RuntimeException e) {
            members.close();
            throw e;
        }
    }

    /**
     * Where and with what members are started.
     *
     * @param heap of each, as in -Xmx
     * @param connections of each member to each shard, for the peers; Throughline has its own default
     */
    public record Place(
            Path folder,
            SharedShards shards,
            List<String> addresses,
            String heap,
            int connections,
            ClassPaths classPaths) {

        /** All members share this machine, of whatever peer they are. */
        List<String> flags() {
            return JvmFlags.sharingCores(addresses.size());
        }

        Place onOtherPorts() {
            return new Place(folder, shards, FreeAddresses.take(addresses.size()), heap, connections, classPaths);
        }

        int port(int member) {
            String address = addresses.get(member);
            return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        }
    }

    /** As {@code ./grid up} does: the first alone, the others once it has joined. */
    private void startThroughline(Peer peer, Place place) {
        List<MemberProcess> processes = new ArrayList<>();
        // An embedded member joins later, at the last address.
        int count = place.addresses().size() - (peer == Peer.EMBEDDED ? 1 : 0);
        for (int member = 0; member < count; member++) {
            String name = peer.id() + "-" + (member + 1);
            MemberProcessBuilder builder = MemberProcess.builder(config)
                    .classPath(place.classPaths().ofMember(peer).stream()
                            .map(Path::of)
                            .toList())
                    .jvmOption(PeerFlags.LASTING_COMPILERS)
                    .name(name)
                    .home(place.folder().resolve(name))
                    .port(place.port(member))
                    .members(place.addresses())
                    .heap(place.heap());
            place.flags().forEach(builder::jvmOption);
            MemberProcess process = builder.start();
            processes.add(process);
            running.add(new Running(process.pid(), "", process));
            if (member == 0) {
                process.awaitJoined(READY_WITHIN);
            }
        }
        processes.forEach(process -> process.awaitReady(READY_WITHIN));
        for (int member = 0; member < processes.size(); member++) {
            running.set(
                    member,
                    new Running(
                            processes.get(member).pid(),
                            processes.get(member).healthUrl().toString(),
                            processes.get(member)));
        }
    }

    private void startPeer(Peer peer, Place place) {
        for (int member = 0; member < place.addresses().size(); member++) {
            Path log = place.folder().resolve(peer.id() + "-" + (member + 1) + ".log");
            ChildJvm process = ChildJvm.start(
                    place.flags(),
                    place.classPaths().ofMember(peer),
                    place.heap(),
                    PeerMember.class,
                    List.of(
                            peer.id(),
                            config.resolve("hazelcast.yaml").toString(),
                            place.shards().throughlineYaml().toString(),
                            Integer.toString(place.port(member)),
                            Integer.toString(place.connections())),
                    log);
            running.add(new Running(process.pid(), "", process));
            process.awaitLine("its start", READY_WITHIN);
        }
    }

    private void startOther(Peer peer, Place place) {
        List<String> inner = FreeAddresses.take(place.addresses().size());
        GridConfig grid = new GridConfigReader().read(place.shards().throughlineYaml());
        for (int member = 0; member < place.addresses().size(); member++) {
            String name = peer.id() + "-" + (member + 1);
            ChildJvm process = ChildJvm.start(
                    Stream.concat(place.flags().stream(), PeerFlags.of(peer).stream())
                            .toList(),
                    place.classPaths().ofMember(peer),
                    place.heap(),
                    OtherMember.class,
                    OtherMember.arguments(
                            peer,
                            place.shards().throughlineYaml(),
                            new OtherGrid.Member(
                                    grid,
                                    member,
                                    place.addresses(),
                                    inner,
                                    place.connections(),
                                    place.folder().resolve(name))),
                    place.folder().resolve(name + ".log"));
            running.add(new Running(process.pid(), "", process));
            process.awaitLine("its start", READY_WITHIN);
        }
    }

    public Path throughlineYaml() {
        return config.resolve("throughline.yaml");
    }

    public List<String> addresses() {
        return addresses;
    }

    public List<Long> pids() {
        return running.stream().map(Running::pid).toList();
    }

    /** The health and metrics of those members that have them. */
    public List<MemberPages> pages() {
        GridLogin login = GridLogin.of(config);
        return running.stream()
                .map(Running::health)
                .filter(url -> !url.isEmpty())
                .map(url -> login.pages(URI.create(url)))
                .toList();
    }

    @Override
    public void close() {
        endAll(running.stream().map(Running::end).toList());
        running.clear();
    }

    /** All the others too where one can't be ended. */
    static void endAll(List<AutoCloseable> members) {
        IllegalStateException failure = new IllegalStateException("a member can't be ended");
        for (AutoCloseable member : members) {
            try {
                member.close();
            } catch (Exception e) {
                failure.addSuppressed(e);
            }
        }
        if (failure.getSuppressed().length > 0) {
            throw failure;
        }
    }
}
