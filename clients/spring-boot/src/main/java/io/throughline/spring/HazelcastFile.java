package io.throughline.spring;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.YamlClientConfigBuilder;
import com.hazelcast.config.Config;
import com.hazelcast.config.YamlConfigBuilder;
import com.hazelcast.core.HazelcastException;
import io.throughline.mapstore.GridConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hazelcast's own settings. What is wrong with them is a {@link GridConfigException} that names the file. */
final class HazelcastFile {

    private interface Reader<T> {
        T read(String file) throws IOException;
    }

    private HazelcastFile() {}

    static ClientConfig ofClient(Path file) {
        return read(file, name -> new YamlClientConfigBuilder(name).build());
    }

    static Config ofMember(Path file) {
        return read(file, name -> new YamlConfigBuilder(name).build());
    }

    private static <T> T read(Path file, Reader<T> reader) {
        if (!Files.isReadable(file)) {
            throw new GridConfigException(
                    file.toAbsolutePath() + " is missing or not readable: it should hold Hazelcast's" + " settings.");
        }
        try {
            return reader.read(file.toString());
        } catch (HazelcastException | IOException e) {
            throw new GridConfigException(file.toAbsolutePath() + ": " + messages(e), e);
        }
    }

    /** Hazelcast says "invalid" and leaves line and key to the cause. */
    static String messages(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .map(Throwable::getMessage)
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.joining(": "));
    }
}
