package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.config.MapConfig;
import com.hazelcast.core.DistributedObject;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.hazelcast.hook.Hooks;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.entries.SharedTable;
import io.throughline.mapstore.table.open.Tables;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets {@code getDistributedObjects} list the plain maps that had rows when the member started, and that nobody has opened since.
 *
 * <p>Listing does not open them. That would fill the heap with maps that nobody uses, and would fix their settings before the application
 * has called {@code addMapConfig}. Thread-safe.
 */
final class UnopenedMaps implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(UnopenedMaps.class);
    private static final long RETRY_SECONDS = 30;

    private final GridConfig config;
    private final NodeEngineImpl engine;
    private final Scanners scanners;
    private final int pieceBytes;
    private final Thread reader = Scanners.THREADS.newThread(this::readUntilDone);
    private final CompletableFuture<Boolean> firstTry = new CompletableFuture<>();

    /** False marks a map that was destroyed while the names were being read. */
    private final Map<String, Boolean> names = new ConcurrentHashMap<>();

    UnopenedMaps(MemberCore core, Scanners scanners) {
        this.config = core.config();
        this.engine = core.member().engine();
        this.scanners = scanners;
        this.pieceBytes = core.heapLimits().query();
    }

    void putInto(Hooks hooks) throws ReflectiveOperationException {
        hooks.maps().listAlso(() -> unopened().map(this::openedOnUse).toList());
        hooks.lists().prepareWith(this::openThoseWithListeners);
    }

    void start() {
        reader.start();
    }

    void destroyed(String map) {
        if (reader.isAlive()) {
            names.put(map, false);
        } else {
            names.remove(map);
        }
    }

    private void readUntilDone() {
        try {
            while (!read()) {
                TimeUnit.SECONDS.sleep(RETRY_SECONDS);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean read() {
        try {
            config.tables().stream()
                    .filter(GridMapConfig::isPlain)
                    .flatMap(table ->
                            scanners.following(table, () -> mapsWithRows(table).toList()).stream())
                    .forEach(map -> names.putIfAbsent(map, true));
            return true;
        } catch (RuntimeException failure) {
            if (!reader.isInterrupted()) {
                log.warn(
                        "getDistributedObjects may lack maps that nobody has opened since the start. The member tries again: {}",
                        failure.getMessage());
            }
            return false;
        } finally {
            firstTry.complete(true);
        }
    }

    private Stream<String> mapsWithRows(GridMapConfig table) {
        Stream<Share> shares = Share.of(scanners.placement(), table, null).stream();
        if (table.sharesTable()) {
            return shares.flatMap(share ->
                            scanners.of(share).run(table, share, new SharedTable(table.schema())::maps).stream())
                    .filter(name -> config.map(name)
                            .filter(map -> map.declaredAs().equals(table.declaredAs()))
                            .isPresent());
        }
        Table.Scans rows = Tables.of(table).scans(pieceBytes);
        return shares.filter(share -> scanners.of(share)
                        .run(
                                table,
                                share,
                                connection -> StoredRows.within(share, rows).hasMoreThan(connection, 0)))
                .map(share -> table.name());
    }

    private Stream<String> unopened() {
        if (reader.isAlive() && engine.isRunning()) {
            firstTry.join();
        }
        Collection<String> open = engine.getProxyService().getDistributedObjectNames(MapService.SERVICE_NAME);
        return names.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .filter(name -> !open.contains(name));
    }

    private DistributedObject openedOnUse(String name) {
        return (DistributedObject) Proxy.newProxyInstance(
                IMap.class.getClassLoader(), new Class<?>[] {IMap.class}, (proxy, method, arguments) -> {
                    try {
                        return switch (method.getName()) {
                            case "getName" -> name;
                            case "getServiceName" -> MapService.SERVICE_NAME;
                            case "toString" -> "IMap{name='" + name + "'}";
                            case "equals" -> arguments[0] instanceof IMap<?, ?> other && name.equals(other.getName());
                            default ->
                                method.invoke(engine.getHazelcastInstance().getMap(name), arguments);
                        };
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** A client takes a listed map for open, and never opens it. But only opening it registers the listeners of its configuration. */
    private void openThoseWithListeners() {
        unopened()
                .filter(name -> {
                    MapConfig map = engine.getConfig().findMapConfig(name);
                    return !map.getEntryListenerConfigs().isEmpty()
                            || !map.getPartitionLostListenerConfigs().isEmpty();
                })
                .forEach(engine.getHazelcastInstance()::getMap);
    }

    @Override
    public void close() {
        reader.interrupt();
        firstTry.complete(true);
    }
}
