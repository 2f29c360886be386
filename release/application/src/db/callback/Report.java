package db.callback;

import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;

/** Flyway looks into this package by default, so ours could load it too. */
public final class Report extends BaseCallback {

    static {
        System.out.println("> The callback is loaded.");
    }

    @Override
    public void handle(Event event, Context context) {
        if (event == Event.AFTER_MIGRATE) {
            System.out.println(
                    "> The callback runs in " + context.getConfiguration().getDefaultSchema() + ".");
        }
    }
}
