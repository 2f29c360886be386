package io.throughline.cli.source;

import io.throughline.cli.client.MemberAccess;
import io.throughline.cli.folder.FolderLock;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.folder.MemberProcesses;
import io.throughline.cli.shards.ShardNode;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.member.pages.MemberPages;
import io.throughline.member.process.RefusalFile;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The folder of {@code ./grid up}. Its members run on this machine, so their health ports and process ids are at hand. */
record UpFolder(GridDirectory directory, GridState state) implements GridSource {

    @Override
    public Path folder() {
        return directory.path();
    }

    @Override
    public Path configFolder() {
        return directory.config();
    }

    @Override
    public String cluster() {
        return ClusterName.of(directory);
    }

    @Override
    public List<String> memberAddresses() {
        return Stream.concat(state.memberAddresses().stream(), directory.spareAddress().stream())
                .toList();
    }

    @Override
    public Members members(int expected, MemberAccess access) {
        return () -> {
            Map<String, ProcessHandle> processes = MemberProcesses.of(directory);
            // Read again, because a member that was restarted may have another health port.
            return directory.existingState().members().stream()
                    .map(member -> member(member, processes.get(member.name()), access))
                    .toList();
        };
    }

    private Members.Member member(GridState.Member member, @Nullable ProcessHandle process, MemberAccess access) {
        long pid = process == null ? 0 : process.pid();
        if (member.health().isEmpty()) {
            String absence = isStopped() ? "it is stopped" : member.pid() == 0 ? "it does not run" : "it is starting";
            return new Members.Member(member.name(), member.address(), "", pid, null, absence);
        }
        MemberPages pages = access.login().pages(URI.create(member.health()));
        return new Members.Member(member.name(), member.address(), member.health(), pid, pages, "");
    }

    @Override
    public ShardNode node(String shard, HostAndPort host) {
        return state.shards().stream()
                .flatMap(known -> known.nodes().stream())
                .filter(node -> node.address().equals(host.toString()))
                .map(node -> new ShardNode(node.name(), host, true, node.pid()))
                .findFirst()
                .orElse(ShardNode.elsewhere(shard, host));
    }

    @Override
    public Optional<Supervision> supervision() {
        if (isStopped()) {
            return Optional.of(new Supervision(state.phase(), 0));
        }
        long upPid = FolderLock.holder(directory).orElse(0);
        boolean takingOver = upPid != 0 && upPid != state.upPid();
        return Optional.of(new Supervision(takingOver ? GridState.Phase.STARTING : state.phase(), upPid));
    }

    @Override
    public boolean isStopped() {
        return state.phase() == GridState.Phase.STOPPED;
    }

    @Override
    public String adviceWithoutMembers() {
        return "'./grid status' shows what runs, './grid up' starts it.";
    }

    @Override
    public Optional<String> refusalOf(String member) {
        return RefusalFile.beside(directory.member(member).resolve("state.json"))
                .read();
    }
}
