package io.throughline.mapstore.internal;

import java.util.List;

/**
 * What the logical subscribers of one shard need before its next migration.
 *
 * @param publications those that would take in the new tables or columns
 * @param schemas the schemas that get them
 * @param sql creates them on a subscriber, in one transaction that can be repeated
 * @param subscribed whether the database has a replication slot that may belong to a subscriber
 */
public record SubscriberNeeds(
        String shard, List<String> publications, List<String> schemas, String sql, boolean subscribed) {

    public SubscriberNeeds {
        publications = List.copyOf(publications);
        schemas = List.copyOf(schemas);
    }

    public String warning() {
        return (publications.size() == 1 ? "The publication " : "The publications ") + String.join(", ", publications)
                + " will take in new tables or columns in " + String.join(", ", schemas)
                + ". A subscriber that lacks them stops replicating all tables.";
    }

    /** Returns the SQL under a comment that says where to run it. */
    public String script() {
        return "-- Run this first on each subscriber of " + shard + ", as the owner of the subscription:\n" + sql;
    }
}
