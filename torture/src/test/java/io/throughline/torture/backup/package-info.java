/** The drill of docs/operations/backup.md. */
@NullMarked
package io.throughline.torture.backup;

import org.jspecify.annotations.NullMarked;
