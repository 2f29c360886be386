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
        GridCalls hotPlain,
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
                open.apply(MapName.HOT_PLAIN.text(), values),
                () -> open.apply(MapName.DESTROYED.text(), values));
    }

    @Override
    public Done call(Request request) {
        return of(request.map()).call(request);
    }

    private GridCalls of(MapName map) {
        return switch (map) {
            case KV -> kv;
            case TIMED -> timed;
            case ORDERS -> orders;
            case CARTS -> carts;
            case MASKED -> masked;
            case PLAIN -> plain;
            case HOT -> hot;
            case HOT_PLAIN -> hotPlain;
            case DESTROYED -> destroyed.get();
        };
    }

    @Override
    public Supplier<Done> send(Request request) {
        return of(request.map()).send(request);
    }

    @Override
    public boolean mayGoDirectly() {
        return kv.mayGoDirectly();
    }
}
