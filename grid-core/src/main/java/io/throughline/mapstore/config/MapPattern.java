package io.throughline.mapstore.config;

/**
 * A map name with one wildcard, such as {@code orders-*}. It matches what Hazelcast's {@code MatchingPointConfigPatternMatcher} matches,
 * so a pattern means the same in throughline.yaml and in hazelcast.yaml.
 */
public record MapPattern(String prefix, String suffix) {

    public static final MapPattern ALL = new MapPattern("", "");

    public static boolean isPattern(String text) {
        return text.indexOf('*') >= 0;
    }

    /** @param text must contain a wildcard */
    public static MapPattern of(String text) {
        int wildcard = text.indexOf('*');
        return new MapPattern(text.substring(0, wildcard), text.substring(wildcard + 1));
    }

    public boolean matches(String name) {
        return name.startsWith(prefix) && name.endsWith(suffix);
    }

    /** Of two patterns that match a name, the one with more characters wins. */
    public int length() {
        return prefix.length() + suffix.length();
    }

    /** Returns whether some name matches both patterns. */
    public boolean overlaps(MapPattern other) {
        return (prefix.startsWith(other.prefix) || other.prefix.startsWith(prefix))
                && (suffix.endsWith(other.suffix) || other.suffix.endsWith(suffix));
    }

    /** Returns whether this pattern matches every name that the other one matches. */
    boolean includes(MapPattern other) {
        return other.prefix.startsWith(prefix) && other.suffix.endsWith(suffix);
    }

    /** Returns the pattern for the names that match both this one and an overlapping one. */
    public MapPattern and(MapPattern other) {
        return new MapPattern(longer(prefix, other.prefix), longer(suffix, other.suffix));
    }

    private static String longer(String one, String other) {
        return one.length() >= other.length() ? one : other;
    }

    @Override
    public String toString() {
        return prefix + "*" + suffix;
    }
}
