package io.throughline.bench.compare.cost;

import io.throughline.member.pages.MemberPages;
import java.util.List;

/**
 * What runs for one peer. For one thread.
 *
 * @param members none for a peer without a grid
 * @param pages of the members that have metrics
 */
public record Metered(Jvms client, Jvms members, List<MemberPages> pages) implements AutoCloseable {

    /** @throws io.throughline.cli.terminal.CommandFailed if one of the JVMs can't be asked */
    public static Metered of(long client, List<Long> members, List<MemberPages> pages) {
        Jvms clientJvm = Jvms.of(List.of(client));
        try {
            return new Metered(clientJvm, Jvms.of(members), pages);
        } catch (RuntimeException e) {
            clientJvm.close();
            throw e;
        }
    }

    /** Returns the CPU time so far, without disturbing the JVMs. */
    public Compiling processorTime() {
        return client.processorTime().plus(members.processorTime());
    }

    @Override
    public void close() {
        client.close();
        members.close();
    }
}
