package io.throughline.spring.cache;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;

/**
 * Decides whether a fraction is a {@code Double} or a {@code BigDecimal} where the declared type does not, as in a
 * {@code Map<String, Object>}. Jackson alone would always choose {@code Double}, and drop digits. Here a number is a {@code Double}
 * only if a {@code Double} prints the same text, so {@code 9.90} and {@code 12345678901234567.89} stay exact. Not thread-safe.
 */
final class DecimalParser extends JsonParserDelegate {

    DecimalParser(JsonParser parser) {
        super(parser);
    }

    @Override
    public NumberType getNumberType() throws IOException {
        return isDecimal() ? NumberType.BIG_DECIMAL : super.getNumberType();
    }

    @Override
    public NumberTypeFP getNumberTypeFP() throws IOException {
        return isDecimal() ? NumberTypeFP.BIG_DECIMAL : super.getNumberTypeFP();
    }

    @Override
    public Number getNumberValue() throws IOException {
        return isDecimal() ? getDecimalValue() : super.getNumberValue();
    }

    /** Jackson calls this when it buffers a value, for example while it looks for a type's name. */
    @Override
    public Object getNumberValueDeferred() throws IOException {
        return isDecimal() ? getDecimalValue() : super.getNumberValueDeferred();
    }

    private boolean isDecimal() throws IOException {
        return hasToken(JsonToken.VALUE_NUMBER_FLOAT)
                && !Double.toString(Double.parseDouble(getText())).equals(getText());
    }
}
