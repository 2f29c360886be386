/** The drill of docs/backup.md. */
@NullMarked
package io.throughline.torture.backup;

import org.jspecify.annotations.NullMarked;
