package io.throughline.cli.transfer;

import io.throughline.mapstore.row.EntryEnd;

/** Writes entries as text. */
public interface EntryWriter {

    /** What stands before the first entry; may be empty. */
    String header();

    /** One entry with its line end. */
    String entry(String key, String value, EntryEnd end);
}
