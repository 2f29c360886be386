package io.throughline.mapstore.config;

import java.util.Locale;

/** The PostgreSQL roles whose members have the rights that no table can grant. */
public enum UserGroup {
    USERS,
    PROCESSORS,
    MONITORS,
    ADMINS;

    /** Roles belong to the whole server, which may have several grids, so each name begins with the role of the grid's members. */
    public String role(String memberRole) {
        return memberRole + "_" + name().toLowerCase(Locale.ROOT);
    }
}
