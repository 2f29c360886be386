/** JMH on the hot pieces of a put: docs/internals/contributing.md has the command. */
@NullMarked
package io.throughline.bench.micro;

import org.jspecify.annotations.NullMarked;
