package io.throughline.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Follows the links of all Markdown files, and the paths by which messages, comments, configuration and alerts name a page. */
class ManualLinksTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path DOCS = ROOT.resolve("docs");
    private static final Path INDEX = DOCS.resolve("README.md");

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern LOCAL_LINK = Pattern.compile("]\\(([^):\\s]+)\\)");
    private static final Pattern PAGE_PATH = Pattern.compile("(docs/[\\w/-]+\\.(?:md|txt)(?:#[\\w-]+)?)");

    /** Folders that builds, grids and tools make. */
    private static final Pattern GENERATED =
            Pattern.compile("target|build|venv|__pycache__|.*\\.egg-info|\\.(?!ci$|mvn$).*");

    /** Migrations and the stored data of releases cannot change, so they keep the paths of their time. */
    private static final Pattern RELEASED = Pattern.compile("sql/\\w+/V\\d+__.*|.*/src/test/resources/releases/.*");

    /** Larger files are data, such as an export that somebody has left in the clone. */
    private static final long LARGEST_SOURCE_BYTES = 1 << 20;

    @Test
    void every_link_leads_to_a_file_and_a_heading() throws IOException {
        List<Path> pages = pagesIn(ROOT);
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            for (String link : find(LOCAL_LINK, prose(page))) {
                if (!leadsSomewhere(page, link)) {
                    broken.add(ROOT.relativize(page) + ": " + link);
                }
            }
        }

        assertThat(pages).contains(INDEX);
        assertThat(broken).as("links that lead nowhere").isEmpty();
    }

    @Test
    void every_page_that_a_message_a_setting_or_an_alert_names_exists() throws IOException {
        List<Path> files = filesIn(ROOT);
        List<String> broken = new ArrayList<>();
        for (Path file : files) {
            String name = ROOT.relativize(file).toString();
            if (RELEASED.matcher(name).matches()) {
                continue;
            }
            for (String path : find(PAGE_PATH, text(file))) {
                if (!leadsSomewhere(ROOT.resolve("README.md"), path)) {
                    broken.add(name + ": " + path);
                }
            }
        }

        assertThat(files).contains(ROOT.resolve("config/prometheus/alerts.yaml"));
        assertThat(broken).as("paths that lead nowhere").isEmpty();
    }

    @Test
    void the_index_lists_every_page() throws IOException {
        List<String> pages = pagesIn(DOCS).stream()
                .filter(page -> !page.equals(INDEX))
                .map(page -> DOCS.relativize(page).toString())
                .toList();

        assertThat(find(LOCAL_LINK, prose(INDEX))).as("the links of %s", INDEX).containsAll(pages);
    }

    private static boolean leadsSomewhere(Path from, String link) throws IOException {
        String[] pathAndAnchor = link.split("#", 2);
        Path target = pathAndAnchor[0].isEmpty() ? from : from.resolveSibling(pathAndAnchor[0]);
        return pathAndAnchor.length == 1
                ? Files.exists(target)
                : Files.isRegularFile(target) && anchors(target).contains(pathAndAnchor[1]);
    }

    /** GitHub makes a heading's anchor in this way. */
    private static List<String> anchors(Path page) throws IOException {
        return find(HEADING, prose(page)).stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(text(page)).replaceAll("");
    }

    /** Unlike {@link Files#readString}, this accepts binary files. */
    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8);
    }

    private static List<Path> pagesIn(Path folder) throws IOException {
        return filesIn(folder).stream()
                .filter(file -> file.toString().endsWith(".md"))
                .toList();
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                if (Files.isRegularFile(entry) && Files.size(entry) <= LARGEST_SOURCE_BYTES) {
                    files.add(entry);
                } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                        && !GENERATED.matcher(entry.getFileName().toString()).matches()) {
                    files.addAll(filesIn(entry));
                }
            }
        }
        return files;
    }
}
