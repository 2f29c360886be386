package io.throughline.torture.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The fenced code blocks of a page of the docs, by section. */
public final class Page {

    private static final Pattern BLOCK = Pattern.compile("^```(\\w+)\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);

    record Block(String language, String text) {}

    private final Map<String, List<Block>> blocks = new LinkedHashMap<>();
    private final Set<String> unread = new TreeSet<>();

    public Page(Path file) throws IOException {
        Pattern.compile("\n## ").splitAsStream(Files.readString(file)).forEach(section -> {
            List<Block> found = BLOCK.matcher(section)
                    .results()
                    .map(each -> new Block(each.group(1), each.group(2)))
                    .toList();
            if (!found.isEmpty()) {
                blocks.put(section.substring(0, section.indexOf('\n')), found);
            }
        });
        unread.addAll(blocks.keySet());
    }

    /** Returns the shell blocks of a section. */
    public List<String> blocksOf(String heading) {
        return blocksOf(heading, "sh");
    }

    List<String> blocksOf(String heading, String language) {
        return section(heading).stream()
                .filter(block -> block.language().equals(language))
                .map(Block::text)
                .toList();
    }

    List<Block> section(String heading) {
        assertThat(blocks).containsKey(heading);
        unread.remove(heading);
        return blocks.getOrDefault(heading, List.of());
    }

    /** The headings of the sections that have blocks, in the page's order. */
    List<String> headings() {
        return List.copyOf(blocks.keySet());
    }

    /** The headings of the sections with blocks that nobody has asked for. */
    public Set<String> unread() {
        return unread;
    }
}
