package shop;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Optional;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;

@Service
public class Prices {

    public record Price(BigDecimal amount, LocalDate since, Optional<String> note) {}

    private int calls;

    @Cacheable("prices")
    public Price of(long id) {
        calls++;
        return new Price(new BigDecimal("9.90"), LocalDate.of(2024, 10, 27), Optional.of("new"));
    }

    public int calls() {
        return calls;
    }
}
