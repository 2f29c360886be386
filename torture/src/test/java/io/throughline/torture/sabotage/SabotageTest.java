package io.throughline.torture.sabotage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The texts that are changed stand in the product: else nothing would be broken, and nothing found. */
final class SabotageTest {

    @ParameterizedTest
    @EnumSource
    void every_text_that_is_changed_is_there(Sabotage sabotage) {
        Set<String> left = new HashSet<>(sabotage.texts().keySet());
        for (byte[] victim : victims()) {
            left.removeIf(text ->
                    ClassTexts.replaced(victim, Map.of(text, sabotage.texts().get(text))) != victim);
        }
        assertThat(left).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void every_method_that_is_emptied_is_there(Sabotage sabotage) {
        for (Sabotage.EmptyMethod method : sabotage.emptied()) {
            byte[] victim = bytes(method.owner() + ".class");
            assertThat(sabotage.applied(method.owner(), victim)).hasSizeLessThan(victim.length);
        }
    }

    @ParameterizedTest
    @EnumSource
    void every_class_that_is_replaced_is_used(Sabotage sabotage) {
        for (Sabotage.OtherClass other : sabotage.otherClasses()) {
            byte[] victim = bytes(other.owner() + ".class");
            assertThat(other.applied(victim)).isNotEqualTo(victim);
        }
    }

    @ParameterizedTest
    @EnumSource
    void every_call_that_is_replaced_is_made(Sabotage sabotage) {
        for (OtherCall other : sabotage.otherCalls()) {
            byte[] victim = bytes(other.owner() + ".class");

            assertThat(other.applied(victim)).isNotEqualTo(victim);
        }
    }

    @Test
    void a_class_without_these_texts_stays_as_it_was() {
        for (byte[] victim : victims()) {
            assertThat(ClassTexts.replaced(victim, Map.of("no such text", "x"))).isSameAs(victim);
        }
    }

    private static List<byte[]> victims() {
        return Stream.of(
                        "table/entries/EntriesBatches",
                        "table/entries/EntriesDirectWrites",
                        "table/entries/EntriesLayout",
                        "table/entries/EntriesScans",
                        "table/RowGuard",
                        "table/user/UserStatements",
                        "statement/Cutoff",
                        "statement/WriterGuard",
                        "statement/CommitGuard")
                .map(name -> bytes("io/throughline/mapstore/" + name + ".class"))
                .toList();
    }

    private static byte[] bytes(String file) {
        try (InputStream in = SabotageTest.class.getClassLoader().getResourceAsStream(file)) {
            return in == null ? new byte[0] : in.readAllBytes();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
