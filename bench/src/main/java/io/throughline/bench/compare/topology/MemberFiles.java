package io.throughline.bench.compare.topology;

import io.throughline.bench.compare.peers.Peer;
import io.throughline.mapstore.writer.Membership;
import io.throughline.member.config.HazelcastYaml;
import java.util.List;
import java.util.regex.Pattern;

/** Derives the configuration of a peer's members from what {@code ./grid up} writes. Stateless. */
final class MemberFiles {

    /** What the shipped hazelcast.yaml has one of for each partition. */
    private static final Pattern PER_PARTITION =
            Pattern.compile("((?:pool-size|partition\\.count|cleanup\\.operation\\.count): )\\d+");

    /** With the default of 4 s, a member that is resumed would refuse calls until it has heard the others again. */
    private static final String MAJORITY = """
              split-brain-protection:
                %s:
                  enabled: true
                  minimum-cluster-size: 2
                  recently-active-split-brain-protection: {heartbeat-tolerance-millis: %d}
            """.formatted(Membership.MAJORITY, Peer.LONGEST_PAUSE.toMillis() / 2);

    private MemberFiles() {}

    /** Returns the shipped hazelcast.yaml for this number of partitions. */
    static String hazelcastYaml(List<String> members, int partitions) {
        return PER_PARTITION.matcher(HazelcastYaml.forMembers(members)).replaceAll("$1" + partitions);
    }

    /** Gives a hazelcast.yaml a failure detection that bears the pauses between turns. */
    static String bearingPauses(String hazelcastYaml) {
        long silence = Peer.LONGEST_PAUSE.toSeconds();
        return hazelcastYaml
                        .replaceFirst("(resolution\\.heartbeat\\.count: )\\d+", "$1" + 0)
                        .replaceAll("(max\\.no\\.heartbeat\\.seconds: )\\d+", "$1" + silence)
                + MAJORITY;
    }

    /** Returns a throughline.yaml whose members create their own schema. */
    static String inOwnDatabase(Peer peer, String throughlineYaml) {
        return throughlineYaml.replace("database: {", "database: {name: " + peer.id() + ", ")
                + "migration: {password-file: ../postgres/secrets/throughline_owner.password}\n"
                + (peer == Peer.SECURE ? "security: {mode: require}\n" : "");
    }
}
