package io.throughline.mapstore.table;

import java.util.List;

/** A checksum of many rows: their number, and the XOR of their signatures, which does not depend on their order. */
public record RowsSum(long rows, long signatures) {

    public static RowsSum of(List<AuditedRow> rows) {
        return new RowsSum(
                rows.size(), rows.stream().mapToLong(AuditedRow::signature).reduce(0, (sum, next) -> sum ^ next));
    }
}
