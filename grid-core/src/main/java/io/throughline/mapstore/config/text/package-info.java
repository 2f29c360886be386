/** Decodes the files of settings, and knows the forms that names and values in them must have. */
@NullMarked
package io.throughline.mapstore.config.text;

import org.jspecify.annotations.NullMarked;
