package io.throughline.torture.model.excuses;

/** What a shard says about a backup. */
enum Claim {
    /** The owner need not wait for it. */
    EXCUSED("an excuse"),
    /** It has been promoted, and keeps its copies. */
    TRUSTED("trust");

    final String words;

    Claim(String words) {
        this.words = words;
    }
}
