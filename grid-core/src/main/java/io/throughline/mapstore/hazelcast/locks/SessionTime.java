package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.config.Config;
import com.hazelcast.config.cp.CPSubsystemConfig;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides how long a session lives. Hazelcast 5.7's schema names 60 s as the default, but its code and its default files have 300 s. A
 * {@code Config} does not tell whether somebody has chosen that value, so this class looks where the settings came from. Stateless.
 */
final class SessionTime {

    private static final int DEFAULT_SECONDS = 60;
    private static final String SETTING = "sessiontimetoliveseconds";
    private static final Pattern COMMENT = Pattern.compile("#[^\\n]*+|<!--.*?-->", Pattern.DOTALL);

    private SessionTime() {}

    static int secondsOf(Config member) {
        int given = member.getCPSubsystemConfig().getSessionTimeToLiveSeconds();
        return given != CPSubsystemConfig.DEFAULT_SESSION_TTL_SECONDS || isNamed(member) ? given : DEFAULT_SECONDS;
    }

    /** Hazelcast also takes settings from the environment and from system properties. */
    private static boolean isNamed(Config member) {
        return Stream.of(
                        System.getenv().keySet().stream(),
                        System.getProperties().stringPropertyNames().stream(),
                        Stream.of(COMMENT.matcher(textOf(member)).replaceAll("")))
                .flatMap(texts -> texts)
                .anyMatch(text -> text.toLowerCase(Locale.ROOT).replace("-", "").contains(SETTING));
    }

    /** Returns an empty text if the settings have no file of the user's. */
    private static String textOf(Config member) {
        try {
            File file = member.getConfigurationFile();
            URL source =
                    file == null ? member.getConfigurationUrl() : file.toURI().toURL();
            if (source == null || source.getPath().matches(".*/hazelcast-default\\.\\w+")) {
                return "";
            }
            try (InputStream text = source.openStream()) {
                return new String(text.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException gone) {
            return "";
        }
    }
}
