package io.throughline.torture.clients;

import io.throughline.torture.format.ValueTexts;
import io.throughline.torture.history.MapName;
import io.throughline.torture.history.Request;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Passes each request to the calls of its map. The map that gets destroyed is opened anew each time. */
public record CallsByMap(
        GridCalls kv,
        GridCalls timed,
        GridCalls orders,
        GridCalls carts,
        GridCalls masked,
        GridCalls plain,
        GridCalls hot,
        Supplier<GridCalls> destroyed)
        implements GridCalls {

    /**
     * @param values those of the maps that have tables of ours
     * @param open returns the calls of the map with this name and these values
     */
    public static GridCalls of(ValueTexts values, BiFunction<String, ValueTexts, GridCalls> open) {
        return new CallsByMap(
                open.apply(MapName.KV.text(), values),
                open.apply(MapName.TIMED.text(), values),
                open.apply(MapName.ORDERS.text(), ValueTexts.ORDER),
                open.apply(MapName.CARTS.text(), values),
                open.apply(MapName.MASKED.text(), values),
                open.apply(MapName.PLAIN.text(), values),
                open.apply(MapName.HOT.text(), values),
                () -> open.apply(MapName.DESTROYED.text(), values));
    }

    @Override
    public Done call(Request request) {
        return switch (request.map()) {
            case KV -> kv.call(request);
            case TIMED -> timed.call(request);
            case ORDERS -> orders.call(request);
            case CARTS -> carts.call(request);
            case MASKED -> masked.call(request);
            case PLAIN -> plain.call(request);
            case HOT -> hot.call(request);
            case DESTROYED -> destroyed.get().call(request);
        };
    }

    @Override
    public Supplier<Done> send(Request request) {
        return hot.send(request);
    }

    @Override
    public boolean mayGoDirectly() {
        return kv.mayGoDirectly();
    }
}
