package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.admin.GridUsers;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.member.config.HazelcastYaml;
import io.throughline.member.pages.GridLogin;
import io.throughline.member.pages.MemberPages;
import io.throughline.tls.GridTls;
import io.throughline.tls.issuing.Authority;
import io.throughline.tls.pem.PemFile;
import io.throughline.tls.pem.TlsFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The health port, the console, the metrics and doctor, on one secure member with its own server. */
@Tag("slow")
class SecureMemberTest {

    private static final List<String> PROTECTED = List.of(
            "/",
            "/metrics",
            "/memory-only",
            "/console/",
            "/console/grid.json",
            "/console/structures.json",
            "/console/where.json?map=kv&key=a",
            "/of-a-later-release",
            "/health/live/../../metrics",
            "/%6detrics");

    @TempDir
    static Path folder;

    private static HandMadeServer server;
    private static Authority authority;
    private static MemberProcess member;
    private static Socket silent;
    private static List<Answer> whileStarting;

    private record Answer(int status, String body, Map<String, List<String>> headers) {}

    @BeforeAll
    static void start() throws Exception {
        server = HandMadeServer.start();
        server.execute("postgres", "CREATE DATABASE throughline");
        addRole("throughline", "pg_read_all_stats");
        Path settings = writeSettings("require");
        Credentials postgres = new Credentials("postgres", new Secret(server.password()));
        new GridUsers(new GridConfigReader().read(settings), shard -> new Administrator(postgres, null)).setUp(null);
        addRole("throughline_admin", "throughline_users, throughline_admins");
        addRole("shop", "throughline_users");
        for (String monitor : List.of("monitor", "support", "forgetful")) {
            addRole(monitor, "throughline_users, throughline_monitors");
        }
        authority = Authority.create();
        authority.writeCertificate(folder.resolve("tls/ca.pem"));
        issue(Duration.ofDays(365));
        int port = PortClaims.untilExit(1).get(0);
        Files.writeString(folder.resolve("hazelcast.yaml"), HazelcastYaml.forMembers(List.of("127.0.0.1:" + port)));

        server.stop(); // This holds the member in its start.
        member = MemberProcess.builder(folder)
                .name("member-1")
                .home(folder.resolve("member-1"))
                .port(port)
                .heap("256m")
                .jvmOption("-XX:TieredStopAtLevel=1")
                .start();
        await().until(() -> member.state().isPresent());
        silent = beginHandshake();
        whileStarting =
                List.of(plain("/health/live"), plain("/health/ready"), plain("/metrics"), as("monitor", "/metrics"));
        server.startAgain();
        member.awaitReady(PATIENCE);
        server.execute(
                "throughline",
                "GRANT USAGE ON SCHEMA kv TO support",
                "GRANT SELECT ON kv.entries TO support",
                "INSERT INTO kv.entries (key, partition, value, written_at) VALUES ('a', 0, 'hidden value', now())");
        await().until(() -> as("support", "/console/where.json?map=kv&key=a").status() == 200);
    }

    @AfterAll
    static void stop() throws IOException {
        try {
            member.kill();
            silent.close();
        } finally {
            server.close();
        }
    }

    @Test
    void a_member_that_starts_answers_only_the_probes() {
        assertThat(whileStarting).extracting(Answer::status).containsExactly(200, 503, 503, 503);
        assertThat(whileStarting.get(1).body()).isEqualTo("{\"ready\":false}\n");
    }

    @Test
    void probes_get_only_the_status_and_a_monitor_gets_the_details() throws IOException {
        assertThat(plain("/health/live").headers()).containsKey("Date");
        assertThat(plain("/health/live").body()).isEqualTo("{\"live\":true}\n");
        assertThat(plain("/health/ready").body()).matches("\\{\"ready\":\\w+}\n");
        assertThat(ask("https", "/health/ready").body()).matches("\\{\"ready\":\\w+}\n");
        assertThat(as("monitor", "/health/ready").body()).contains("shard-1", "\"mode\":\"require\"");
        assertThat(as("shop", "/health/ready").status()).isEqualTo(403);
    }

