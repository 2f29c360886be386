package io.throughline.localpostgres.folder;

import io.throughline.localpostgres.LocalPostgresException;
import io.throughline.localpostgres.LocalPostgresException.Code;
import io.throughline.localpostgres.Progress;
import io.throughline.localpostgres.account.Account;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.UUID;
import org.apache.commons.io.file.PathUtils;

/**
 * Where a folder's data is: in the folder itself, as a rule. Root's PostgreSQL runs as another user, though, who can't get into root's
 * home, and no home gets new rights for that. So the data of a new folder there has a place of its own below /var/lib, and the
 * folder is a link to it.
 */
public final class DataPlace {

    private static final Path PLACES = Path.of("/var/lib/throughline-postgres");

    private final Account account;
    private final Progress progress;

    public DataPlace(Account account, Progress progress) {
        this.account = account;
        this.progress = progress;
    }

    /** Where the data is of a folder that was started some time. */
    public static Path find(Path folder) {
        try {
            return Files.isSymbolicLink(folder) ? folder.toRealPath() : folder;
        } catch (IOException gone) {
            return folder;
        }
    }

    /** Deletes a folder with its data. What is behind a copied link, or behind one that a user has made, stays. */
    public static void delete(Path folder) {
        PlaceOwner owner = new PlaceOwner(find(folder));
        try {
            if (Files.isSymbolicLink(folder)
                    && owner.isWritten()
                    && owner.otherThan(folder).isEmpty()) {
                Tree.delete(owner.place());
            }
            Tree.delete(folder);
        } catch (IOException failure) {
            throw FolderFailure.of(folder, failure);
        }
    }

    /**
     * Where the data is, or will be from now on.
     *
     * @param folder absolute
     */
    public Path open(Path folder) {
        try {
            Files.createDirectories(folder.resolveSibling(""));
            Path place = Files.isSymbolicLink(folder) ? follow(folder) : settle(folder);
            if (place.startsWith(PLACES)) {
                new PlaceOwner(place).write(folder);
                progress.step("", "the data is in " + place);
            }
            return place;
        } catch (IOException failure) {
            throw FolderFailure.of(folder, failure);
        }
    }

    private Path follow(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            throw new LocalPostgresException(
                    Code.FOLDER_NOT_REACHABLE,
                    "The data of " + folder + " was in " + Files.readSymbolicLink(folder)
                            + ", which is gone. Restore it from a copy; or remove " + folder
                            + ", and the shards are made anew and empty.");
        }
        Path place = folder.toRealPath();
        Optional<Path> other = new PlaceOwner(place).otherThan(folder);
        if (other.isPresent()) {
            Path own = newPlace();
            throw new LocalPostgresException(
                    Code.FOLDER_IN_USE,
                    folder + " is a copy of " + other.get() + " and links to the same data. To give it its own, stop"
                            + " the other one, then: cp -a " + place + " " + own + " && ln -sfn " + own + " '" + folder
                            + "'");
        }
        return place;
    }

    private Path settle(Path folder) throws IOException {
        Optional<Path> closed = account.closedAbove(folder.resolveSibling(""));
        if (closed.isEmpty()) {
            return folder;
        }
        if (Files.exists(folder) && !PathUtils.isEmptyDirectory(folder)) {
            Path own = newPlace();
            throw new LocalPostgresException(
                    Code.FOLDER_NOT_REACHABLE,
                    account.cannotGetInto(closed.get()) + ", and " + folder + " has data already. If another user has"
                            + " made it, start it as that one. Else move it: mkdir -p " + PLACES + " && mv '" + folder
                            + "' " + own + " && ln -s " + own + " '" + folder + "'");
        }
        Path place = make(closed.get());
        progress.step("", account.cannotGetInto(closed.get()));
        new PlaceOwner(place).write(folder);
        Files.deleteIfExists(folder); // an earlier start may have given up on it
        return Files.createSymbolicLink(folder, place).toRealPath();
    }

    private Path make(Path closed) {
        try {
            Files.createDirectories(PLACES);
            GridFolder.letThrough(PLACES);
            nameAbandoned();
            return Files.createDirectory(
                    newPlace(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx--x--x")));
        } catch (IOException failure) {
            throw new LocalPostgresException(
                    Code.FOLDER_NOT_REACHABLE,
                    account.cannotGetInto(closed) + ", and its data can't be in " + PLACES + " instead: " + failure
                            + ". Name a folder that every user can get into, or start this as an ordinary user.",
                    failure);
        }
    }

    private Path newPlace() {
        return PLACES.resolve(UUID.randomUUID().toString());
    }

    /** A folder may have been removed without its data. Someone may need that yet, or see the folder from elsewhere. */
    private void nameAbandoned() throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(PLACES)) {
            for (Path place : all) {
                if (new PlaceOwner(place).folder().isEmpty() && StateFile.exists(new GridFolder(place).state())) {
                    progress.step("", place + " has data of a folder that is gone; delete it if nobody needs it");
                }
            }
        }
    }
}
