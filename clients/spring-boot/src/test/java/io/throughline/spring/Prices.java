package io.throughline.spring;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;

/** What an application caches. */
class Prices {

    record Price(BigDecimal amount, String currency, LocalDate since) {}

    enum Country {
        DE,
        FR
    }

    static final Price EURO = new Price(new BigDecimal("9.90"), "EUR", LocalDate.of(2026, 1, 31));

    private final AtomicInteger calls = new AtomicInteger();

    /** Since this was last asked. */
    public int calls() {
        return calls.getAndSet(0);
    }

    @Cacheable("words")
    public @Nullable String word(String id) {
        calls.incrementAndGet();
        return id.startsWith("absent") ? null : "a " + id;
    }

    @Cacheable("words")
    public String joined(String left, String right) {
        calls.incrementAndGet();
        return left + " and " + right;
    }

    @Cacheable("words")
    public String withoutText(Price price) {
        return "";
    }

    @Cacheable("prices")
    public @Nullable Price price(Country country, long id) {
        calls.incrementAndGet();
        return id < 0 ? null : EURO;
    }

    @Cacheable("prices")
    public List<Price> history(int id) {
        calls.incrementAndGet();
        return List.of(EURO, EURO);
    }

    @Cacheable("prices")
    public Optional<Price> maybe(String id) {
        calls.incrementAndGet();
        return Optional.of(EURO);
    }

    @Cacheable("prices")
    public CompletableFuture<Price> later(String id) {
        calls.incrementAndGet();
        return CompletableFuture.completedFuture(EURO);
    }

    @Cacheable(cacheNames = "prices", sync = true)
    public Price once(String id) {
        calls.incrementAndGet();
        return EURO;
    }

    /** Each through the cache, as one bean's methods call another's. */
    @Cacheable(cacheNames = "prices", key = "#ids[0]", sync = true)
    public Price chained(Prices cached, String... ids) {
        calls.incrementAndGet();
        return ids.length == 1 ? EURO : cached.chained(cached, Arrays.copyOfRange(ids, 1, ids.length));
    }

    @Cacheable("price")
    public String misspelt(String id) {
        return "";
    }

    @CacheEvict("words")
    public void forget(String id) {}

    @CacheEvict(cacheNames = "words", allEntries = true)
    public void forgetAll() {}
}
