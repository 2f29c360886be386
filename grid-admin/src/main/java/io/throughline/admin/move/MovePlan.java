package io.throughline.admin.move;

import java.util.List;

/**
 * What a mover would do.
 *
 * @param resumes whether the first move is one that an earlier mover has left unfinished
 * @param warnings sentences about users' triggers, foreign keys and publications, to which the user should agree first
 */
public record MovePlan(
        List<Move> moves, boolean resumes, List<ShardSize> before, List<ShardSize> after, List<String> warnings) {}
