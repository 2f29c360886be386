/** A member's settings: its options and hazelcast.yaml. */
@NullMarked
package io.throughline.member.config;

import org.jspecify.annotations.NullMarked;
