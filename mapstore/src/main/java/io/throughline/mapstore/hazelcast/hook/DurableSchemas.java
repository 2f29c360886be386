package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.serialization.impl.compact.Schema;
import com.hazelcast.internal.serialization.impl.compact.schema.MemberSchemaService;
import com.hazelcast.spi.impl.InternalCompletableFuture;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.Serialization;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Makes Compact schemas durable, which Hazelcast keeps only in memory. It uses the hooks that exist for Hazelcast Enterprise's persistence.
 *
 * <p>A client cannot serialize an object before the cluster has answered the registration of its schema ({@code ClientSchemaService.put}),
 * and Hazelcast answers only after these hooks. So the schema is on a shard before any row can need it, also if the object is nested in
 * another one, or is written straight to a shard. Thread-safe.
 */
public final class DurableSchemas extends MemberSchemaService {

    /** Where the schemas are kept. */
    public interface Store {

        /** The future completes when the schema is durable, or fails after a time limit. */
        CompletableFuture<Void> store(CompactSchema schema);

        /** Somebody has asked for a schema that this member lacks. Does not wait. */
        void lookAgain();
    }

    private final Node node;

    /** Null if the grid has no map that needs schemas. */
    private volatile @Nullable Store store;

    public DurableSchemas(Node node) {
        this.node = node;
    }

    /** @throws StartRefusedException if the member has Hazelcast's own service */
    public static DurableSchemas of(MemberInternals member) {
        if (member.engine().getNode().getSchemaService() instanceof DurableSchemas ours) {
            return ours;
        }
        throw new StartRefusedException(
                "throughline.yaml has a map with key-format or value-format any, and this member"
                        + " cannot store such entries: it lacks the patch serialized-entries (docs/reference/patches.md). Start it"
                        + " with grid-member or Throughline.join");
    }

    public void keepIn(Store schemas) {
        store = schemas;
    }

    /** Takes schemas that were read from a shard. A member that has joined passes them on, because clients ask any member. */
    public void restore(List<CompactSchema> stored) {
        List<Schema> schemas = stored.stream().map(Serialization::toHazelcast).toList();
        onHotRestartRestore(schemas);
        if (node.getClusterService().isJoined()) {
            var unused = putAllAsync(schemas);
        }
    }

    @Override
    public @Nullable Schema get(long id) {
        Schema schema = super.get(id);
        Store current = store;
        if (schema == null && current != null) {
            current.lookAgain();
        }
        return schema;
    }

    @Override
    protected InternalCompletableFuture<Void> persistSchemaToHotRestartAsync(Schema schema) {
        Store current = store;
        if (current == null) {
            return super.persistSchemaToHotRestartAsync(schema);
        }
        InternalCompletableFuture<Void> stored = new InternalCompletableFuture<>();
        var unused = current.store(Serialization.fromHazelcast(schema)).whenComplete((done, failure) -> {
            if (failure == null) {
                stored.complete(null);
            } else {
                stored.completeExceptionally(failure instanceof CompletionException ? failure.getCause() : failure);
            }
        });
        return stored;
    }

    /** A joining member gets the cluster's schemas here. They are on no shard yet if it is the first to have a map of {@code any}. */
    @Override
    protected void persistAllSchemasToHotRestart(Collection<Schema> schemas) {
        schemas.stream().map(this::persistSchemaToHotRestartAsync).toList().forEach(InternalCompletableFuture::join);
    }
}
