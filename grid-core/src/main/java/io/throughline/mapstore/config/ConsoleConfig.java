package io.throughline.mapstore.config;

/**
 * What members show on their health port.
 *
 * @param enabled whether they show the grid at all
 * @param showValues whether they show the value of a key that is looked for
 */
public record ConsoleConfig(boolean enabled, boolean showValues) {

    public static final ConsoleConfig DEFAULT = new ConsoleConfig(true, false);
}
