package io.throughline.mapstore.store;

import io.throughline.mapstore.batch.ShardLanes;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.writer.SenderWatch;
import io.throughline.mapstore.writer.ShardWriter;
import io.throughline.mapstore.writer.WriterKeeper;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Everything that a member runs for one shard: its right to write, its lanes, and the features' tasks. Thread-safe. */
public final class MemberShard implements AutoCloseable {

    /** Background work that runs while its shard is open. */
    public interface Task extends AutoCloseable {

        void start();

        @Override
        void close();
    }

    private final ShardAccess access;
    private final ShardWriter writer;
    private final ShardLanes lanes;
    private final SenderWatch senders;
    private final List<Task> tasks = new CopyOnWriteArrayList<>();
    private volatile @Nullable WriterKeeper keeper;

    MemberShard(ShardAccess access, ShardWriter writer, ShardLanes lanes) {
        this.access = access;
        this.writer = writer;
        this.lanes = lanes;
        this.senders = new SenderWatch(access.pool());
    }

    public String name() {
        return pool().shard();
    }

    public ShardAccess access() {
        return access;
    }

    public ShardPool pool() {
        return access.pool();
    }

    public ShardWriter writer() {
        return writer;
    }

    public ShardLanes lanes() {
        return lanes;
    }

    /** Must be called before {@link #open}. */
    public void add(Task task) {
        tasks.add(task);
    }

    /** Begins to keep the member's right to write, and starts the tasks. The arguments are those of {@link WriterKeeper}. */
    public void open(BooleanSupplier joined, BooleanSupplier leftInOrder) {
        keeper = new WriterKeeper(pool(), writer, joined, leftInOrder);
        senders.start();
        tasks.forEach(Task::start);
    }

    /** A member ends the tasks of all shards first, because closing a failing shard can take as long as a write's timeout. */
    public void endTasks() {
        tasks.forEach(Task::close);
        tasks.clear();
    }

    /** Ends the tasks, finishes the queued writes, and begins to give up the right to write. */
    @Override
    public void close() {
        endTasks();
        lanes.close();
        senders.close();
        WriterKeeper opened = keeper;
        if (opened != null) {
            opened.end();
        }
    }

    /** Waits until the shard has recorded the member's departure. The pool must stay open for that long. */
    public void awaitClosed(Duration patience) {
        WriterKeeper opened = keeper;
        if (opened != null) {
            opened.awaitEnd(patience);
        }
    }
}
