package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.client.impl.protocol.codec.DynamicConfigAddMapConfigCodec;
import com.hazelcast.client.impl.protocol.task.dynamicconfig.AddMapConfigMessageTask;
import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.DistributedObject;
import com.hazelcast.internal.dynamicconfig.ClusterWideConfigurationService;
import com.hazelcast.internal.dynamicconfig.ConfigurationService;
import com.hazelcast.internal.dynamicconfig.DynamicConfigListener;
import com.hazelcast.internal.dynamicconfig.DynamicConfigurationAwareConfig;
import com.hazelcast.internal.dynamicconfig.search.ConfigSearch;
import com.hazelcast.internal.dynamicconfig.search.ConfigSupplier;
import com.hazelcast.internal.dynamicconfig.search.Searcher;
import com.hazelcast.internal.services.RemoteService;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The hooks into a member's configuration. */
public final class ConfigHooks {

    /** Answers for Hazelcast's two ways to look a map's settings up. */
    public interface Lookup {

        /** Hazelcast alone answers for all other maps. */
        default boolean concerns(String map) {
            return true;
        }

        /** For the {@code findMapConfig} of Hazelcast and of Throughline, which create the map with the result. */
        MapConfig find(String map);

        /** For {@code getMapConfig}, whose caller may change the result. Hazelcast's answer adds an entry if there is none. */
        MapConfig edit(String map, Supplier<MapConfig> hazelcasts);
    }

    private static final String DEFAULT = "default";

    private static final String FIND = "findMapConfig";

    private final NodeEngineImpl engine;

    public ConfigHooks(MemberInternals member) {
        this.engine = member.engine();
    }

    /**
     * {@code getMapConfigOrNull}, {@code addMapConfig} and an application's {@code findMapConfig} go on seeing the entries as they were
     * written. Applications copy what they find into the settings of other maps, where our additions would pass for their own.
     */
    public void replaceLookup(Lookup lookup) throws ReflectiveOperationException {
        proveLookup();
        replaceLookup(engine.getConfig(), lookup);
    }

    /** Checks on a configuration of its own that {@link #finder} tells the two calls apart. */
    private void proveLookup() throws ReflectiveOperationException {
        Config probe = new DynamicConfigurationAwareConfig(new Config(), engine.getProperties());
        replaceLookup(probe, new Lookup() {
            @Override
            public MapConfig find(String map) {
                return new MapConfig("found");
            }

            @Override
            public MapConfig edit(String map, Supplier<MapConfig> hazelcasts) {
                return new MapConfig("edited");
            }
        });
        for (String map : List.of(DEFAULT, "other")) {
            if (!probe.findMapConfig(map).getName().equals("found")
                    || !probe.getMapConfig(map).getName().equals("edited")) {
                throw new IllegalStateException("findMapConfig cannot be told from getMapConfig");
            }
        }
    }

    @SuppressWarnings({"rawtypes", "unchecked"}) // Hazelcast uses one searcher for all kinds of settings.
    private static void replaceLookup(Config config, Lookup lookup) throws ReflectiveOperationException {
        ConfigSupplier<MapConfig> ofMaps = ConfigSearch.supplierFor(MapConfig.class);
        PrivateFields.<Searcher>wrap(
                DynamicConfigurationAwareConfig.class,
                "configSearcher",
                config,
                hazelcasts -> (name, fallback, kind) -> {
                    if (!kind.equals(ofMaps) || !lookup.concerns(name)) {
                        return hazelcasts.getConfig(name, fallback, kind);
                    }
                    Supplier<MapConfig> stock = () -> (MapConfig) hazelcasts.getConfig(name, fallback, kind);
                    return finder(fallback)
                            .map(caller -> isOfMember(caller) ? lookup.find(name) : stock.get())
                            .orElseGet(() -> lookup.edit(name, stock));
                });
    }

    /**
     * Returns the class that has called {@code findMapConfig}, or nothing for {@code getMapConfig}. That falls back on the name itself,
     * so for the name "default" only the stack tells the two apart.
     */
    private static Optional<String> finder(String fallback) {
        if (!DEFAULT.equals(fallback)) {
            return Optional.empty();
        }
        return StackWalker.getInstance()
                .walk(frames -> frames.dropWhile(frame -> !frame.getMethodName().equals(FIND))
                        .skip(1)
                        .findFirst()
                        .map(StackWalker.StackFrame::getClassName));
    }

    /** Hazelcast and the application share one {@code Config}, so only the caller's package tells them apart. */
    private static boolean isOfMember(String caller) {
        return caller.startsWith("com.hazelcast.") || caller.startsWith("io.throughline.mapstore.");
    }

    /** Lets a check refuse the {@code addMapConfig} of this member or of one of its clients, by throwing, before any member has the entry. */
    public void beforeAddedEntry(ClientMessages messages, Consumer<MapConfig> check)
            throws ReflectiveOperationException {
        PrivateFields.<Object>wrap(
                DynamicConfigurationAwareConfig.class,
                "configurationService",
                engine.getConfig(),
                hazelcasts -> watched(ConfigurationService.class, hazelcasts, check));
        messages.add(ClientMessages.Stage.ADDED_SETTINGS, (message, connection, next) -> {
            if (message.getMessageType() != DynamicConfigAddMapConfigCodec.REQUEST_MESSAGE_TYPE) {
                return next.create(message, connection);
            }
            return new AddMapConfigMessageTask(message, engine.getNode(), connection) {
                @Override
                protected boolean checkStaticConfigDoesNotExist(IdentifiedDataSerializable entry) {
                    boolean isNew = super.checkStaticConfigDoesNotExist(entry);
                    if (isNew) {
                        check.accept((MapConfig) entry);
                    }
                    return isNew;
                }
            };
        });
    }

    /** Calls a listener when this member has got a new entry for maps, and before {@code addMapConfig} returns. */
    public void onAddedEntry(Consumer<MapConfig> listener) throws ReflectiveOperationException {
        PrivateFields.<Object>wrap(
                ClusterWideConfigurationService.class,
                "listener",
                engine.getConfigurationService(),
                hazelcasts -> watched(DynamicConfigListener.class, hazelcasts, listener));
    }

    /** Returns a proxy that tells a listener before each call which takes the entry of a map. */
    private static Object watched(Class<?> type, Object target, Consumer<MapConfig> listener) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (arguments != null && arguments[0] instanceof MapConfig entry) {
                listener.accept(entry);
            }
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    /** Calls a listener with the name of each map that this member creates. */
    public static void onCreated(MapHooks maps, Consumer<String> listener) throws ReflectiveOperationException {
        maps.onNewMap(map -> listener.accept(map.getName()));
    }

    /** Reports the maps that a program opens or destroys anywhere in the cluster. A member creates a map only at its first operation. */
    public static void onOpened(MapHooks maps, Consumer<String> opened, Consumer<String> destroyed)
            throws ReflectiveOperationException {
        maps.wrapProxies(next -> new RemoteService() {
            @Override
            public DistributedObject createDistributedObject(String name, UUID source, boolean local) {
                opened.accept(name);
                return next.createDistributedObject(name, source, local);
            }

            @Override
            public void destroyDistributedObject(String name, boolean local) {
                next.destroyDistributedObject(name, local);
                destroyed.accept(name);
            }
        });
    }
}
