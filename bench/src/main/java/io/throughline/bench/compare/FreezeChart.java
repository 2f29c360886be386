package io.throughline.bench.compare;

import io.throughline.bench.compare.loader.StepReport.Put;
import io.throughline.bench.compare.peers.Peer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Draws the puts of all rounds of a {@link Freeze} as SVG, with one panel for each peer and one dot for each put. Stateless. */
final class FreezeChart {

    private static final Map<Peer, String> TITLES = Map.of(
            Peer.MAPSTORE, "Stock Hazelcast with a MapStore",
            Peer.THROUGHLINE, "Throughline, stock client",
            Peer.RESILIENT, "Throughline, resilient map");

    private static final List<String> DECADES = List.of("1 ms", "10 ms", "100 ms", "1 s", "10 s");
    private static final int DECADE_HEIGHT = 45;
    private static final int SECOND_WIDTH = 13;
    private static final int PANEL_WIDTH = 290;
    private static final int LEFT = 60;
    private static final int TOP = 66;
    private static final int BOTTOM = 266;

    private FreezeChart() {}

    static String of(List<Peer> peers, List<Measurement> measurements) {
        StringBuilder svg = new StringBuilder("<svg xmlns='http://www.w3.org/2000/svg' width='"
                + (LEFT + Math.max(3, peers.size()) * PANEL_WIDTH)
                + "' height='320' font-family='Helvetica, Arial, sans-serif' font-size='12' fill='#222'>\n"
                + "<rect width='100%' height='100%' fill='white'/>\n");
        for (int decade = 0; decade < DECADES.size(); decade++) {
            svg.append(text(LEFT - 8, BOTTOM + 4 - decade * DECADE_HEIGHT, "text-anchor='end'", DECADES.get(decade)));
        }
        int left = LEFT;
        for (Peer peer : peers) {
            List<Measurement> rounds =
                    measurements.stream().filter(each -> each.peer() == peer).toList();
            svg.append("<g transform='translate(" + left + ")'>\n" + axes() + panel(peer, rounds) + "</g>\n");
            left += PANEL_WIDTH;
        }
        String caption =
                "Each dot is a put: when it was due, and how long it took. Red ones failed. In the shaded time, one of three members is frozen.";
        return svg + text(LEFT, BOTTOM + 42, "", caption) + "</svg>\n";
    }

    private static String axes() {
        StringBuilder svg = new StringBuilder("<path fill='#fdf0d5' d='M" + Freeze.FROM_SECOND * SECOND_WIDTH + " "
                + BOTTOM + "V" + TOP + "h" + Freeze.SECONDS * SECOND_WIDTH + "V" + BOTTOM + "'/>\n");
        for (int y = BOTTOM; y > TOP; y -= DECADE_HEIGHT) {
            svg.append("<path stroke='#ddd' d='M0 " + y + "h" + Freeze.STEP_SECONDS * SECOND_WIDTH + "'/>\n");
        }
        for (int second = 0; second <= Freeze.STEP_SECONDS; second += 5) {
            svg.append(text(second * SECOND_WIDTH, BOTTOM + 17, "text-anchor='middle'", second + " s"));
        }
        return svg.toString();
    }

    private static String panel(Peer peer, List<Measurement> rounds) {
        String title = text(0, 22, "font-size='14' font-weight='bold'", TITLES.getOrDefault(peer, peer.id()));
        List<Put> puts =
                rounds.stream().flatMap(each -> each.report().puts().stream()).toList();
        double[] waits = puts.stream()
                .filter(Freeze::covers)
                .mapToDouble(Put::millis)
                .sorted()
                .toArray();
        if (waits.length == 0) {
            return title + text(0, 40, "", "This peer was not measured.");
        }
        // Puts that were never sent or never answered have no dot, but they count.
        long failed = rounds.stream()
                .mapToLong(each -> each.report().failed() + each.report().neverStarted())
                .sum();
        long all = failed
                + rounds.stream().mapToLong(each -> each.report().operations()).sum();
        boolean ended = rounds.stream().anyMatch(Measurement::frozenMemberEnded);
        return title
                + text(
                        0,
                        40,
                        "",
                        "While frozen: median " + time(waits[waits.length / 2]) + ", slowest "
                                + time(waits[waits.length - 1]))
                + text(
                        0,
                        56,
                        "",
                        String.format(Locale.ROOT, "%,d of %,d puts failed", failed, all)
                                + (ended ? "; the member ended" : ""))
                + dots(puts, false)
                + dots(puts, true);
    }

    private static String dots(List<Put> puts, boolean failed) {
        String dots = puts.stream()
                .filter(put -> put.failed() == failed)
                .map(put -> "M" + Math.round(put.second() * SECOND_WIDTH) + " " + y(put.millis()) + "h0")
                .distinct()
                .collect(Collectors.joining());
        return "<path stroke='" + (failed ? "#d62828" : "#1d6fb8") + "' stroke-width='" + (failed ? "4" : "1.6")
                + "' stroke-linecap='round' d='" + dots + "'/>\n";
    }

    /** A wait beyond the scale is drawn on its edge. */
    private static long y(double millis) {
        return Math.max(TOP, BOTTOM - Math.round(Math.log10(Math.max(1, millis)) * DECADE_HEIGHT));
    }

    private static String time(double millis) {
        return millis < 1e3 ? Math.round(millis) + " ms" : String.format(Locale.ROOT, "%.1f s", millis / 1e3);
    }

    private static String text(int x, int y, String attributes, String words) {
        return "<text x='" + x + "' y='" + y + "' " + attributes + ">" + words + "</text>\n";
    }
}
