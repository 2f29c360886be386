@NullMarked
package io.throughline.cli.transfer.ndjson;

import org.jspecify.annotations.NullMarked;
