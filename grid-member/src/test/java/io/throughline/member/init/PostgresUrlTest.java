package io.throughline.member.init;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.Tls;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresUrlTest {

    private static final List<String> PIECES = List.of(
            "@",
            ":",
            "/",
            "?",
            "&",
            "=",
            ",",
            "[",
            "]",
            "%",
            "%4",
            "%40",
            "%00",
            "%ff",
            "+",
            " ",
            "#",
            "\n",
            "ä",
            "😀",
            "::1",
            "db",
            "5432",
            "99999",
            "host=",
            "port=",
            "sslmode=",
            "sslrootcert=",
            "require");

    @Test
    void every_part_is_read() {
        assertThat(PostgresUrl.parse("postgres://a%40b:p%2F+:%C3%A4?#@one,[::1]:6432,10.0.0.3:1/my%20shop"
                        + "?sslmode=verify-full&sslrootcert=%2Fca.pem&target_session_attrs=read-write"))
                .isEqualTo(new PostgresUrl(
                        List.of(
                                new HostAndPort("one", 5432),
                                new HostAndPort("::1", 6432),
                                new HostAndPort("10.0.0.3", 1)),
                        "a@b",
                        new Secret("p/+:ä?#"),
                        "my shop",
                        Tls.VERIFY_FULL,
                        Path.of("/ca.pem"),
                        null,
                        null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgresql://db                                          | postgresql://db:5432
            postgresql://me:@db:/?                                   | postgresql://me@db:5432
            postgresql://me:secret@[fe80::1%25eth0]/shop             | postgresql://me@[fe80::1%eth0]:5432/shop
            postgresql:///shop?host=a,b&port=7&user=me&              | postgresql://me@a:7,b:7/shop
            postgresql://me@a:1/shop?dbname=other&host=::1&user=you  | postgresql://you@[::1]:1/other
            """)
    void defaults_and_parameters_are_those_of_libpq(String url, String means) {
        assertThat(PostgresUrl.parse(url)).hasToString(means);
    }

    @ParameterizedTest
    @CsvSource({
        "ssl=true, REQUIRE",
        "sslmode=allow, PREFER",
        "sslmode=require&sslrootcert=ca.pem, VERIFY_CA",
        "sslrootcert=ca.pem, VERIFY_CA"
    })
    void tls_is_at_least_as_strict_as_with_libpq(String parameters, Tls tls) {
        assertThat(PostgresUrl.parse("postgresql://db?" + parameters).tls()).isEqualTo(tls);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jdbc:mysql://db/shop?password=secret                 | must begin with postgresql://
            postgresql://me:secret@db?options=x                  | the parameter options
            postgresql://db?channel_binding=secret               | none of disable, prefer and require
            postgresql://db?channel_binding=require&sslmode=disable | needs TLS
            postgresql://db?connect_timeout=0                    | 1 to 60 seconds
            jdbc:postgresql://db/?connectTimeout=61              | 1 to 60 seconds
            jdbc:postgresql://db/?password=x&secret              | not name=value
            jdbc:postgresql://me:1?secret=x@db                   | needs a /
            jdbc:postgresql://db/?sslfactory=my.Own              | sslfactory is not supported
            jdbc:postgresql://db/?targetServerType=secondary     | needs the primary
            postgresql://me:x@secret@db                          | write @ as %40
            postgresql://me:12/secret@db                         | / as %2F
            postgresql://me:secret%@db                           | password has a %
            postgresql://me:secret%ff@db                         | not percent-encoded UTF-8
            postgresql://me:secret                               | host number 1
            postgresql://a,fe80::1                               | host number 2
            postgresql://db?password=x&secret                    | not name=value
            postgresql:///shop                                   | names no host
            postgresql://%2Fvar%2Frun/shop                       | Unix socket
            postgresql://a,b,c?port=1,2                          | 2 ports for 3 hosts
            postgresql://db?sslmode=yes                          | sslmode is none of
            postgresql://db?sslrootcert=system&sslmode=require   | needs sslmode=verify-full
            postgresql://db?target_session_attrs=standby         | needs the primary
            """)
    void what_is_wrong_is_named_and_the_password_is_not(String url, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PostgresUrl.parse(url))
                .withMessageContaining(message)
                .satisfies(e -> assertThat(e).hasMessageNotContaining("secret"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            my+shop?user=me@db&password=a+b%2B==                         | my%20shop?user=me%40db&password=a%20b+%3D%3D
            ?channelBinding=require&connectTimeout=9                     | ?channel_binding=require&connect_timeout=9
            ?ssl=true&targetServerType=primary                           | ?sslmode=verify-full
            ?sslmode=REQUIRE&&ssl                                        | ?sslmode=require
            ?ssl&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory     | ?sslrootcert=system
            ?ssl=true&sslfactory=org.postgresql.ssl.NonValidatingFactory | ?sslmode=require
            shop                                                         | shop
            """)
    void a_jdbc_url_means_what_it_means_to_pgjdbc(String jdbc, String libpq) {
        assertThat(PostgresUrl.parse("jdbc:postgresql://db/" + jdbc))
                .isEqualTo(PostgresUrl.parse("postgresql://db/" + libpq));
    }

    @ParameterizedTest
    @CsvSource({
        "sslrootcert=system, sslmode=verify-full&sslrootcert=ca.pem, root-certificate system",
        "channel_binding=require, channel_binding=prefer, channel-binding require",
        "sslmode=require&connect_timeout=10, connect_timeout=2, connect-timeout 10s"
    })
    void a_parameter_reaches_the_file_and_a_later_url_cannot_contradict_it(
            String first, String later, String stored, @TempDir Path folder) throws IOException {
        List<PostgresUrl> urls = List.of(PostgresUrl.parse("postgresql://db?" + first));
        new GridSetup(folder, urls).writeConfig(null, null, 1);
        KeptFiles kept = new KeptFiles(new ConfigFolder(folder));

        kept.refuseOtherServers(urls, null);
        assertThatThrownBy(() -> kept.refuseOtherServers(List.of(PostgresUrl.parse("postgresql://db?" + later)), null))
                .hasMessageContaining(stored);
    }

    @Test
    void any_encoded_password_comes_back() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            String password = "x" + noise(random);
            String encoded = URLEncoder.encode(password, StandardCharsets.UTF_8).replace("+", "%20");

            assertThat(PostgresUrl.parse("postgresql://me:" + encoded + "@db").password())
                    .isEqualTo(new Secret(password));
        }
    }

    @Test
    void a_password_that_is_not_encoded_is_never_shown_whatever_stands_around_it() {
        Random random = new Random(2);
        int accepted = 0;
        for (int round = 0; round < 30_000; round++) {
            String url = "postgresql://me:" + noise(random) + "secret" + noise(random) + "@db" + noise(random);
            String shown;
            try {
                shown = PostgresUrl.parse(url).toString();
                accepted++;
            } catch (IllegalArgumentException e) {
                shown = e.getMessage();
            }
            assertThat(shown).as(url).doesNotContain("secret");
        }
        assertThat(accepted).isBetween(1_000, 29_000);
    }

    private static String noise(Random random) {
        return Stream.generate(() -> PIECES.get(random.nextInt(PIECES.size())))
                .limit(random.nextInt(5))
                .collect(joining());
    }
}
