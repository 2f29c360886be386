package io.throughline.mapstore.config.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A settings file's bytes as text, and its messages as text that can be seen. */
public final class SettingsText {

    private static final char MARK = '\uFEFF';

    private SettingsText() {}

    /**
     * UTF-8, or UTF-16 where the file begins with its mark, as editors on Windows save "Unicode".
     *
     * @throws MalformedYamlException with the line that is neither
     */
    public static String of(byte[] bytes) {
        CharBuffer text = CharBuffer.allocate(bytes.length);
        ByteBuffer encoded = ByteBuffer.wrap(bytes);
        Charset charset = charset(bytes);
        CoderResult result = charset.newDecoder().decode(encoded, text, true);
        String decoded = text.flip().toString();
        if (result.isError()) {
            throw new MalformedYamlException(
                    "line " + lines(decoded).size() + ": isn't " + charset
                            + " text; save the file as UTF-8, or convert it, by iconv -f WINDOWS-1252 -t UTF-8 for example",
                    null);
        }
        return !decoded.isEmpty() && decoded.charAt(0) == MARK ? decoded.substring(1) : decoded;
    }

    private static Charset charset(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : ((bytes[0] & 0xFF) << 8) | (bytes[1] & 0xFF);
        return switch (mark) {
            case 0xFEFF -> StandardCharsets.UTF_16BE;
            case 0xFFFE -> StandardCharsets.UTF_16LE;
            default -> StandardCharsets.UTF_8;
        };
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
