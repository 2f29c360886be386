package io.throughline.mapstore.shard;

import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;

/**
 * Decides after which errors a pool drops a connection. HikariCP by itself goes by the SQLState, but a trigger can raise those states on a
 * healthy connection. A connection to a server that has become a standby is of no use, although it works.
 */
final class Evictions implements SQLExceptionOverride {

    @java.lang.Override
    public SQLExceptionOverride.Override adjudicate(SQLException failure) {
        if (FailureKind.isOfReadOnlyServer(failure)) {
            return SQLExceptionOverride.Override.MUST_EVICT;
        }
        return FailureKind.leavesSessionIntact(failure)
                ? SQLExceptionOverride.Override.DO_NOT_EVICT
                : SQLExceptionOverride.Override.CONTINUE_EVICT;
    }
}
