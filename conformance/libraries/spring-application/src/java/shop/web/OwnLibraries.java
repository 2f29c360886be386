package shop.web;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.springframework.boot.CommandLineRunner;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import shop.Shop;

/** Uses the application's own pool, driver and converters. */
@Component
record OwnLibraries(JdbcTemplate database, Environment environment) implements CommandLineRunner {

    @Override
    public void run(String... arguments) throws Exception {
        Shop.fact("orders " + database.queryForObject("SELECT count(*) FROM orders", Long.class) + " through "
                + database.getDataSource().getClass().getName());
        URI offer = URI.create("http://127.0.0.1:" + environment.getProperty("local.server.port") + "/offer");
        HttpClient http = HttpClient.newHttpClient();
        for (String accepted : List.of("*/*", "application/yaml", "application/xml")) {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(offer).header("Accept", accepted).build(),
                    HttpResponse.BodyHandlers.ofString());
            Shop.fact("answer to " + accepted + ": "
                    + (answer.statusCode() == 200 ? answer.body() : answer.statusCode()));
        }
    }
}
