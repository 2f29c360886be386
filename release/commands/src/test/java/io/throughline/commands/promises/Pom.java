package io.throughline.commands.promises;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** What a module's pom.xml says about the tests that run. */
record Pom(Path folder, Document xml) {

    private static final String SUREFIRE = "/project/build/plugins/plugin[artifactId='maven-surefire-plugin']";
    private static final String EXECUTION = SUREFIRE + "/executions/execution";

    static Pom in(Path folder) {
        try {
            return new Pom(
                    folder,
                    DocumentBuilderFactory.newInstance()
                            .newDocumentBuilder()
                            .parse(folder.resolve("pom.xml").toFile()));
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new IllegalStateException("The pom.xml in " + folder + " cannot be read.", e);
        }
    }

    /** Returns this module and all that are built with it. */
    Stream<Pom> withModules() {
        return Stream.concat(
                Stream.of(this),
                texts("/project/modules/module").stream()
                        .flatMap(name -> in(folder.resolve(name)).withModules()));
    }

    /** The profile {@code all} selects the tests that CI runs. */
    List<String> tagsThatCiLeavesOut() {
        List<String> lists = texts("/project/profiles/profile[id='all']/properties/tests.without");
        if (lists.size() != 1) {
            throw new IllegalStateException("The profile 'all' in pom.xml must set the property tests.without.");
        }
        return List.of(lists.get(0).split("\\s*,\\s*"));
    }

    boolean needsContainerEngine() {
        return !texts("/project/dependencies/dependency[groupId='org.testcontainers']")
                .isEmpty();
    }

    /** Tells whether Surefire takes this source file for a test. Unless the pom says so, it takes no class named {@code …IT}. */
    boolean selects(Path source) {
        List<String> includes = new ArrayList<>(texts(SUREFIRE + "//includes/include"));
        if (texts(SUREFIRE + "/configuration/includes").isEmpty()
                && texts(EXECUTION + "[id='default-test' and phase='none']").isEmpty()) {
            includes.add("**/*Test.java");
        }
        return matches(includes, source) && !matches(texts(SUREFIRE + "//excludes/exclude"), source);
    }

    Path testSources() {
        return folder.resolve("src/test/java");
    }

    /** In Maven's patterns, two stars and a slash may also stand for no folder. */
    private boolean matches(List<String> patterns, Path source) {
        return patterns.stream()
                .map(pattern -> FileSystems.getDefault().getPathMatcher("glob:" + pattern.replace("**/", "{**/,}")))
                .anyMatch(matcher -> matcher.matches(testSources().relativize(source)));
    }

    private List<String> texts(String path) {
        try {
            NodeList nodes =
                    (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, xml, XPathConstants.NODESET);
            return IntStream.range(0, nodes.getLength())
                    .mapToObj(index -> nodes.item(index).getTextContent().strip())
                    .toList();
        } catch (XPathExpressionException e) {
            throw new IllegalArgumentException(path, e);
        }
    }
}
