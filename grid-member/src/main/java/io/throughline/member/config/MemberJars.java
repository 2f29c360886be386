package io.throughline.member.config;

import com.hazelcast.config.SerializationConfig;
import io.throughline.member.process.ExitCode;
import io.throughline.member.process.MemberStartException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks and loads the folder {@code member-jars}, which holds the user's entry processors, predicates and other classes. Stateless. */
public final class MemberJars {

    private static final Logger log = LoggerFactory.getLogger(MemberJars.class);

    private MemberJars() {}

    /**
     * Returns a class loader for the jars in the folder, in the order of their names, and logs each one. The result is empty if the
     * folder is absent or has no jars. The serializers of Hazelcast's add-ons are added to the settings.
     *
     * @throws MemberStartException if the folder or a jar is unreadable, damaged, or writable by every user, or if a jar cannot work
     */
    public static Optional<ClassLoader> load(Path folder, SerializationConfig settings) {
        if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        if (!Files.isDirectory(folder)) {
            throw refusal(folder + " is not a folder. Make it a folder that holds your jars, or remove it");
        }
        try {
            // Whoever can write to the parent can put another folder in this one's place.
            checkWriters(Objects.requireNonNull(folder.toAbsolutePath().getParent()));
            checkWriters(folder);
            List<Path> jars = new ArrayList<>();
            for (Path file : visibleFiles(folder)) {
                if (file.toString().toLowerCase(Locale.ROOT).endsWith(".jar")) {
                    checkJar(file);
                    log.info("Loading classes from {} (SHA-256 {})", file, sha256(file));
                    jars.add(file);
                } else {
                    log.warn("{} is ignored, because only files named *.jar directly in {} are loaded", file, folder);
                }
            }
            return jars.isEmpty() ? Optional.empty() : Optional.of(loaderOf(jars, settings));
        } catch (IOException e) {
            throw refusal(folder + " can't be read (" + e + "). Let the member's user read the folder and its jars");
        }
    }

    private static ClassLoader loaderOf(List<Path> jars, SerializationConfig settings) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        MemberJarsLoader loader = new MemberJarsLoader(urls);
        JarHooks hooks = new JarHooks(settings, loader);
        for (Path jar : jars) {
            hooks.prepare(jar);
        }
        return loader;
    }

    /** Version control, editors and Kubernetes keep files of their own under names that begin with a dot. */
    private static List<Path> visibleFiles(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !String.valueOf(file.getFileName()).startsWith("."))
                    .sorted()
                    .toList();
        }
    }

    private static void checkJar(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw refusal(file + " is not a file that this user can read. Correct its owner and mode, or remove it");
        }
        checkWriters(file);
        try (JarFile jar = new JarFile(file.toFile())) {
            if (jar.stream().anyMatch(entry -> entry.getName().startsWith("BOOT-INF/classes/"))) {
                throw refusal(file + " is an executable Spring Boot jar, whose classes only Spring Boot can load."
                        + " Use the ordinary jar that your build also makes");
            }
            if (jar.stream().noneMatch(entry -> entry.getName().endsWith(".class"))) {
                log.warn("{} contains no classes", file);
            }
            warnOfHiddenClasses(file, jar);
        } catch (ZipException e) {
            throw refusal(file + " is not a jar, or is damaged (" + e.getMessage() + "). Copy it again, or remove it");
        }
    }

    private static void warnOfHiddenClasses(Path file, JarFile jar) {
        jar.stream()
                .map(JarEntry::getName)
                .filter(name -> name.endsWith(".class") && MemberJarsLoader.hides(name.replace('/', '.')))
                .findFirst()
                .ifPresent(name -> log.warn(
                        "{} has classes in the packages of Hazelcast itself or of Throughline, such as {}. The member"
                                + " ignores them and uses its own. A module that extends those packages must be on the"
                                + " class path of an embedded member",
                        file,
                        name));
    }

    /** Container engines show read-only mounts with modes that nobody can use or change, so those pass. */
    private static void checkWriters(Path path) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        if (view == null) {
            return;
        }
        PosixFileAttributes attributes = view.readAttributes();
        boolean byEveryone = attributes.permissions().contains(PosixFilePermission.OTHERS_WRITE);
        // Many systems give each user a group of the same name, and let it write to new files.
        boolean byGroup = attributes.permissions().contains(PosixFilePermission.GROUP_WRITE)
                && !attributes.group().getName().equals(attributes.owner().getName());
        if ((!byEveryone && !byGroup) || Files.getFileStore(path).isReadOnly()) {
            return;
        }
        if (byEveryone) {
            throw refusal("every user can write to " + path
                    + ", and could thereby run code in this member. Run: chmod go-w " + path);
        }
        log.warn(
                "The group {} can write to {}, and can thereby run code in this member",
                attributes.group().getName(),
                path);
    }

    private static String sha256(Path file) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            try (InputStream content = new DigestInputStream(Files.newInputStream(file), digest)) {
                content.transferTo(OutputStream.nullOutputStream());
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM must have SHA-256", e);
        }
    }

    private static MemberStartException refusal(String message) {
        return new MemberStartException(ExitCode.CONFIG, message);
    }
}
