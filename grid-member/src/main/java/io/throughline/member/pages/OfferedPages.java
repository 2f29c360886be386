package io.throughline.member.pages;

import com.hazelcast.core.HazelcastInstance;
import java.util.function.UnaryOperator;

/** Keeps a member's pages in its user context, where a task that a client has sent finds them. Thread-safe. */
public final class OfferedPages {

    private static final String KEY = OfferedPages.class.getName();

    private final UnaryOperator<String> pages;

    private OfferedPages(UnaryOperator<String> pages) {
        this.pages = pages;
    }

    /** Offers the pages, which give the text for each path that {@link MemberPages} names. */
    public static void offer(HazelcastInstance member, UnaryOperator<String> pages) {
        member.getUserContext().put(KEY, new OfferedPages(pages));
    }

    /**
     * Returns the text of one page.
     *
     * @throws IllegalStateException if the member has not offered its pages yet
     */
    public static String read(HazelcastInstance member, String path) {
        if (member.getUserContext().get(KEY) instanceof OfferedPages offered) {
            return offered.pages.apply(path);
        }
        throw new IllegalStateException("it is still starting");
    }
}
