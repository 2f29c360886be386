package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.config.AttemptsConfig;
import io.throughline.mapstore.config.ChannelBinding;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.FallbackConfig;
import io.throughline.mapstore.config.ReadConfig;
import io.throughline.mapstore.config.ReadFrom;
import io.throughline.mapstore.config.Tls;
import io.throughline.mapstore.config.WriteConfig;
import io.throughline.mapstore.config.reader.Key.Time;
import io.throughline.mapstore.config.reader.Key.Whole;
import io.throughline.mapstore.config.text.FileFault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Reads {@code connections}, {@code write}, {@code read}, {@code attempts} and {@code fallback}: how much, how long. */
final class LimitsReader {

    // One for the write lane, one for health, one for the writer's keeper.
    private static final int CONNECTIONS_BESIDE_READS = 3;

    private final ConnectionsConfig connections;
    private final WriteConfig write;
    private final ReadConfig read;
    private final ReadFrom readFrom;
    private final AttemptsConfig attempts;
    private final FallbackConfig fallback;

    /** @param folder paths are relative to it */
    LimitsReader(Section root, Path folder, boolean secure) {
        Section connectionsSection = root.section(Keys.CONNECTIONS);
        Section writeSection = root.section(Keys.WRITE);
        Section readSection = root.section(Keys.READ);
        connections = connections(connectionsSection, folder, secure);
        write = new WriteConfig(
                writeSection.get(Keys.WRITE_TIMEOUT),
                writeSection.get(Keys.WRITE_QUEUE),
                writeSection.get(Keys.WRITE_BATCH),
                writeSection.get(Keys.ON_DEGRADED));
        read = new ReadConfig(
                readSection.get(Keys.READ_TIMEOUT),
                readSection.get(Keys.READ_QUEUE),
                readSection.get(Keys.READ_BATCH),
                readSection.get(Keys.LANES));
        readFrom = readSection.get(Keys.READ_FROM);
        Section attemptsSection = root.section(Keys.ATTEMPTS);
        attempts = new AttemptsConfig(
                attemptsSection.get(Keys.MAX_CLOCK_SKEW), attemptsSection.get(Keys.TOMBSTONE_RETENTION));
        Section fallbackSection = root.section(Keys.FALLBACK);
        fallback = fallback(fallbackSection);
        checkPool(connectionsSection);
        checkTimeout(writeSection, Keys.WRITE_TIMEOUT, write.timeout());
        checkBatch(writeSection, Keys.WRITE_BATCH, write.batchLimit(), write.queueLimit());
        checkTimeout(readSection, Keys.READ_TIMEOUT, read.timeout());
        checkBatch(readSection, Keys.READ_BATCH, read.batchLimit(), read.queueLimit());
        if (fallbackSection.has(Keys.DIRECT_TIMEOUT)) {
            checkTimeout(fallbackSection, Keys.DIRECT_TIMEOUT, fallback.directTimeout());
        }
        connectionsSection.refuseUnknownKeys();
        writeSection.refuseUnknownKeys();
        readSection.refuseUnknownKeys();
        attemptsSection.refuseUnknownKeys();
        fallbackSection.refuseUnknownKeys();
    }

    private static ConnectionsConfig connections(Section section, Path folder, boolean secure) {
        Tls tls = section.get(Keys.TLS);
        ChannelBinding binding = channelBinding(section, tls);
        // Channel binding proves the server too.
        boolean verifies = secure && !section.has(Keys.TLS) && binding != ChannelBinding.REQUIRE;
        Path rootCertificate = rootCertificate(section, verifies ? Tls.UNSTATED : tls, folder);
        return new ConnectionsConfig(
                section.get(Keys.POOL_SIZE),
                section.get(Keys.CONNECT_TIMEOUT),
                section.get(Keys.SOCKET_TIMEOUT),
                section.get(Keys.START_TIMEOUT),
                verifies ? Tls.UNSTATED : tls,
                rootCertificate,
                binding);
    }

    private static ChannelBinding channelBinding(Section section, Tls tls) {
        ChannelBinding binding = section.get(Keys.CHANNEL_BINDING);
        if (binding == ChannelBinding.REQUIRE && tls == Tls.DISABLE) {
            section.problem(Keys.CHANNEL_BINDING, "is require, which needs TLS; remove tls: disable");
        }
        return binding;
    }

    private static @Nullable Path rootCertificate(Section section, Tls tls, Path folder) {
        String name = section.find(Keys.ROOT_CERTIFICATE).orElse(null);
        if (ConnectionsConfig.SYSTEM_ROOTS.equals(name) && !Files.isRegularFile(folder.resolve(name))) {
            if (tls != Tls.VERIFY_FULL && tls != Tls.UNSTATED) {
                section.problem(
                        Keys.ROOT_CERTIFICATE,
                        "is system, which needs tls: verify-full, because a public authority signs anyone's certificate");
            }
            return null;
        }
        Path file = name == null ? null : folder.resolve(name);
        checkCertificate(section, tls, file);
        return file;
    }

    private static void checkCertificate(Section section, Tls tls, @Nullable Path rootCertificate) {
        if (rootCertificate != null) {
            FileFault.of(rootCertificate)
                    .ifPresent(fault -> section.problem(Keys.ROOT_CERTIFICATE, rootCertificate.normalize() + fault));
        } else if (tls.verifies()) {
            section.problem(
                    Keys.ROOT_CERTIFICATE,
                    "is missing; tls: " + tls.sslmode() + " needs the certificate that the shards' are signed by");
        }
    }

    private static FallbackConfig fallback(Section section) {
        return new FallbackConfig(
                section.get(Keys.CACHE_TIMEOUT),
                section.get(Keys.DIRECT_TIMEOUT),
                section.get(Keys.OVERLAY),
                section.get(Keys.FALLBACK_CONNECTIONS),
                section.get(Keys.FALLBACK_QUEUE));
    }

    private void checkPool(Section section) {
        int needed = read.lanes() + CONNECTIONS_BESIDE_READS;
        if (connections.poolSize() < needed) {
            section.problem(
                    Keys.POOL_SIZE,
                    connections.poolSize() + " is below " + needed + ": each of the " + read.lanes()
                            + " readers (read.lanes) needs one connection, and so do writes, fencing and health checks");
        }
    }

    private static void checkBatch(Section section, Whole key, int batchLimit, int queueLimit) {
        if (batchLimit > queueLimit) {
            section.problem(
                    key, batchLimit + " is above queue-limit (" + queueLimit + "): such a batch can never fill");
        }
    }

    private void checkTimeout(Section section, Time key, Duration timeout) {
        if (timeout.compareTo(connections.socketTimeout()) <= 0) {
            section.problem(
                    key,
                    DurationText.format(timeout) + " isn't longer than connections.socket-timeout ("
                            + DurationText.format(connections.socketTimeout())
                            + "): after a silent connection was given up there would be no time to send again");
        }
    }

    ConnectionsConfig connections() {
        return connections;
    }

    WriteConfig write() {
        return write;
    }

    ReadConfig read() {
        return read;
    }

    /** Of every map that doesn't say. */
    ReadFrom readFrom() {
        return readFrom;
    }

    AttemptsConfig attempts() {
        return attempts;
    }

    FallbackConfig fallback() {
        return fallback;
    }
}
