package io.throughline.mapstore.admin;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.DataSerializable;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.hazelcast.PatchAttributes;
import io.throughline.mapstore.inventory.Inventory;
import io.throughline.mapstore.inventory.InventorySource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the inventories of all members. It asks them through Hazelcast, from a client or from a member, so it reaches embedded members
 * too. A member that does not answer in time becomes one of the inventory's gaps. Stateless.
 */
public final class GridInventory {

    static final String EXECUTOR = "throughline-inventory";

    private GridInventory() {}

    public static Inventory all(HazelcastInstance hazelcast, Duration patience) {
        return ask(hazelcast, new Ask(false), patience);
    }

    /** Returns the structures that hold data which no store has. */
    public static Inventory memoryOnly(HazelcastInstance hazelcast, Duration patience) {
        return ask(hazelcast, new Ask(true), patience);
    }

    private static Inventory ask(HazelcastInstance hazelcast, Ask question, Duration patience) {
        Deadline end = Deadline.after(patience);
        // A client waits for a member when it creates the executor's proxy, and that member may be stalled.
        Future<Map<Member, Future<byte[]>>> sent =
                CompletableFuture.supplyAsync(() -> send(hazelcast, question), Daemons.threadPerTask(EXECUTOR));
        return orGap("the cluster", () -> {
            List<Inventory> parts = new ArrayList<>();
            await(sent, end)
                    .forEach((member, answer) ->
                            parts.add(orGap(nameOf(member), () -> Inventory.fromJson(await(answer, end)))));
            return Inventory.sum(parts);
        });
    }

    private static Map<Member, Future<byte[]>> send(HazelcastInstance hazelcast, Ask question) {
        Map<Member, Future<byte[]>> answers = new HashMap<>();
        for (Member member : hazelcast.getCluster().getMembers()) {
            if (PatchAttributes.hasInventory(member)) {
                answers.put(member, hazelcast.getExecutorService(EXECUTOR).submitToMember(question, member));
            } else if (!member.isLiteMember()) {
                answers.put(
                        member,
                        CompletableFuture.failedFuture(
                                new UnsupportedOperationException("it runs without Throughline")));
            }
        }
        return answers;
    }

    private static <T> T await(Future<T> answer, Deadline end)
            throws ExecutionException, InterruptedException, TimeoutException {
        return answer.get(Math.max(1, end.nanosLeft()), TimeUnit.NANOSECONDS);
    }

    private static Inventory orGap(String asked, Callable<Inventory> answer) {
        try {
            return answer.call();
        } catch (TimeoutException e) {
            return Inventory.unknown(asked + " did not answer in time");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Inventory.unknown("the wait for " + asked + " was interrupted");
        } catch (Exception e) {
            return Inventory.unknown(asked + " cannot be asked ("
                    + Objects.requireNonNullElse(e.getCause(), e).getMessage() + ")");
        }
    }

    private static String nameOf(Member member) {
        return "the member at "
                + new HostAndPort(
                        member.getAddress().getHost(), member.getAddress().getPort());
    }

    /**
     * Runs on each member. Other releases send it too, so its name and its field must stay. It avoids Java's serialization, which an
     * application may have filtered or replaced.
     */
    static final class Ask implements Callable<byte[]>, HazelcastInstanceAware, DataSerializable {

        private boolean memoryOnly;
        private @Nullable HazelcastInstance member;

        Ask() {}

        Ask(boolean memoryOnly) {
            this.memoryOnly = memoryOnly;
        }

        @Override
        public void setHazelcastInstance(HazelcastInstance instance) {
            member = instance;
        }

        @Override
        public byte[] call() throws IOException {
            InventorySource source = InventorySource.of(Objects.requireNonNull(member));
            return (memoryOnly ? source.memoryOnly() : source.all()).toJson();
        }

        @Override
        public void writeData(ObjectDataOutput out) throws IOException {
            out.writeBoolean(memoryOnly);
        }

        @Override
        public void readData(ObjectDataInput in) throws IOException {
            memoryOnly = in.readBoolean();
        }
    }
}
