package io.throughline.mapstore.config;

import java.util.List;

/** What a user of a secure grid may do, and what that takes in PostgreSQL. An administrator has every right. */
@SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
public enum Right {
    LOG_IN(UserGroup.USERS),
    READ(UserGroup.USERS, "SELECT"),
    /** It includes reading, because a put returns the old value. */
    WRITE(UserGroup.USERS, "SELECT", "INSERT", "UPDATE"),
    DELETE(UserGroup.USERS, "SELECT", "DELETE"),
    CLEAR(UserGroup.USERS, "SELECT", "DELETE", "TRUNCATE"),
    PROCESS(UserGroup.PROCESSORS, "SELECT", "INSERT", "UPDATE", "DELETE"),
    MONITOR(UserGroup.MONITORS),
    ADMINISTER(UserGroup.ADMINS);

    private final UserGroup group;
    private final List<String> privileges;

    Right(UserGroup group, String... privileges) {
        this.group = group;
        this.privileges = List.of(privileges);
    }

    public UserGroup group() {
        return group;
    }

    /** Returns what the user needs on the map's table. */
    public List<String> privileges() {
        return privileges;
    }
}
