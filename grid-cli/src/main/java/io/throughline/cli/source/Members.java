package io.throughline.cli.source;

import io.throughline.cli.client.MemberAccess;
import io.throughline.mapstore.inventory.Inventory;
import io.throughline.member.pages.MemberPages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members of a grid, and the way to ask each about itself. For one thread. */
@FunctionalInterface
public interface Members extends AutoCloseable {

    /**
     * One member that the grid has or should have.
     *
     * @param health the base URL of its health port on its own machine, or empty
     * @param pid 0 if it is not known
     * @param pages null if the member is absent
     * @param absence why it is absent, else empty
     */
    record Member(
            String name,
            String address,
            String health,
            long pid,
            @Nullable MemberPages pages,
            String absence) {}

    /** The members that a cluster has, found by any of these addresses. */
    static Members ofCluster(String cluster, List<String> addresses, MemberAccess access) {
        return new ClusterMembers(cluster, addresses, 0, access);
    }

    /**
     * Looks anew at each call.
     *
     * @throws io.throughline.cli.terminal.CommandFailed if the cluster is asked, and the login or TLS fails
     */
    List<Member> now();

    /** The pages of those that are not absent. */
    default List<MemberPages> pages() {
        return pagesOf(now());
    }

    /**
     * Returns the whole grid's data that no store has. Any one member answers for all. A failure becomes a gap of the inventory.
     *
     * @param candidates the members to try. Only the first three are tried, which bounds the wait if all are stalled.
     */
    default Inventory memoryOnly(List<Member> candidates) {
        String reason = "no member answers";
        for (MemberPages member : pagesOf(candidates).stream().limit(3).toList()) {
            try {
                return Inventory.fromJson(member.read(MemberPages.MEMORY_ONLY).getBytes(StandardCharsets.UTF_8));
            } catch (MemberPages.Denied e) {
                reason = "the members refuse the login";
            } catch (IOException e) {
                reason = "the members do not answer";
            }
        }
        return Inventory.unknown(reason);
    }

    static List<MemberPages> pagesOf(List<Member> members) {
        return members.stream()
                .flatMap(member -> Stream.ofNullable(member.pages()))
                .toList();
    }

    @Override
    default void close() {}
}
