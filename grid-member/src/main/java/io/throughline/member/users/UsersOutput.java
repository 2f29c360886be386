package io.throughline.member.users;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.admin.CurrentShards;
import io.throughline.admin.users.ListedUser;
import io.throughline.admin.users.UserChanges;
import io.throughline.admin.users.UserRight;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Prints users, changes and failures, as text or as JSON; a picocli mixin. Nothing that it prints is markup. */
final class UsersOutput {

    @Option(names = "--json", description = "Print JSON, for scripts.")
    private boolean json;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    /** Runs a command on the grid's configuration, and returns the exit status. */
    int run(UsersSite site, ToIntFunction<GridConfig> command) {
        site.prepare();
        try {
            GridConfig config = CurrentShards.of(new GridConfigReader().read(site.throughlineYaml()));
            if (config.security() == null) {
                say(
                        config.file()
                                + " has no block security, so the members ask nobody for a login yet (docs/operations/security.md).");
            }
            return command.applyAsInt(config);
        } catch (GridConfigException | StartRefusedException failure) {
            say(spec.root().name() + ": " + failure.getMessage());
            return site.statusOf(failure);
        }
    }

    ParameterException misuse(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    void users(List<ListedUser> users) {
        if (json) {
            print(document(users).toPrettyString());
        } else if (users.isEmpty()) {
            print("The grid has no users. 'users add' makes one.");
        } else {
            users.forEach(this::describe);
        }
    }

    /**
     * @param users those that the change concerns, as they are now
     * @param faults what is not as it was asked for
     */
    void changes(UserChanges changes, boolean dryRun, List<ListedUser> users, List<String> faults) {
        if (json) {
            ObjectNode document = document(users).put("dryRun", dryRun);
            ObjectNode statements = document.putObject("statements");
            changes.statements().forEach((shard, own) -> own.forEach(statements.putArray(shard)::add));
            changes.notes().forEach(document.putArray("notes")::add);
            faults.forEach(document.putArray("faults")::add);
            print(document.toPrettyString());
            faults.forEach(this::say);
            return;
        }
        if (dryRun) {
            changes.statements().forEach(this::script);
        } else if (!faults.isEmpty()) {
            print("The result is not what you asked for.");
        } else if (changes.statements().values().stream().allMatch(List::isEmpty)) {
            print("There was nothing to change.");
        } else {
            print("Done on " + String.join(", ", changes.statements().keySet()) + ".");
        }
        users.forEach(this::describe);
        changes.notes().forEach(this::say);
        faults.forEach(this::say);
    }

    private void script(String shard, List<String> statements) {
        print(
                statements.isEmpty()
                        ? "-- " + shard + " needs no change."
                        : "-- On " + shard + ":\nBEGIN;\n" + String.join(";\n", statements) + ";\nCOMMIT;");
    }

    private void describe(ListedUser user) {
        // A role that was made with SQL may have any name.
        print(user.name().replaceAll("\\p{Cc}", "?"));
        if (user.rights().contains(UserRight.of(Right.ADMINISTER))) {
            print("  admin, with every right");
        } else {
            print("  " + (user.rights().isEmpty() ? "cannot log in" : String.join(", ", general(user))));
            onMaps(user).forEach((map, rights) -> print("  " + map + ": " + String.join(", ", rights)));
        }
        user.differences().forEach(difference -> print("  ! " + difference));
    }

    private static ObjectNode document(List<ListedUser> users) {
        ObjectNode document = Json.object();
        ArrayNode all = document.putArray("users");
        for (ListedUser user : users) {
            ObjectNode one = all.addObject().put("name", user.name());
            general(user).forEach(one.putArray("rights")::add);
            ObjectNode maps = one.putObject("maps");
            onMaps(user).forEach((map, rights) -> rights.forEach(maps.putArray(map)::add));
            user.differences().forEach(one.putArray("differences")::add);
        }
        return document;
    }

    private static List<String> general(ListedUser user) {
        return user.rights().stream()
                .filter(right -> right.map() == null)
                .map(UserRight::word)
                .toList();
    }

    private static Map<String, List<String>> onMaps(ListedUser user) {
        Map<String, List<String>> maps = new LinkedHashMap<>();
        for (UserRight right : user.rights()) {
            if (right.map() != null) {
                maps.computeIfAbsent(right.map(), first -> new ArrayList<>()).add(right.word());
            }
        }
        return maps;
    }

    private void print(String text) {
        spec.commandLine().getOut().println(text);
        spec.commandLine().getOut().flush();
    }

    void say(String text) {
        spec.commandLine().getErr().println(text);
        spec.commandLine().getErr().flush();
    }
}
