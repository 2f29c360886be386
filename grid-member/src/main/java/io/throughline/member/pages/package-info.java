/** Reads a member's health, metrics and figures from another process, over HTTP or through Hazelcast. */
@NullMarked
package io.throughline.member.pages;

import org.jspecify.annotations.NullMarked;
