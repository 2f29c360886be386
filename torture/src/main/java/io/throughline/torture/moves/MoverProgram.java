package io.throughline.torture.moves;

import io.throughline.admin.CurrentShards;
import io.throughline.admin.ShardChanges;
import io.throughline.admin.move.Move;
import io.throughline.admin.move.MoveException;
import io.throughline.admin.move.MoveListener;
import io.throughline.admin.move.MoveOptions;
import io.throughline.admin.move.MovePlan;
import io.throughline.admin.move.MoveResult;
import io.throughline.admin.move.Mover;
import io.throughline.cli.local.LocalUsers;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.routing.ShardMap;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The product's mover in a process of its own. It reads orders, a line each. It answers each with the phases that it enters and the moves
 * that it finishes, and then with a last line.
 */
public final class MoverProgram implements MoveListener {

    static final String MOVED = "moved ";
    static final String DONE = "done";
    static final String BROKEN = "broke: ";

    private static final String FAILED = "failed: ";
    private static final String BEGINNING = "BEGINNING";
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Logger log = LoggerFactory.getLogger(MoverProgram.class);

    /** The mover refuses with these words when it finds damage, which no fault of the torture may cause. */
    private static final Pattern DAMAGE =
            Pattern.compile("The checksums of|already has rows|restored from before|rejects a copy");

    private final GridConfig file;

    private final ShardChanges changes;

    private MoverProgram(Path settings) {
        this.file = new GridConfigReader().read(settings);
        LocalUsers passwords = new LocalUsers(settings);
        Administrator postgres = new Administrator(new Credentials("postgres", passwords.password("postgres")), null);
        this.changes = new ShardChanges(file, shard -> postgres);
    }

    /** @param arguments a throughline.yaml with a migration section */
    public static void main(String[] arguments) {
        MoverProgram program = new MoverProgram(Path.of(arguments[0]));
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(order -> System.out.println(program.answer(order).replace('\n', ' ')));
    }

    /** Returns the lines that the answer to this order may have before its last. */
    static List<String> momentsOf(String order) {
        return order.startsWith("move") || order.startsWith("drain")
                ? Stream.concat(
                                Stream.of(BEGINNING),
                                Stream.of(MoveState.Phase.values()).map(Enum::name))
                        .toList()
                : List.of(BEGINNING);
    }

    static boolean isLast(String line) {
        return line.equals(DONE) || line.startsWith(FAILED) || line.startsWith(BROKEN);
    }

    private String answer(String order) {
        try {
            System.out.println(BEGINNING);
            obey(List.of(order.split(" ")));
            return DONE;
        } catch (MoveException | StartRefusedException e) {
            log.warn("The order '{}' has failed", order, e);
            String reason = String.valueOf(e.getMessage());
            return (DAMAGE.matcher(reason).find() ? BROKEN : FAILED) + reason;
        } catch (RuntimeException e) {
            log.error("The order '{}' has crashed", order, e);
            return BROKEN + e;
        }
    }

    /** Adding and removing begin with a cancellation, which also ends the claim of a mover that was killed. */
    private void obey(List<String> words) {
        Mover mover = new Mover(
                CurrentShards.of(file),
                Objects.requireNonNull(file.migration()),
                MoveOptions.DEFAULT.withTakeOver(true).withPatience(PATIENCE).withListener(this));
        switch (words.get(0)) {
            case "enable" -> changes.enable(false).apply();
            case "move" -> mover.run(randomPlan(mover, new Random(Long.parseLong(words.get(1)))));
            case "drain" -> mover.run(mover.planDrain(words.get(1)));
            case "cancel" -> mover.cancel();
            case "add" -> {
                mover.cancel();
                ShardConfig shard = new ShardConfig(
                        words.get(1),
                        words.stream().skip(2).map(HostAndPort::parse).toList());
                changes.addPrepared(shard).apply();
            }
            case "remove" -> {
                mover.cancel();
                changes.remove(words.get(1)).apply();
            }
            default -> throw new IllegalArgumentException("There is no order " + words);
        }
    }

    /** The emptiest shard gets any number of another's partitions, so that they keep going back and forth. */
    private MovePlan randomPlan(Mover mover, Random random) {
        ShardMap map = CurrentShards.routes(file)
                .orElseThrow(() -> new StartRefusedException("No shard answers."))
                .shardMap();
        List<String> shards = map.shards().stream()
                .sorted(Comparator.comparingInt(shard -> map.partitionsOf(shard).size()))
                .toList();
        List<Integer> partitions = new ArrayList<>(map.partitionsOf(shards.get(shards.size() - 1)));
        Collections.shuffle(partitions, random);
        return mover.planMove(partitions.subList(0, 1 + random.nextInt(partitions.size())), shards.get(0));
    }

    @Override
    public void progress(Move move, MoveState.Phase phase, long rowsDone) {
        System.out.println(phase.name());
    }

    @Override
    public void waiting(String reason) {
        log.warn("{}", reason);
    }

    @Override
    public void finished(MoveResult result) {
        Move move = result.move();
        System.out.println(MOVED
                + "%d partitions with %d rows from %s to %s, with a pause of %d ms"
                        .formatted(
                                move.partitions().size(),
                                result.rowsCopied(),
                                move.source(),
                                move.receiver(),
                                result.pause().toMillis()));
    }
}