    @Test
    void every_other_path_needs_https_a_login_and_the_right_to_monitor() throws IOException {
        for (String path : PROTECTED) {
            for (Answer answer :
                    List.of(plain(path), ask("http", path, "Authorization", basic("monitor", passwordOf("monitor"))))) {
                assertThat(answer.status()).as(path).isEqualTo(403);
                assertThat(answer.headers()).doesNotContainKeys("WWW-Authenticate", "Location");
            }
            assertThat(ask("https", path).headers()).as(path).containsKey("WWW-Authenticate");
            assertThat(as("shop", path).body())
                    .startsWith("[REFUSED ACCESS_DENIED]")
                    .contains("throughline_monitors");
        }
        for (String wrong : List.of(
                basic("monitor", "wrong"), basic("throughline", passwordOf("throughline")), "Basic !", "Bearer a")) {
            assertThat(ask("https", "/metrics", "Authorization", wrong).status())
                    .isEqualTo(401);
        }
        assertThat(as("monitor", "/memory-only").status()).isEqualTo(200);
        assertThat(member.log())
                .content()
                .contains("'monitor' from 127.0.0.1 has failed")
                .doesNotContain(passwordOf("monitor"));
    }

    @Test
    void finding_a_key_also_needs_the_right_to_read_its_map() throws IOException {
        assertThat(as("support", "/console/where.json?map=kv&key=a").body()).contains("hidden value");
        assertThat(as("monitor", "/console/where.json?map=kv&key=a").body()).contains("may not read map 'kv'");
        assertThat(as("support", "/console/where.json?map=kv&map=other&key=a").status())
                .isEqualTo(403);
    }

    @Test
    void the_port_follows_the_mode() throws IOException {
        try {
            writeSettings("prefer");
            await().until(() -> plain("/metrics").status() == 200);
            assertThat(plain("/health/ready").body()).contains("shard-1");
            assertThat(Scrape.of(member.healthUrl()).sum("throughline_security_mode", "prefer"))
                    .isEqualTo(1);
            assertThat(as("shop", "/metrics").status()).isEqualTo(403);
        } finally {
            writeSettings("require");
            await().until(() -> plain("/metrics").status() == 403);
        }
    }

