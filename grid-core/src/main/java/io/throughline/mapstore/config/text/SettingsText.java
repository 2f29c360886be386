package io.throughline.mapstore.config.text;

import io.throughline.mapstore.GridConfigException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** A settings file's bytes as text, and its messages as text that can be seen. */
public final class SettingsText {

    private SettingsText() {}

    /**
     * UTF-8, or UTF-16 where the file begins with its mark, as editors on Windows save "Unicode".
     *
     * @throws MalformedYamlException with the line that is neither
     */
    public static String of(byte[] bytes) {
        UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(bytes));
        StringWriter text = new StringWriter();
        try {
            reader.transferTo(text);
        } catch (IOException e) {
            Charset charset = Charset.forName(reader.getEncoding());
            String before = new String(bytes, charset).split("\uFFFD", 2)[0];
            throw new MalformedYamlException(
                    "line " + lines(before).size() + ": isn't " + charset
                            + " text; save the file as UTF-8, or convert it, by iconv -f WINDOWS-1252 -t UTF-8 for example",
                    e);
        }
        if (text.toString().contains("\0")) {
            throw new MalformedYamlException(
                    "has zero bytes, as UTF-16 without a byte order mark does; save the file as UTF-8", null);
        }
        return text.toString();
    }

    /**
     * Returns a file's text for editing, with {@code \n} at the end of its lines.
     *
     * @throws GridConfigException if {@link #of} refuses it
     */
    public static String read(Path file) throws IOException {
        try {
            return String.join("\n", lines(of(Files.readAllBytes(file))));
        } catch (MalformedYamlException e) {
            throw new GridConfigException(file + " can't be used: " + e.getMessage(), e);
        }
    }

    private static List<String> lines(String text) {
        return List.of(text.split("\r\n|\r|\n", -1));
    }

    /** What to add where YAML isn't valid: such a space is a letter to it, and shows its effect lines below. */
    public static String firstFalseSpace(String yaml) {
        List<String> lines = lines(yaml);
        for (int line = 0; line < lines.size(); line++) {
            String read = lines.get(line).replaceFirst("(^| )#.*", "");
            if (!shown(read).equals(read)) {
                return "; line " + (line + 1) + " has a character that only looks like a space: " + shown(read.strip());
            }
        }
        return "";
    }

    /** With the characters named that look like a space or like nothing, such as the no-break spaces of web pages. */
    public static String shown(String message) {
        StringBuilder shown = new StringBuilder();
        message.codePoints().forEach(character -> {
            boolean hidden = (character != ' ' && Character.isSpaceChar(character))
                    || Character.getType(character) == Character.FORMAT;
            shown.append(hidden ? String.format("<U+%04X>", character) : Character.toString(character));
        });
        return shown.toString();
    }
}
