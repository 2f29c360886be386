package io.throughline.torture.nemesis;

import io.throughline.localmembers.MemberNetwork;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Cuts the link between two members. Each goes on hearing all others.
 *
 * @param members how many there are, numbered from 1, those within applications included; the first {@code victims} of them
 *     may lose a link
 */
record CutLink(MemberNetwork network, int members, int victims) implements FaultInjector {

    @Override
    public String begin(int target) {
        int one = target % victims + 1;
        int other = one % victims + 1;
        network.split(List.of(allBut(one), allBut(other)));
        return "member-" + one + " and member-" + other;
    }

    private Set<Integer> allBut(int absent) {
        return IntStream.rangeClosed(1, members)
                .filter(member -> member != absent)
                .boxed()
                .collect(Collectors.toSet());
    }

    @Override
    public void heal() {
        network.heal();
    }
}
