@NullMarked
package io.throughline.commands;

import org.jspecify.annotations.NullMarked;
