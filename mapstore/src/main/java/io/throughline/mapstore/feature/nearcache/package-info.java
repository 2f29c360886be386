/** Does a member's part in keeping Near Caches current. The feature begins at {@link NearCacheSupport}. */
@NullMarked
package io.throughline.mapstore.feature.nearcache;

import org.jspecify.annotations.NullMarked;
