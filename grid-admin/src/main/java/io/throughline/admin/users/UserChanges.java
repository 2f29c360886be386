package io.throughline.admin.users;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a change of the users has run, or would run.
 *
 * @param statements those of each shard, without passwords and their verifiers
 * @param notes sentences that the operator should read
 * @param goal null if the change concerns only the groups
 */
public record UserChanges(
        Map<String, List<String>> statements,
        List<String> notes,
        @Nullable UserGoal goal) {}
