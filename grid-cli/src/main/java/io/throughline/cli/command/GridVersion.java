package io.throughline.cli.command;

import com.hazelcast.instance.BuildInfoProvider;
import io.throughline.member.process.MemberVersion;
import picocli.CommandLine.IVersionProvider;

/** What {@code --version} shows. */
final class GridVersion implements IVersionProvider {

    @Override
    public String[] getVersion() {
        return new String[] {
            "Throughline " + MemberVersion.build(),
            "Hazelcast " + BuildInfoProvider.getBuildInfo().getVersion(),
            "Java " + System.getProperty("java.version")
        };
    }
}
