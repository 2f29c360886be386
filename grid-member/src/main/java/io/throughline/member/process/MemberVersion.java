package io.throughline.member.process;

import com.hazelcast.instance.BuildInfoProvider;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.IVersionProvider;

/** What {@code --version} prints. */
public final class MemberVersion implements IVersionProvider {

    @Override
    public String[] getVersion() {
        return new String[] {
            "grid-member " + build(),
            "Hazelcast " + BuildInfoProvider.getBuildInfo().getVersion(),
            "Java " + Runtime.version()
        };
    }

    /** Throughline's version and the commit that it was built from, such as {@code 0.2.0 (1f2e3d4c5b)}. */
    public static String build() {
        String version = MemberVersion.class.getPackage().getImplementationVersion();
        return (version == null ? "not from a jar" : version) + " (" + commit() + ")";
    }

    /** The build writes the commit into this resource. */
    private static String commit() {
        try (InputStream commit = MemberVersion.class.getResourceAsStream("/io/throughline/member/commit")) {
            return commit == null
                    ? "commit unknown"
                    : new String(commit.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
