/** From PostgreSQL servers that exist to a grid's configuration, roles and tables: what {@code init} and {@code up --postgres} share. */
@NullMarked
package io.throughline.member.init;

import org.jspecify.annotations.NullMarked;
