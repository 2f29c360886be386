/** Answers writes without a backup that has stalled, and keeps that backup from serving old copies later. */
@NullMarked
package io.throughline.mapstore.feature.excuses;

import org.jspecify.annotations.NullMarked;
