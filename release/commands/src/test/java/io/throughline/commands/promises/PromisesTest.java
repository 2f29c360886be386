package io.throughline.commands.promises;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PromisesTest {

    @Test
    void every_promise_names_a_test_and_ci_runs_every_test_that_the_page_names() throws IOException {
        assertThat(PromisesPage.problems(Path.of("../..")))
                .as("Keep a short form of each promise's test in CI, and tag only its long form soak")
                .isEmpty();
    }

    /** Shows on a small project that the check notices each way in which a test can drop out of CI. */
    @Nested
    class InASmallProject {

        private static final String RUNNING = "{ @Test void runs() {} }";

        @TempDir
        private Path root;

        @BeforeEach
        void writeProject() throws IOException {
            write("pom.xml", """
                    <project>
                      <modules><module>core</module></modules>
                      <profiles><profile><id>all</id><properties><tests.without>soak,sabotage</tests.without></properties></profile></profiles>
                    </project>""");
            write("core/pom.xml", "<project/>");
            writeJava("Endless", "@Tag('soak') abstract class Endless<T> {}");
            writeJava("Nightly", "@Tag('soak') @interface Nightly {}");
            writeJava("Contract", "interface Contract { @Test default void runs() {} }");
        }

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "@Tag('slow') class OneTest { @Test void quick() {} @Test @Tag('soak') void endless() {} }",
                    "/* @Tag('soak') */ class OneTest " + RUNNING,
                    "class OneTest implements Contract {}",
                    "class OneTest { @Nested class Inner " + RUNNING + " }"
                })
        void one_test_that_runs_is_enough(String source) throws IOException {
            writeJava("OneTest", source);

            assertThat(problemsOf("`OneTest`")).isEmpty();
        }

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "@Tag('soak') class OneTest " + RUNNING,
                    "@Tags({@Tag('slow'), @Tag(value = 'sabotage')}) class OneTest " + RUNNING,
                    "@org.junit.jupiter.api.Disabled class OneTest " + RUNNING,
                    "@Nightly class OneTest " + RUNNING,
                    "class OneTest extends Endless<String> " + RUNNING,
                    "abstract class OneTest " + RUNNING,
                    "class OneTest { @Tag('soak') @Test void one() {} @Nightly @TestFactory void two() {} void noTest() {} }",
                    "class OneTest { @Nested @Tag('soak') class Inner " + RUNNING + " }"
                })
        void a_class_of_which_no_test_runs_is_reported(String source) throws IOException {
            writeJava("OneTest", source);

            assertThat(problemsOf("`OneTest`"))
                    .containsExactly(
                            "CI does not run OneTest, because in core it has no enabled test without the tags [soak, sabotage].");
        }

        @Test
        void a_tag_that_cannot_be_read_is_not_taken_for_harmless() throws IOException {
            writeJava("OneTest", "@Tag(Tiers.SOAK) class OneTest " + RUNNING);

            assertThatThrownBy(() -> problemsOf("`OneTest`")).hasMessageContaining("Tiers.SOAK");
        }

        @Test
        void the_pom_must_select_the_class_and_need_no_containers() throws IOException {
            writeJava("OneTest", "class OneTest " + RUNNING);
            writeJava("OneIT", "class OneIT " + RUNNING);
            String both = "`OneTest`, `OneIT`";
            assertThat(problemsOf(both)).singleElement().asString().contains("OneIT", "Surefire");

            configureSurefire("<includes><include>**/*IT.java</include></includes>");
            assertThat(problemsOf(both)).singleElement().asString().contains("OneTest", "Surefire");

            configureSurefire("<excludes><exclude>**/One*</exclude></excludes>");
            assertThat(problemsOf(both)).hasSize(2);

            write(
                    "core/pom.xml",
                    "<project><dependencies><dependency><groupId>org.testcontainers</groupId></dependency></dependencies></project>");
            assertThat(problemsOf("`OneTest`")).singleElement().asString().contains("container engine");
        }

        @Test
        void a_python_file_needs_a_test_outside_the_soak() throws IOException {
            String endless =
                    "@pytest.mark.soak\n@pytest.mark.parametrize(\n    'n', [1]\n)\ndef test_endless(n): ...\n";
            write("clients/python/tests/test_both.py", endless + "def test_quick(): ...\n");
            write("clients/python/tests/test_each.py", endless);
            write("clients/python/tests/test_whole.py", "pytestmark = pytest.mark.soak\ndef test_quick(): ...\n");

            assertThat(problemsOf("`test_both.py`, `test_each.py`, `test_missing.py`, `test_whole.py`"))
                    .map(problem -> problem.replaceFirst(".* run (.*?),.*", "$1"))
                    .containsExactly("test_each.py", "test_missing.py", "test_whole.py");
        }

        @Test
        void a_test_behind_a_link_must_be_in_a_module_that_is_built() throws IOException {
            write(PromisesPage.PATH.replace("promises", "operations"), "`ForgottenTest` shows it.");
            write("forgotten/src/test/java/ForgottenTest.java", "class ForgottenTest " + RUNNING);

            assertThat(problemsOf("[these tests](operations.md#puts)"))
                    .containsExactly("CI does not run ForgottenTest, because no module has such a test.");
        }

        @Test
        void a_promise_without_a_test_and_a_page_without_promises_are_reported() throws IOException {
            assertThat(problemsOf("the client tests, `.ci/soak`"))
                    .singleElement()
                    .asString()
                    .contains("names no test", "Nothing is lost");

            write(PromisesPage.PATH, "# Promises");
            assertThat(PromisesPage.problems(root)).singleElement().asString().contains("no table");
        }

        private List<String> problemsOf(String shownBy) throws IOException {
            write(PromisesPage.PATH, "| promise | shown by |\n| --- | --- |\n| Nothing is lost. | " + shownBy + " |\n");
            return PromisesPage.problems(root);
        }

        private void configureSurefire(String settings) throws IOException {
            write(
                    "core/pom.xml",
                    "<project><build><plugins><plugin><artifactId>maven-surefire-plugin</artifactId><configuration>"
                            + settings + "</configuration></plugin></plugins></build></project>");
        }

        private void writeJava(String name, String source) throws IOException {
            write("core/src/test/java/shop/" + name + ".java", source.replace('\'', '"'));
        }

        private void write(String file, String text) throws IOException {
            Files.createDirectories(root.resolve(file).getParent());
            Files.writeString(root.resolve(file), text);
        }
    }
}