    @Test
    void unfinished_handshakes_and_wrong_logins_do_not_keep_a_probe_waiting() throws IOException {
        await().until(() -> Stream.generate(SecureMemberTest::guess).limit(20).toList().stream()
                .map(CompletableFuture::join)
                .toList()
                .contains(429));
        assertThat(silent.getInputStream().read())
                .as("the end of a handshake that is overdue")
                .isEqualTo(-1);
        List<Socket> unfinished = new ArrayList<>();
        try {
            while (unfinished.size() < 200) {
                unfinished.add(beginHandshake());
            }
            assertThat(plain("/health/live").status()).isEqualTo(200);
            // Had the probe waited for a deadline, the member would have closed this connection too.
            Socket waiting = unfinished.get(100);
            waiting.setSoTimeout(500);
            assertThatThrownBy(() -> waiting.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        } finally {
            for (Socket socket : unfinished) {
                socket.close();
            }
        }
    }

    @Test
    @Tag("gate")
    void a_scrape_has_the_metrics_of_security_and_goes_on_without_postgres() throws IOException {
        Scrape scrape = scrape();
        assertThat(scrape.lines().stream()
                        .filter(line -> line.startsWith("throughline_"))
                        .map(line -> line.replaceAll("=\".*?\"|(?<=}) .*", "")))
                .isSubsetOf(Files.readAllLines(Path.of("../docs/public/metrics.txt")))
                .containsAll(Files.readAllLines(Path.of("../docs/public/metrics.txt")).stream()
                        .filter(MetricsTest.OF_SECURE_MEMBERS)
                        .toList());
        assertThat(MetricsTest.askedFor().filter(MetricsTest.OF_SECURE_MEMBERS))
                .isNotEmpty()
                .allMatch(scrape::has);
        assertThat(scrape.has("throughline_refusals_total", "ACCESS_DENIED")).isTrue();
        server.stop();
        try {
            await().until(() -> scrape().sum("throughline_grants_age_seconds") > 3);
            assertThat(ask("https", "/metrics", "Authorization", basic("monitor", "another"))
                            .status())
                    .isEqualTo(503);
        } finally {
            server.startAgain();
            await().until(() -> scrape().sum("throughline_grants_age_seconds") < 2);
            member.awaitReady(PATIENCE);
        }
    }

    @Test
    void doctor_logs_in_and_warns_of_a_renewed_certificate_that_ends_soon() throws Exception {
        await().untilAsserted(() -> assertThat(doctor())
                .contains(
                        "shows a member's certificate",
                        "patches: it has all",
                        "memory: its heap",
                        "chain in use is valid")
                .doesNotContain("breaks a promise")
                .doesNotContainPattern("warning +(?!archive)\\w"));
        try {
            issue(Duration.ofDays(10));
            HttpsURLConnection renewed = (HttpsURLConnection) open("https", "/health/live");
            renewed.connect();
            assertThat(renewed.getServerCertificates()[0]).isEqualTo(certificate());
            renewed.disconnect();
            await().until(() -> scrape().sum("throughline_certificates_remaining_seconds")
                    < Duration.ofDays(11).toSeconds());
            assertThat(doctor(
                            "--user",
                            "monitor",
                            "--password-file",
                            passwordFile("monitor").toString()))
                    .contains("member.pem expires at", "chain in use expires at", "There are 3 warnings.");
        } finally {
            issue(Duration.ofDays(365));
        }
    }

    @Test
    void doctor_names_an_open_key_a_missing_right_and_a_missing_password() throws IOException {
        Path key = folder.resolve("tls/member.key");
        Path away = Files.move(passwordFile("throughline_admin"), folder.resolve("away"));
        try {
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
            assertThat(doctor())
                    .containsPattern("breaks a promise +certificates: .*chmod 600")
                    .containsPattern("login: they were not asked.*throughline_admin.password");
            assertThat(doctor(
                            "--user",
                            "shop",
                            "--password-file",
                            passwordFile("shop").toString()))
                    .containsPattern("breaks a promise +login: .*throughline_monitors");
        } finally {
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
            Files.move(away, passwordFile("throughline_admin"));
        }
    }

    @Test
    void a_caller_sends_its_password_only_to_a_member_of_its_grid() {
        GridLogin other = GridLogin.with(
                folder.resolve("tls/ca.pem"),
                "another-grid",
                new Credentials("monitor", new Secret(passwordOf("monitor"))));
        assertThatThrownBy(() -> other.pages(member.healthUrl()).read(MemberPages.METRICS))
                .hasMessageContaining("lacks the DNS name another-grid");
    }

    @Test
    void a_browser_logs_in_and_sees_that_the_grid_is_secure(@TempDir Path profile) throws Exception {
        String place = member.healthUrl().getAuthority();
        String key = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("SHA-256")
                        .digest(certificate().getPublicKey().getEncoded()));
        try (Browser browser = new Browser(
                profile,
                URI.create("https://monitor:" + URLEncoder.encode(passwordOf("monitor"), UTF_8) + "@" + place
                        + "/console/"),
                key)) {
            await().untilAsserted(() -> assertThat(browser.text("#security")).startsWith("Security: require."));
            browser.run("location.href = '" + member.healthUrl() + "/console/?plain'");
            await().untilAsserted(() -> {
                assertThat(browser.run("location.href")).isEqualTo("https://" + place + "/console/?plain");
                assertThat(browser.text("#structures")).contains("kv");
            });
            assertThat(browser.complaints()).isEmpty();
            browser.run(
                    "document.querySelector('#where input').value = 'a'; document.querySelector('#where button').click()");
            await().untilAsserted(() -> assertThat(browser.text("#place")).contains("may not read map 'kv'"));
        }
    }

