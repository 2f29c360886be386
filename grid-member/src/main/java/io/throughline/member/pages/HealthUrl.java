package io.throughline.member.pages;

import java.net.URI;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses an option that names a member's health port. {@code http://} and the default port may be left out. */
public final class HealthUrl implements ITypeConverter<URI> {

    public static final int USUAL_PORT = 9701;

    private static final Pattern HOST_ALONE = Pattern.compile("[^/:]+|\\[[^/]+]");

    @Override
    public URI convert(String typed) {
        String place = HOST_ALONE.matcher(typed).matches() ? typed + ":" + USUAL_PORT : typed;
        try {
            URI url = URI.create(place.contains("://") ? place : "http://" + place);
            if (url.getRawAuthority() != null && url.getScheme().matches("https?")) {
                return url;
            }
        } catch (IllegalArgumentException e) {
            // Said below.
        }
        throw new TypeConversionException(
                "'" + typed + "' is not the URL of a member's health port, such as http://10.0.0.1:9701");
    }
}
