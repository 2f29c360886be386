package io.throughline.libraries;

import io.throughline.localpostgres.handmade.HandMadeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** What outlasts an application's restart: its folder and its database, which both have the site's name. */
record Site(String name, Path folder, HandMadeServer server) {

    static Site create(String name, Path parent, HandMadeServer server) throws IOException {
        server.execute("postgres", "CREATE DATABASE " + name);
        return new Site(name, Files.createDirectory(parent.resolve(name)), server);
    }

    DataSource database() {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl("jdbc:postgresql://" + server.address() + "/" + name);
        source.setUser("postgres");
        source.setPassword(server.password());
        return source;
    }

    /** Changes the database without the knowledge of any cache. */
    void execute(String... statements) {
        server.execute(name, statements);
    }
}
