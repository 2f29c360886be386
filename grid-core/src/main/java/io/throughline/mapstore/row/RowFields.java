package io.throughline.mapstore.row;

import io.throughline.mapstore.config.TableShape.Column;
import java.util.List;

/**
 * What a put writes into a row of a user's table.
 *
 * @param columns those that the value has, in the table's order
 * @param json an object with a field for each of them, under the column's own name
 */
public record RowFields(List<Column> columns, String json) {}
