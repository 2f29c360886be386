package io.throughline.mapstore.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ColumnsTest {

    @Test
    void a_column_has_its_least_width_or_that_of_its_longest_cell() {
        Columns table = new Columns("%3d %-4s|%-2s|%s %-6s");
        table.add(1, "a", "longer", "100 %", "x");
        table.add(20, "bb", "c", "", "");

        assertThat(table.lines()).containsExactly("  1 a   |longer|100 % x", " 20 bb  |c     |");
    }
}
