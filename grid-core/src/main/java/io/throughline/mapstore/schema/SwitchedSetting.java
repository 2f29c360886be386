package io.throughline.mapstore.schema;

/**
 * A setting that a map's table has to agree with. The table says by a column whether it has the setting.
 *
 * @param page where the manual describes the switch
 */
record SwitchedSetting(String text, String column, String page) {

    static final SwitchedSetting PLAIN =
            new SwitchedSetting("semantics: plain", "max_idle_ms", "docs/guides/drop-in.md");
    static final SwitchedSetting ROW_TTL = new SwitchedSetting("entry-ttl: row", "expires_at", "docs/guides/expiry.md");
}
