package io.throughline.torture.model.excuses;

/** What has become of a member that began as a backup. */
enum Role {
    BACKUP,
    /** It has been promoted, and does not serve yet. */
    PROMOTED,
    OWNER,
    LOST
}
