package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.aggregation.Aggregator;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.task.AbstractMessageTask;
import com.hazelcast.client.impl.protocol.task.map.AbstractMapQueryMessageTask;
import com.hazelcast.internal.util.ExceptionUtil;
import com.hazelcast.internal.util.IterationType;
import com.hazelcast.map.impl.query.Query;
import com.hazelcast.map.impl.query.Result;
import com.hazelcast.projection.Projection;
import com.hazelcast.query.Predicate;
import java.lang.invoke.VarHandle;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** The protected methods with which Hazelcast's tasks decode a client's request and put its answer together. Thread-safe. */
@SuppressWarnings("rawtypes") // Hazelcast's query classes use raw types.
public final class TaskMethods {

    private static final Class<?> TASK = AbstractMessageTask.class;
    private static final Class<?> QUERY = AbstractMapQueryMessageTask.class;

    private final VarHandle parameters = PrivateFields.handle(TASK, "parameters", Object.class);
    private final Method decode = method(TASK, "decodeClientMessage", ClientMessage.class);
    private final Method encode = method(TASK, "encodeResponse", Object.class);
    private final Method predicate = method(QUERY, "getPredicate");
    private final Method aggregator = method(QUERY, "getAggregator");
    private final Method projection = method(QUERY, "getProjection");
    private final Method iterationType = method(QUERY, "getIterationType");
    private final Method extract = method(QUERY, "extractAndAppendResult", Collection.class, Result.class);
    private final Method reduce = method(QUERY, "reduce", Collection.class);

    /** @throws ReflectiveOperationException if this Hazelcast has other methods */
    public TaskMethods() throws ReflectiveOperationException {}

    private static Method method(Class<?> declaring, String name, Class<?>... types) throws NoSuchMethodException {
        Method method = declaring.getDeclaredMethod(name, types);
        method.setAccessible(true);
        return method;
    }

    /** Also gives the result to the task, whose other methods read it. */
    public Object decode(AbstractMessageTask<?> task, ClientMessage request) {
        Object decoded = call(decode, task, request);
        parameters.set(task, decoded);
        return decoded;
    }

    public ClientMessage encode(AbstractMessageTask<?> task, @Nullable Object answer) {
        return (ClientMessage) call(encode, task, answer);
    }

    public Predicate predicate(AbstractMapQueryMessageTask task) {
        return (Predicate) call(predicate, task);
    }

    /** Returns the task's query, without its map and its predicate. */
    public Query.QueryBuilder query(AbstractMapQueryMessageTask task) {
        return Query.of()
                .iterationType((IterationType) call(iterationType, task))
                .aggregator((Aggregator) call(aggregator, task))
                .projection((Projection) call(projection, task));
    }

    public Object reduce(AbstractMapQueryMessageTask task, Result result) {
        Collection<Object> parts = new ArrayList<>();
        call(extract, task, parts, result);
        return call(reduce, task, parts);
    }

    private static Object call(Method method, Object task, @Nullable Object... arguments) {
        try {
            return method.invoke(task, arguments);
        } catch (InvocationTargetException e) {
            throw ExceptionUtil.rethrow(e.getCause());
        } catch (IllegalAccessException e) {
            throw new LinkageError(method + " was accessible when the member started", e);
        }
    }
}
