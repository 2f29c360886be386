package io.throughline.commands;

import static java.util.function.Function.identity;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.cli.GridMain;
import io.throughline.mapstore.ErrorCode;
import io.throughline.member.MemberCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The lists in docs/public have exactly today's public names, so a change that removes a name also shows as an edit of its list. */
class CompatibilityTest {

    private static final Path LISTS = Path.of("../../docs/public");
    private static final Path SCHEMA = Path.of("../../config/throughline.schema.json");

    @Test
    void every_public_class_and_method_is_listed() throws IOException {
        assertListed("java.txt", JavaApi.lines());
    }

    @Test
    void every_command_flag_and_exit_code_is_listed() throws IOException {
        assertListed(
                "commands.txt",
                Stream.of(GridMain.commandLine(), MemberCommand.commandLine())
                        .flatMap(command -> usage(command.getCommandSpec())));
    }

    @Test
    void every_configuration_key_is_listed() throws IOException {
        JsonNode schema = new ObjectMapper().readTree(SCHEMA.toFile());
        assertListed("configuration.txt", keys(schema, schema));
    }

    @Test
    void every_error_code_is_listed() throws IOException {
        assertListed("errors.txt", Arrays.stream(ErrorCode.values()).map(ErrorCode::name));
    }

    /** With {@code -Dgenerate}, this writes the list instead. */
    private static void assertListed(String list, Stream<String> names) throws IOException {
        Path file = LISTS.resolve(list);
        Set<String> today = names.collect(Collectors.toCollection(TreeSet::new));
        if (System.getProperty("generate") != null) {
            Files.write(file, today);
        }
        Set<String> listed = new TreeSet<>(Files.readAllLines(file));

        assertThat(Stream.concat(
                        listed.stream().filter(name -> !today.contains(name)).map(name -> "gone: " + name),
                        today.stream().filter(name -> !listed.contains(name)).map(name -> "new: " + name)))
                .as(
                        "docs/public/%s is out of date. A name that the newest release's manual uses must stay"
                                + " (docs/reference/compatibility.md). To rewrite the list, run%n"
                                + "mvn -pl release/commands -am -Dtest=CompatibilityTest"
                                + " -Dsurefire.failIfNoSpecifiedTests=false -Dgenerate test",
                        list)
                .isEmpty();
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