    private static Path writeSettings(String mode) throws IOException {
        return Files.writeString(
                folder.resolve("throughline.yaml"), """
                members: 1
                durability: single
                database: {password-file: throughline.password}
                migration: {user: postgres, password-file: %s}
                shards: {shard-1: {hosts: ["%s"]}}
                maps: {kv: {value-format: text}}
                console: {show-values: true}
                security: {mode: %s}
                """.formatted(server.passwordFile(), server.address(), mode));
    }

    private static void addRole(String name, String groups) throws IOException {
        server.execute(
                "postgres", "CREATE ROLE " + name + " LOGIN PASSWORD '" + passwordOf(name) + "' IN ROLE " + groups);
        Files.createFile(
                passwordFile(name), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(passwordFile(name), passwordOf(name));
    }

    private static String passwordOf(String user) {
        return user + ":é" + server.password();
    }

    private static Path passwordFile(String user) {
        return folder.resolve(user + ".password");
    }

    private static void issue(Duration validity) {
        authority
                .issue(Authority.memberNames(GridTls.DEFAULT_MEMBER_NAME, List.of()), validity)
                .write(folder.resolve("tls/member.pem"), folder.resolve("tls/member.key"));
    }

    private static X509Certificate certificate() {
        return PemFile.read(folder.resolve("tls/member.pem")).certificates().get(0);
    }

    private static CompletableFuture<Integer> guess() {
        return CompletableFuture.supplyAsync(
                () -> ask(
                                "https",
                                "/metrics",
                                "Authorization",
                                basic("forgetful", UUID.randomUUID().toString()))
                        .status(),
                task -> new Thread(task).start());
    }

    private static Socket beginHandshake() throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), member.healthUrl().getPort());
        socket.setSoTimeout((int) PATIENCE.toMillis());
        socket.getOutputStream().write(new byte[] {22, 3});
        return socket;
    }

    private static String doctor(String... options) {
        StringWriter output = new StringWriter();
        MemberCommand.commandLine()
                .setOut(new PrintWriter(output))
                .execute(Stream.concat(
                                Stream.of(
                                        "doctor",
                                        "--config",
                                        folder.toString(),
                                        "--health",
                                        member.healthUrl().toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
        return output.toString();
    }

    private static Scrape scrape() {
        Answer answer = as("monitor", "/metrics");
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return new Scrape(answer.body().lines().toList());
    }

    private static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    private static Answer plain(String path) {
        return ask("http", path);
    }

    private static Answer as(String user, String path) {
        return ask("https", path, "Authorization", basic(user, passwordOf(user)));
    }

    /** @param header nothing, or a name and a value */
    private static Answer ask(String scheme, String path, String... header) {
        try {
            HttpURLConnection connection = open(scheme, path);
            if (header.length > 0) {
                connection.setRequestProperty(header[0], header[1]);
            }
            int status = connection.getResponseCode();
            try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                return new Answer(status, new String(body.readAllBytes(), UTF_8), connection.getHeaderFields());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static HttpURLConnection open(String scheme, String path) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create(scheme + "://" + member.healthUrl().getAuthority() + path)
                        .toURL()
                        .openConnection();
        connection.setInstanceFollowRedirects(false);
        connection.setReadTimeout(30_000);
        if (connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(TlsFiles.ofCaller(folder.resolve("tls/ca.pem"), GridTls.DEFAULT_MEMBER_NAME)
                    .context()
                    .getSocketFactory());
        }
        return connection;
    }
}
