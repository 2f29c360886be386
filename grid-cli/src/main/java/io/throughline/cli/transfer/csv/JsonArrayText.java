package io.throughline.cli.transfer.csv;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.throughline.cli.shards.SqlType;
import io.throughline.cli.shards.SqlType.ArrayOf;
import io.throughline.cli.shards.SqlType.Composite;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.JsonText;
import io.throughline.cli.transfer.csv.Spellings.DecimalMark;
import java.io.IOException;
import java.util.StringJoiner;

/** Does the work of {@link SqlText} for a cell that spells an array as JSON, in which a composite value may be an object. */
record JsonArrayText(SqlText values) {

    private static final JsonFactory JSON = new JsonFactory();

    /** @param json is valid */
    String rewrite(ArrayOf type, String json) {
        values.refuseUnclearCommas(type, json);
        try (JsonParser parser = JSON.createParser(json)) {
            parser.nextToken();
            return value(type, parser, json);
        } catch (IOException e) {
            throw new IllegalArgumentException(Excerpt.of(String.valueOf(e.getMessage())), e);
        }
    }

    private String value(SqlType type, JsonParser parser, String json) throws IOException {
        JsonToken token = parser.currentToken();
        if (!type.isLocalized() || token == JsonToken.VALUE_NULL) {
            return JsonText.raw(json, parser);
        }
        if (token == JsonToken.START_ARRAY && type instanceof ArrayOf array) {
            StringJoiner elements = new StringJoiner(",", "[", "]");
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(value(parser.isExpectedStartArrayToken() ? array : array.element(), parser, json));
            }
            return elements.toString();
        }
        if (token == JsonToken.START_OBJECT && type instanceof Composite composite) {
            return object(composite, parser, json);
        }
        if (token.isStructStart()) {
            throw new IllegalArgumentException(
                    "it has a JSON array or object where the type needs a string or a number");
        }
        String text = parser.getText();
        return JsonText.quoted(token.isNumeric() ? number(type, text) : values.rewrite(type, text));
    }

    /** PostgreSQL would drop an unknown field without an error. */
    private String object(Composite type, JsonParser parser, String json) throws IOException {
        StringJoiner fields = new StringJoiner(",", "{", "}");
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            SqlType field = type.fields().get(name);
            if (field == null) {
                throw new IllegalArgumentException("its type has no field '" + Excerpt.of(name) + "', only "
                        + String.join(", ", type.fields().keySet()));
            }
            parser.nextToken();
            fields.add(JsonText.quoted(name) + ":" + value(field, parser, json));
        }
        return fields.toString();
    }

    /** JSON has a decimal point in every country, but somebody who types 1.200 may not know that. */
    private String number(SqlType type, String text) {
        DecimalMark mark = values.numbers().mark();
        if (mark == DecimalMark.COMMA && text.matches("-?[1-9]\\d{0,2}\\.\\d{3}")) {
            throw new IllegalArgumentException(text + " is a fraction in JSON, and a whole number in the rest of the"
                    + " file. Write it in double quotes, with a decimal comma if it is a fraction");
        }
        NumberText withPoint = new NumberText(mark == null ? null : DecimalMark.POINT, true);
        return new SqlText(withPoint, values.times()).rewrite(type, text);
    }
}
