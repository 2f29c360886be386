package io.throughline.spring;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** Caches the balances of a table in a real database. Each method runs a step after its SQL, with which a test makes things overlap. */
class Bank {

    static final String ACCOUNTS = "codes-bank";

    /** This cache is cleared as a whole, which would hide a wrong result in the other one. */
    static final String BRANCHES = "codes-branches";

    static final Runnable NOTHING = () -> {};

    /** While this is set, the thread's commits take effect, but their answers are lost. */
    static final ScopedValue<Boolean> LOSES_ANSWERS = ScopedValue.newInstance();

    record Account(long id, long balance) {}

    /** The cache's interceptor is the outer one, as with Boot's own configuration of transactions. */
    @EnableAutoConfiguration
    @EnableCaching(proxyTargetClass = true, order = 0)
    @EnableTransactionManagement(proxyTargetClass = true)
    @Import(Bank.class)
    static class Application {
        @Bean
        DataSource database(@Value("${bank.url}") String url, @Value("${bank.password}") String password) {
            HikariDataSource pool = new HikariDataSource() {
                @Override
                public Connection getConnection() throws SQLException {
                    return losingAnswers(super.getConnection());
                }
            };
            pool.setJdbcUrl(url);
            pool.setUsername("postgres");
            pool.setPassword(password);
            pool.setMinimumIdle(1);
            return pool;
        }

        @Bean
        PlatformTransactionManager transactions(DataSource database) {
            return new DataSourceTransactionManager(database);
        }
    }

    private static Connection losingAnswers(Connection connection) {
        return (Connection) Proxy.newProxyInstance(
                Bank.class.getClassLoader(), new Class<?>[] {Connection.class}, (_, method, arguments) -> {
                    try {
                        Object result = method.invoke(connection, arguments);
                        if (method.getName().equals("commit") && LOSES_ANSWERS.isBound()) {
                            throw new SQLException("The connection was lost.", "08006");
                        }
                        return result;
                    } catch (InvocationTargetException failed) {
                        throw Objects.requireNonNull(failed.getCause());
                    }
                });
    }

    private final JdbcTemplate sql;

    Bank(DataSource database) {
        this.sql = new JdbcTemplate(database);
    }

    /** An account without a row has the balance 0. */
    public Account stored(long id) {
        return new Account(
                id,
                Objects.requireNonNull(sql.queryForObject(
                        "SELECT coalesce((SELECT balance FROM account WHERE id = ?), 0)", Long.class, id)));
    }

    public Account write(long id, long balance) {
        sql.update(
                "INSERT INTO account VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET balance = excluded.balance",
                id,
                balance);
        return new Account(id, balance);
    }

    /** PostgreSQL then rolls the transaction back, and reports that as a commit. */
    public void swallowAnError() {
        try {
            sql.execute("SELECT 1 / 0");
        } catch (RuntimeException _) {
            return;
        }
        throw new AssertionError("The statement should have failed.");
    }

    private static Account after(Account account, Runnable step) {
        step.run();
        return account;
    }

    @Cacheable(cacheNames = ACCOUNTS, key = "#id")
    public Account find(long id, Runnable step) {
        return after(stored(id), step);
    }

    @Cacheable(cacheNames = ACCOUNTS, key = "#id", sync = true)
    public Account findOnce(long id, Runnable step) {
        return after(stored(id), step);
    }

    @Cacheable(cacheNames = ACCOUNTS, key = "#id")
    @Transactional
    public Account open(long id, long balance, Runnable step) {
        return after(write(id, balance), step);
    }

    @CacheEvict(cacheNames = ACCOUNTS, key = "#id")
    public Account change(long id, long balance, Runnable step) {
        return after(write(id, balance), step);
    }

    @CacheEvict(cacheNames = ACCOUNTS, key = "#id", beforeInvocation = true)
    public Account evictAndChange(long id, long balance, Runnable step) {
        step.run();
        return write(id, balance);
    }

    @CacheEvict(cacheNames = ACCOUNTS, key = "#id")
    @Transactional
    public Account changeInTransaction(long id, long balance, Runnable step) {
        return after(write(id, balance), step);
    }

    @CachePut(cacheNames = ACCOUNTS, key = "#id")
    public Account save(long id, long balance, Runnable step) {
        return after(write(id, balance), step);
    }

    @CacheEvict(cacheNames = ACCOUNTS, allEntries = true, condition = "#result > 0")
    public int importNothing() {
        return 0;
    }

    @CachePut(cacheNames = ACCOUNTS, key = "#id", unless = "#result == null")
    public @Nullable Account failToRefresh(long id) {
        return null;
    }

    @CachePut(cacheNames = ACCOUNTS, key = "#id")
    @Transactional(readOnly = true)
    public Account warmUp(long id) {
        return stored(id);
    }

    @Cacheable(cacheNames = BRANCHES, key = "#id")
    public Account findThrough(long id, Supplier<Account> other) {
        return other.get();
    }

    /** Spring evaluates the second key between the two evictions. */
    @Caching(
            evict = {
                @CacheEvict(cacheNames = BRANCHES, key = "#id"),
                @CacheEvict(cacheNames = ACCOUNTS, key = "#key.get()")
            })
    public Account changeBoth(long id, long balance, Supplier<Long> key) {
        return write(id, balance);
    }

    @Cacheable(cacheNames = BRANCHES, key = "#id")
    public Account findBranch(long id, Runnable step) {
        return after(stored(id), step);
    }

    @CachePut(cacheNames = BRANCHES, key = "#result.id")
    public Account saveBranch(long id, long balance, Runnable step) {
        return after(write(id, balance), step);
    }

    @CachePut(cacheNames = BRANCHES, key = "#result.id")
    @Transactional
    public Account saveBranchInTransaction(long id, long balance, Runnable step) {
        return after(write(id, balance), step);
    }

    @CacheEvict(cacheNames = BRANCHES, allEntries = true)
    public Account changeBranch(long id, long balance, Runnable step) {
        return after(write(id, balance), step);
    }
}
