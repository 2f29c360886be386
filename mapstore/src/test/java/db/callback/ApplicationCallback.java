package db.callback;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;

/** A callback of an application, in the package where Flyway looks by default. */
public final class ApplicationCallback extends BaseCallback {

    public static final Set<Event> EVENTS = ConcurrentHashMap.newKeySet();

    @Override
    public void handle(Event event, Context context) {
        EVENTS.add(event);
    }
}
