package io.throughline.bench.load.report;

import java.util.Locale;

/** How many of a resilient client's successful operations went straight to a shard. */
public record DirectShare(long direct, long succeeded) {

    static final DirectShare NONE = new DirectShare(0, 0);

    DirectShare since(DirectShare earlier) {
        return new DirectShare(direct - earlier.direct, succeeded - earlier.succeeded);
    }

    public double share() {
        return succeeded == 0 ? 0 : (double) direct / succeeded;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.1f %%", 100 * share());
    }
}
