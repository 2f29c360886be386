package io.throughline.admin.drift;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.migration.OwnedGrid;
import io.throughline.mapstore.schema.SqlReason;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Gives a new shard what hangs on the other shards' tables. What changes behaviour is copied in one transaction or not at all, because a
 * trigger without its table would fail every write. No move goes to the shard while something is missing. Not thread-safe.
 */
public final class ShardCopy {

    private final String shard;
    private final Connection administrator;
    private final Set<String> subjects = new HashSet<>();
    private final List<ShardDescription> models;
    private final List<String> notes = new ArrayList<>();

    /** @param administrator in the grid's database on the new primary, whose tables are empty */
    public ShardCopy(OwnedGrid grid, String shard, Connection administrator) throws SQLException {
        this.shard = shard;
        this.administrator = administrator;
        subjects.addAll(grid.collect("reading the catalog", ShardDescription::subjects));
        subjects.addAll(ShardDescription.subjects(administrator));
        this.models = grid.config().shardNames().stream()
                .map(name -> grid.sessions()
                        .on(name, "reading the catalog", owner -> ShardDescription.read(name, owner, subjects)))
                .toList();
    }

    /** Returns notes for the operator. */
    public List<String> run() throws SQLException {
        ShardDescription model = models.get(0);
        Drift drift = Drift.of(model, present());
        // Nobody knows which shard is right if they disagree, and a right must not spread.
        if (!drift.isEmpty()
                && drift.hasScript()
                && drift.differences().stream().allMatch(Difference::isHarmless)
                && models.stream().allMatch(other -> Drift.of(model, other).isEmpty())
                && attempt("what the other shards' tables have", drift.statements())) {
            noteRoles(drift);
        }
        for (Difference difference : Drift.withTuning(model, present()).differences()) {
            ShardObject object = difference.object();
            boolean independent = object.weight() == ShardObject.Weight.TUNING
                    || (object.kind() == ShardObject.Kind.INDEX && object.weight() != ShardObject.Weight.PART);
            if (independent && difference.hasStatements()) {
                attempt(
                        object.name(),
                        List.of(
                                Objects.requireNonNull(difference.removal()),
                                Objects.requireNonNull(difference.making())));
            }
        }
        ShardDescription result = present();
        models.stream()
                .map(other -> Drift.of(other, result))
                .filter(left -> !left.isEmpty())
                .findFirst()
                .ifPresent(left -> notes.add("Partitions cannot move yet. " + left.report()));
        return notes;
    }

    private ShardDescription present() throws SQLException {
        return ShardDescription.read(shard, administrator, subjects);
    }

    private boolean attempt(String what, List<String> statements) throws SQLException {
        administrator.setAutoCommit(false);
        try {
            for (String statement : statements) {
                Queries.execute(administrator, statement);
            }
            administrator.commit();
            return true;
        } catch (SQLException refused) {
            if (administrator.isClosed()) {
                throw refused;
            }
            administrator.rollback();
            notes.add(shard + " could not get " + what + ": " + SqlReason.of(refused) + ".");
            return false;
        } finally {
            if (!administrator.isClosed()) {
                administrator.setAutoCommit(true);
            }
        }
    }

    private void noteRoles(Drift copied) {
        List<String> roles = copied.differences().stream()
                .map(Difference::object)
                .filter(object -> object.kind() == ShardObject.Kind.ROLE)
                .map(ShardObject::name)
                .toList();
        if (!roles.isEmpty()) {
            notes.add(
                    shard + " has got " + String.join(", ", roles)
                            + " without a password. If such a role has one on the other shards, set it with psql's \\password.");
        }
    }
}
