@NullMarked
package io.throughline.cli.command.shards;

import org.jspecify.annotations.NullMarked;
