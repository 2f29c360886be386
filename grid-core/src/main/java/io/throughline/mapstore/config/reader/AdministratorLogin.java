package io.throughline.mapstore.config.reader;

import java.nio.file.Path;

/** Where a secure grid keeps the login of its first administrator. The file need not exist. */
public record AdministratorLogin(String user, Path passwordFile) {

    /** @param folder paths are relative to it */
    static AdministratorLogin read(Section database, Path folder) {
        Path members = folder.resolve(database.find(Keys.PASSWORD_FILE).orElse("secrets/throughline.password"));
        return new AdministratorLogin(
                database.get(Keys.DATABASE_USER) + "_admin",
                members.resolveSibling("throughline_admin.password").normalize());
    }
}
