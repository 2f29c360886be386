package io.throughline.cli.local;

import io.throughline.cli.folder.GridDirectory;
import java.nio.file.Path;

/**
 * The files through which a command asks the running {@code up} for a restart, or for the servers of a shard.
 * The {@code up} does the work, because it has the members'
 * jars and environment, and because a command that is killed must not leave a member stopped.
 *
 * <p>The files are below {@code members}, because a grid's folder may have no other entries than the usual ones.
 */
record RestartFiles(GridDirectory directory) {

    Path folder() {
        return directory.member(".restart");
    }

    /** Holds the process id of an {@code up} that takes requests. */
    Path listener() {
        return folder().resolve("up.pid");
    }

    /** Is locked by the one command that may use the files below. */
    Path lock() {
        return folder().resolve("command.lock");
    }

    /** The command creates it, and {@code up} deletes it after it has written the outcome. */
    Path request() {
        return folder().resolve("request");
    }

    /** The command creates it before the request if the user has passed {@code --subscribers-ready}. */
    Path subscribersReady() {
        return folder().resolve("subscribers-ready");
    }

    /** The command creates it to have no further member stopped. */
    Path cancel() {
        return folder().resolve("cancel");
    }

    /** Has a line for each step, with the place and the text separated by a tab. */
    Path steps() {
        return folder().resolve("steps");
    }

    /** Asks for a shard's servers with "start NAME" or "delete NAME". {@code up} deletes it after it has answered. */
    Path serversRequest() {
        return folder().resolve("servers-request");
    }

    /** Is empty after a success, and otherwise has the reason for the failure. */
    Path serversAnswer() {
        return folder().resolve("servers-answer");
    }

    Path outcome() {
        return folder().resolve("outcome.json");
    }
}
