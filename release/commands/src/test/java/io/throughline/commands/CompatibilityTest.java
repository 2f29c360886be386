package io.throughline.commands;

import static java.util.function.Function.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.cli.GridMain;
import io.throughline.mapstore.ErrorCode;
import io.throughline.member.MemberCommand;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What users build on stands in the lists of docs/public, and goes on being there (docs/reference/compatibility.md). */
class CompatibilityTest {

    private static final Path LISTS = Path.of("../../docs/public");
    private static final Path SCHEMA = Path.of("../../config/throughline.schema.json");

    @Test
    void every_public_class_and_method_is_still_there() throws IOException {
        assertNothingIsGone("java.txt", JavaApi.lines());
    }

    /** The lists of the releases up to 0.3.0 lack the types that the public packages expose. This file was made from their classes. */
    @Test
    void the_exposed_types_have_the_members_that_they_were_released_with() throws IOException {
        Set<String> today = JavaApi.lines().collect(Collectors.toSet());

        assertThat(Files.readAllLines(Path.of("src/test/resources/exposed-up-to-0.3.0.txt")))
                .isNotEmpty()
                .filteredOn(member -> !today.contains(member))
                .as(
                        "released members that must stay. A record that gains a component keeps its earlier constructor too")
                .isEmpty();
    }

    @Test
    void every_command_flag_and_exit_code_is_still_there() throws IOException {
        assertNothingIsGone(
                "commands.txt",
                Stream.of(GridMain.commandLine(), MemberCommand.commandLine())
                        .flatMap(command -> usage(command.getCommandSpec())));
    }

    @Test
    void every_configuration_key_is_still_there() throws IOException {
        JsonNode schema = new ObjectMapper().readTree(SCHEMA.toFile());
        assertNothingIsGone("configuration.txt", keys(schema, schema));
    }

    @Test
    void every_error_code_is_still_there() throws IOException {
        assertNothingIsGone("errors.txt", Arrays.stream(ErrorCode.values()).map(ErrorCode::name));
    }

    /**
     * The other tests hold the product to today's lists, from which a developer may delete a line. This one holds the lists to
     * those of each release. Commit 6f123ea had no lists yet; its names are all in those of 25e2933, which is version 0.1.0.
     */
    @ParameterizedTest
    @ValueSource(strings = {"25e2933", "bfccb84", "b78b8bb", "d63f366", "d2d19a36", "447b7c67", "3eb94ebe"})
    @Tag("slow")
    void the_lists_have_every_name_of_an_earlier_release(String commit) throws IOException, InterruptedException {
        List<String> lists = git(commit, "ls-tree", "--name-only", commit);

        assertThat(lists).contains("java.txt");
        for (String list : lists) {
            Set<String> today = Set.copyOf(Files.readAllLines(LISTS.resolve(list)));
            assertThat(git(commit, "show", commit + ":./" + list))
                    .filteredOn(name -> !today.contains(name))
                    .filteredOn(name -> !list.equals("python.txt") || !hasGainedParameters(name, today))
                    .as("names that release %s has in docs/public/%s, and that must stay", commit, list)
                    .isEmpty();
        }
    }

    /** A Python function has no overloads, so its line changes when it gains an optional parameter. */
    private static boolean hasGainedParameters(String released, Set<String> today) {
        String function = released.substring(0, released.indexOf('(') + 1);
        return !function.isEmpty()
                && today.stream()
                        .anyMatch(name -> name.startsWith(function)
                                && List.of(name.split("\\W+")).containsAll(List.of(released.split("\\W+"))));
    }

    private static List<String> git(String commit, String... arguments) throws IOException, InterruptedException {
        Process git = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(LISTS.toFile())
                .redirectError(Redirect.INHERIT)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assumeTrue(git.waitFor() == 0, "a shallow clone lacks commit " + commit);
        return output.lines().toList();
    }

    /** What is new is added to the list. */
    private static void assertNothingIsGone(String list, Stream<String> names) throws IOException {
        Path file = LISTS.resolve(list);
        Set<String> listed = new TreeSet<>(Files.readAllLines(file));
        Set<String> today = names.collect(Collectors.toCollection(TreeSet::new));

        assertThat(listed.stream().filter(name -> !today.contains(name)))
                .as(
                        "gone or changed, and users may build on it. Keep it, and put the new beside it (docs/reference/compatibility.md)."
                                + " What no release has had yet may go: delete its line from docs/public/%s",
                        list)
                .isEmpty();
        if (!today.equals(listed)) {
            Files.write(file, today);
        }
    }

    private static Stream<String> usage(CommandSpec command) {
        String name = command.qualifiedName();
        Stream<String> flags = command.options().stream()
                .filter(option -> !option.hidden())
                .flatMap(option -> Arrays.stream(option.names())
                        .flatMap(flag -> values(option).map(value -> flag + value)));
        Stream<String> arguments = command.positionalParameters().stream()
                .map(argument -> "argument " + argument.index() + ": " + argument.paramLabel());
        Stream<String> exitCodes =
                command.usageMessage().exitCodeList().keySet().stream().map(code -> "exit code " + code);
        Stream<String> subcommands = command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(subcommand -> !subcommand.usageMessage().hidden())
                .flatMap(CompatibilityTest::usage);
        return Stream.concat(
                Stream.of(flags, arguments, exitCodes).flatMap(identity()).map(part -> name + " " + part), subcommands);
    }

    /** {@code *} is what the user gives. */
    private static Stream<String> values(OptionSpec option) {
        if (option.arity().max() == 0) {
            return Stream.of("");
        }
        Iterable<String> candidates = option.completionCandidates();
        return (candidates == null ? Stream.of("*") : StreamSupport.stream(candidates.spliterator(), false))
                .map(value -> "=" + value);
    }

    /** Each key, and each word that it takes; {@code *} is a name that the user gives. */
    private static Stream<String> keys(JsonNode block, JsonNode schema) {
        Stream<Map.Entry<String, JsonNode>> keys = Stream.concat(
                block.path("properties").properties().stream(),
                Stream.of(Map.entry("*", block.path("additionalProperties")))
                        .filter(others -> others.getValue().isObject()));
        return keys.flatMap(key -> {
            String definition = key.getValue().path("$ref").asText();
            JsonNode described = definition.isEmpty() ? key.getValue() : schema.at(definition.substring(1));
            Stream<String> words = StreamSupport.stream(described.path("enum").spliterator(), false)
                    .map(word -> ": " + word.asText());
            Stream<String> below = keys(described, schema).map(name -> "." + name);
            return Stream.of(Stream.of(""), words, below).flatMap(identity()).map(rest -> key.getKey() + rest);
        });
    }
}
