package io.throughline.cli.transfer.exporting;

import io.throughline.cli.shards.KnownRoutes;
import io.throughline.cli.shards.StoredSchemas;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** The servers that an export reads. Implementations are thread-safe. */
public sealed interface ExportSource permits LiveShards, RestoredCopy {

    Placement placement();

    default List<Share> shares(Table table, Set<Integer> partitions) {
        return Share.of(placement(), table.config(), partitions);
    }

    Connection connect(Share share) throws SQLException;

    /** See {@link KnownRoutes#follow}. */
    boolean follow(Share share, SQLException failure);

    /** See {@link KnownRoutes#read}. */
    <T> List<T> read(Table table, Set<Integer> partitions, KnownRoutes.Reading<T> reading);

    StoredSchemas schemas();

    /** Returns the words by which a checkpoint tells this source from others, each after a space. */
    String inCheckpoint();

    /** Returns sentences that say what to do about a row that cannot be read. */
    String adviceOnDamage(Table table);
}
