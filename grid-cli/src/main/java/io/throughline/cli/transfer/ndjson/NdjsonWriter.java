package io.throughline.cli.transfer.ndjson;

import io.throughline.cli.transfer.EntryWriter;
import io.throughline.cli.transfer.JsonText;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What {@link NdjsonReader} reads. A JSON document stands in the line as it is, character by character. */
public final class NdjsonWriter implements EntryWriter {

    private final String beforeKey;
    private final ValueType format;

    public NdjsonWriter(KeyType keys, ValueType format) {
        this.beforeKey = "{" + JsonText.quoted(keys.isSerialized() ? NdjsonReader.ANY_KEY : "key") + ":";
        this.format = format;
    }

    @Override
    public String header() {
        return "";
    }

    @Override
    public String entry(String key, String value, EntryEnd times) {
        String end = time(NdjsonReader.EXPIRES_AT, times.expiresAt())
                + (times.maxIdleMillis() == 0
                        ? ""
                        : "," + JsonText.quoted(NdjsonReader.MAX_IDLE) + ":" + times.maxIdleMillis())
                + time(NdjsonReader.TTL_END, times.ttlEndsAt()) + "}\n";
        if (!format.isJson()) {
            String field = format.isSerialized() ? NdjsonReader.ANY_VALUE : "value";
            return beforeKey + JsonText.quoted(key) + ",\"" + field + "\":" + JsonText.quoted(value) + end;
        }
        // A line can't hold line breaks, and JSON tools take spaces around a document for the line's own.
        boolean asString = value.indexOf('\n') >= 0
                || value.indexOf('\r') >= 0
                || value.strip().length() < value.length();
        return beforeKey
                + JsonText.quoted(key)
                + (asString ? ",\"text\":" + JsonText.quoted(value) : ",\"value\":" + value)
                + end;
    }

    private String time(String field, @Nullable Instant time) {
        return time == null ? "" : "," + JsonText.quoted(field) + ":" + JsonText.quoted(time.toString());
    }
}
