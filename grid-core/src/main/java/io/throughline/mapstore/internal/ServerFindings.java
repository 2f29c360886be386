package io.throughline.mapstore.internal;

import java.util.List;
import java.util.Map;

/**
 * What an inspection found on a grid's PostgreSQL servers.
 *
 * @param clocks how many milliseconds each server's clock is ahead of this machine's
 */
public record ServerFindings(List<Finding> findings, Map<String, Long> clocks) {}
