package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.config.text.Forms;
import java.nio.file.Path;

/** Where a secure grid keeps the login of its first administrator. The file need not exist. */
public record AdministratorLogin(String user, Path passwordFile) {

    /** @param folder paths are relative to it */
    static AdministratorLogin read(Section database, Path folder) {
        Path members = folder.resolve(database.text("password-file", "secrets/throughline.password", Forms.FILE));
        return new AdministratorLogin(
                database.text("user", "throughline", Forms.IDENTIFIER) + "_admin",
                members.resolveSibling("throughline_admin.password").normalize());
    }
}
