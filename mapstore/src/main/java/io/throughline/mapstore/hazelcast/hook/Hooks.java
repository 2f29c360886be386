package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.spi.impl.NodeEngineImpl;

/** The hooks of one member. There must be only one set, because each hook remembers what Hazelcast had before it. */
public record Hooks(
        ClientMessages messages, ObjectLists lists, QueryHooks queries, ContextHook context, MapHooks maps) {

    public static Hooks of(NodeEngineImpl engine) {
        MapService service = engine.getService(MapService.SERVICE_NAME);
        MapServiceContext context = service.getMapServiceContext();
        ClientMessages messages = new ClientMessages(engine.getNode());
        return new Hooks(
                messages,
                new ObjectLists(engine.getNode(), messages),
                new QueryHooks(context),
                new ContextHook(context),
                new MapHooks(service));
    }
}
