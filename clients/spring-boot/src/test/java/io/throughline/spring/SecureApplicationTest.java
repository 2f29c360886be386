package io.throughline.spring;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.admin.users.UserRight;
import io.throughline.client.ResilientGrid;
import io.throughline.mapstore.config.Right;
import io.throughline.spring.ApplicationTest.ClientApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;

/** One application is the member of a secure grid, and others are its clients. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class SecureApplicationTest {

    private static final String PASSWORD = UUID.randomUUID().toString();

    private final GridOfOne grid = new GridOfOne(true);
    private final Path withoutSecrets = grid.throughlineYaml().resolveSibling("application.yaml");

    SecureApplicationTest() throws IOException {
        grid.addUser("shop", PASSWORD, UserRight.on(Right.WRITE, "codes-*"), UserRight.on(Right.DELETE, "codes-*"));
        Files.writeString(
                withoutSecrets,
                Files.readString(grid.throughlineYaml()).replaceAll("password-file: [^}]*", "password-file: absent"));
    }

    @AfterAll
    void close() throws IOException {
        grid.close();
    }

    private ConfigurableApplicationContext client(String password, String timeout) {
        return grid.run(
                ClientApplication.class,
                "--throughline.file=" + withoutSecrets,
                "--throughline.cache.maps=codes-*",
                "--throughline.login.user=shop",
                "--throughline.login.password=" + password,
                "--throughline.login.timeout=" + timeout);
    }

    @Test
    void a_client_has_the_rights_of_its_user_and_the_member_has_all() throws ReflectiveOperationException {
        try (ConfigurableApplicationContext application = client(PASSWORD, "2m")) {
            Cache cache = Objects.requireNonNull(
                    application.getBean(CacheManager.class).getCache("codes-a"));
            cache.put("key", "value");
            cache.evict("other");
            assertThat(cache.get("key", String.class)).isEqualTo("value");
            assertThat(ApplicationTest.health(application)).isEqualTo("UP {members=1}");
            assertThatThrownBy(() -> application.getBean(ResilientGrid.class).map("words"))
                    .hasMessageStartingWith("[REFUSED ACCESS_DENIED]");
            assertThatThrownBy(cache::clear).hasMessageContainingAll("[REFUSED ACCESS_DENIED]", "TRUNCATE");

            grid.addUser("shop", PASSWORD, UserRight.on(Right.CLEAR, "codes-*"));
            await().ignoreExceptions().untilAsserted(cache::clear);
            assertThat(cache.get("key")).isNull();
        }
        assertThat(grid.member()
                        .getBean(ResilientGrid.class)
                        .map("words")
                        .putIfAbsent("key", "value")
                        .applied())
                .isTrue();
        assertThat(ApplicationTest.health(grid.member())).isEqualTo("UP {members=1}");
    }

    @Test
    void a_user_keeps_its_own_caches_and_reaches_no_others() throws SQLException {
        grid.execute(
                "INSERT INTO throughline.eviction_intent VALUES (gen_random_uuid(), 'words', 'words', 'k', now())");
        try (ConfigurableApplicationContext application = client(PASSWORD, "2m")) {
            Cache cache = Objects.requireNonNull(
                    application.getBean(CacheManager.class).getCache("codes-b"));
            cache.get("key", () -> "value");
            assertThat(cache.get("key", String.class)).isEqualTo("value");

            grid.execute(
                    "INSERT INTO throughline.eviction_intent VALUES (gen_random_uuid(), 'codes', 'codes-b', NULL, now())");
            await().until(() -> cache.get("key") == null);
        }

        grid.execute("SET ROLE shop; DELETE FROM throughline.own_eviction_intent");
        assertThat(grid.one("SELECT key FROM throughline.eviction_intent WHERE map = ?", "words"))
                .isEqualTo("k");
        for (String write : List.of(
                "own_eviction_intent VALUES (gen_random_uuid(), 'words', 'words', NULL, now())",
                "own_cleared_cache VALUES ('words', 'words', 'infinity')")) {
            assertThatThrownBy(() -> grid.execute("SET ROLE shop; INSERT INTO throughline." + write))
                    .hasMessageContaining("violates check option");
        }
    }

    @Test
    void a_wrong_password_ends_the_start() {
        assertThatThrownBy(() -> client("wrong", "0s")).hasMessageContaining("No member has let this application in");
    }

    @Test
    void a_login_that_is_incomplete_or_would_be_ignored_ends_the_start() {
        String user = "--throughline.login.user=shop";
        String password = "--throughline.login.password=any";
        Path absent = withoutSecrets.resolveSibling("absent");
        assertRefused("This grid needs a login");
        assertRefused("throughline.login.password is missing", user);
        assertRefused("throughline.login.authority is missing", user, password, "--throughline.file=" + absent);
        assertRefused("throughline.login.authority: ", user, password, "--throughline.login.authority=" + absent);
        assertRefused("throughline.login is for clients", user, password, "--throughline.mode=member");
    }

    private void assertRefused(String words, String... arguments) {
        assertThatThrownBy(() -> grid.run(ClientApplication.class, arguments)).hasMessageContaining(words);
    }
}
