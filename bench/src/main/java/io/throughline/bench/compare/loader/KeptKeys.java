package io.throughline.bench.compare.loader;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Chooses the keys that a map with {@code keep-for} would hold after days of {@link Workload#ZIPF}. An empty map would need hours to get
 * there. A map that holds all keys would never miss, although in real use the rarely used entries end and are loaded again.
 *
 * <p>Calls arrive at random, so a key is alternately in memory and out of it. It is out until its next call. It is then in until
 * {@code keep-for} passes without a put, which takes {@code (e^(puts × keepFor) - 1) / puts} on average. Gets prolong nothing. Stateless.
 */
final class KeptKeys {

    private KeptKeys() {}

    static int[] draw(Keys keys, double callsPerSecond, Duration keepFor) {
        SplittableRandom random = new SplittableRandom(0);
        return IntStream.range(0, keys.count())
                .filter(key -> random.nextDouble() >= shareOfTimeOut(callsPerSecond * keys.zipfShare(key), keepFor))
                .toArray();
    }

    private static double shareOfTimeOut(double callsPerSecond, Duration keepFor) {
        double putsPerSecond = callsPerSecond * Workload.ZIPF_PUTS;
        double secondsOut = 1 / callsPerSecond;
        double secondsIn = Math.expm1(putsPerSecond * keepFor.toSeconds()) / putsPerSecond;
        return secondsOut / (secondsOut + secondsIn);
    }
}
