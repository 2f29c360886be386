/**
 * Reads the changes that others make on a shard ({@code outside-writes}), and decides how long memory may be trusted ({@code keep-for}).
 * The feature begins at {@link ChangeFeeds}.
 */
@NullMarked
package io.throughline.mapstore.feature.feed;

import org.jspecify.annotations.NullMarked;
