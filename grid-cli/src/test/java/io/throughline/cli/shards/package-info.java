@NullMarked
package io.throughline.cli.shards;

import org.jspecify.annotations.NullMarked;
