package io.throughline.cli.transfer.csv;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the parts of an array, a range or a composite value in PostgreSQL's text form (its manual, 8.15.6, 8.16.6 and 8.17.5). Each
 * part is written back in quotes, so PostgreSQL splits the result where this class has split the text. The methods throw an
 * {@link IllegalArgumentException} for a malformed text. An instance reads one text once.
 */
final class Literal {

    private static final Pattern BOUNDS = Pattern.compile("\\[[-+\\d:\\[\\]]++\\s*+=");
    private static final String SPACES = " \t\n\r\f\u000B";
    private static final String EMPTY = "empty";

    private final String text;
    private final String expected;
    private final StringBuilder result = new StringBuilder();
    private int position;

    private Literal(String text, String expected) {
        this.text = text;
        this.expected = expected;
    }

    /** Whether an array begins with its bounds, as in {@code [0:1]={1,2}}. */
    static boolean hasBounds(String array) {
        return BOUNDS.matcher(array).lookingAt();
    }

    /** PostgreSQL checks that the dimensions are regular. */
    static String array(String text, UnaryOperator<String> element) {
        Literal literal = new Literal(text, "an array such as {1,2}");
        literal.readArray(element);
        return literal.finish();
    }

    static String range(String text, UnaryOperator<String> bound) {
        Literal literal = new Literal(text, "a range such as [1,2)");
        literal.readRange(bound);
        return literal.finish();
    }

    static String multirange(String text, UnaryOperator<String> bound) {
        Literal literal = new Literal(text, "a multirange such as {[1,2),[3,4)}");
        literal.require("{");
        if (!literal.copy("}")) {
            do {
                literal.readRange(bound);
            } while (literal.copy(","));
            literal.require("}");
        }
        return literal.finish();
    }

    static String composite(String text, List<UnaryOperator<String>> fields) {
        Literal literal = new Literal(text, fields.size() + " fields in parentheses, with commas between them");
        literal.require("(");
        for (int index = 0; index < fields.size(); index++) {
            literal.readField(",)", fields.get(index));
            literal.require(index < fields.size() - 1 ? "," : ")");
        }
        return literal.finish();
    }

    private void readArray(UnaryOperator<String> element) {
        Matcher bounds = BOUNDS.matcher(text);
        if (bounds.lookingAt()) {
            result.append(bounds.group());
            position = bounds.end();
        }
        require("{");
        int depth = 1;
        while (depth > 0) {
            if (copy("{")) {
                depth++;
            } else if (copy("}")) {
                depth--;
            } else if (!copy(",")) {
                readElement(element);
            }
        }
    }

    private void readElement(UnaryOperator<String> element) {
        int start = position;
        boolean quoted = skip("\"");
        StringBuilder content = new StringBuilder();
        while (quoted ? !skip("\"") : !isAt(",{}\"")) {
            content.append(nextUnescaped());
        }
        skipSpaces();
        if (!isAt(",}")) {
            throw malformed();
        }
        boolean isNull = text.substring(start, position).strip().equalsIgnoreCase("null");
        result.append(isNull ? "null" : quoted(element.apply(content.toString())));
    }

    private void readRange(UnaryOperator<String> bound) {
        skipSpaces();
        if (text.regionMatches(true, position, EMPTY, 0, EMPTY.length())) {
            result.append(EMPTY);
            position += EMPTY.length();
            return;
        }
        require("[(");
        readField(",)]", bound);
        require(",");
        readField(",)]", bound);
        require(")]");
    }

    /** A field without any character is NULL, or a missing bound. */
    private void readField(String ends, UnaryOperator<String> field) {
        if (isAt(ends)) {
            return;
        }
        StringBuilder content = new StringBuilder();
        boolean inQuotes = false;
        while (inQuotes || !isAt(ends)) {
            if (!skip("\"")) {
                content.append(nextUnescaped());
            } else if (inQuotes && skip("\"")) {
                content.append('"');
            } else {
                inQuotes = !inQuotes;
            }
        }
        result.append(quoted(field.apply(content.toString())));
    }

    private static String quoted(String part) {
        return '"' + part.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private char nextUnescaped() {
        skip("\\");
        if (position == text.length()) {
            throw malformed();
        }
        return text.charAt(position++);
    }

    private boolean isAt(String characters) {
        return position < text.length() && characters.indexOf(text.charAt(position)) >= 0;
    }

    private boolean skip(String characters) {
        boolean found = isAt(characters);
        if (found) {
            position++;
        }
        return found;
    }

    private void skipSpaces() {
        while (isAt(SPACES)) {
            position++;
        }
    }

    /** Copies the next character after any spaces, if it is one of these. */
    private boolean copy(String characters) {
        skipSpaces();
        boolean found = isAt(characters);
        if (found) {
            result.append(text.charAt(position++));
        }
        return found;
    }

    private void require(String characters) {
        if (!copy(characters)) {
            throw malformed();
        }
    }

    private String finish() {
        skipSpaces();
        if (position < text.length()) {
            throw malformed();
        }
        return result.toString();
    }

    private IllegalArgumentException malformed() {
        return new IllegalArgumentException(
                "expected " + expected + ". Put double quotes around each part that has a comma or a bracket");
    }
}
