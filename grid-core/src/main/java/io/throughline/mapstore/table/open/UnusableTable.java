package io.throughline.mapstore.table.open;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import io.throughline.mapstore.table.RowGuards;
import io.throughline.mapstore.table.RowSummary;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.user.UserTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Stands for a user's table while its map is out of service. It knows what the configuration says, which is enough for a member to hold
 * the map's partitions and backups.
 *
 * @param config has no shape
 * @param reason the cause and the way out
 */
record UnusableTable(GridMapConfig config, String reason) implements Table {

    @Override
    public RefusedException outage() {
        return new RefusedException(
                ErrorCode.MAP_OUT_OF_SERVICE,
                "map '" + map() + "' is out of service on this member, and comes back by itself"
                        + " once its table can be used. Nothing was read or stored. " + reason,
                null);
    }

    @Override
    public boolean has(Trait trait) {
        return UserTable.has(config, trait);
    }

    @Override
    public String name() {
        return Objects.requireNonNull(config.userTable()).table();
    }

    @Override
    public KeyType keyType() {
        throw outage();
    }

    @Override
    public ValueType valueType() {
        return ValueType.of(config.valueFormat());
    }

    @Override
    public Tombstones tombstones() {
        return RowGuards.INSTANCE;
    }

    @Override
    public boolean hasExpiryColumn(Connection connection) {
        return false;
    }

    @Override
    public Optional<RowSummary> lookUp(Connection connection, String key, int characters) throws SQLException {
        throw new SQLException(outage().getMessage());
    }

    @Override
    public Batches batches() {
        throw outage();
    }

    @Override
    public DirectWrites directWrites() {
        throw outage();
    }

    @Override
    public Reads reads() {
        throw outage();
    }

    @Override
    public Ends ends() {
        throw outage();
    }

    @Override
    public Locks locks() {
        throw outage();
    }

    @Override
    public Pages pages() {
        throw outage();
    }

    @Override
    public Export export() {
        throw outage();
    }

    @Override
    public Scans scans(int pieceBytes) {
        throw outage();
    }

    @Override
    public Audit audit(Collection<Integer> partitions, boolean withBeginning, ToIntFunction<String> partitionOf) {
        throw outage();
    }
}
