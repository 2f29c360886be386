import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import javax.inject.Named;
import javax.inject.Singleton;
import org.apache.maven.AbstractMavenLifecycleParticipant;
import org.apache.maven.RepositoryUtils;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.project.MavenProject;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.repository.WorkspaceReader;
import org.eclipse.aether.repository.WorkspaceRepository;
import org.eclipse.aether.util.artifact.ArtifactIdUtils;

/**
 * A Maven extension that lets {@code mvn verify -Pslow -pl MODULE} run the tests of one module on an earlier build.
 *
 * <p>The system property {@code build.record} names a file. If it does not exist, Maven builds as always, and the file then records each
 * artifact and each plugin execution. If it exists, Maven leaves out every execution that has run with the same configuration. What
 * remains are the tests, because a tier's profile changes their configuration. So no jar changes while another module's tests use it.
 *
 * <p>Other modules are found in their target folders, as in a whole build and unlike after {@code mvn install}. Tests that take their
 * class path apart rely on that. Maven asks the {@link WorkspaceReader} with the name "ide" before it looks into any repository.
 */
@Named("ide")
@Singleton
public final class BuildOnce extends AbstractMavenLifecycleParticipant implements WorkspaceReader {

    private final Path file = Path.of(System.getProperty("build.record"));
    private final boolean built = Files.exists(file);
    private final Properties record = new Properties();
    private final WorkspaceRepository repository = new WorkspaceRepository("earlier-build");

    public BuildOnce() throws IOException {
        if (built) {
            try (InputStream in = Files.newInputStream(file)) {
                record.loadFromXML(in);
            }
        }
    }

    @Override
    public void afterProjectsRead(MavenSession session) {
        for (MavenProject module : session.getProjects()) {
            for (Plugin plugin : module.getBuildPlugins()) {
                if (built) {
                    plugin.getExecutions()
                            .removeIf(execution ->
                                    configuration(execution).equals(record.get(name(module, plugin, execution))));
                } else {
                    plugin.getExecutions()
                            .forEach(
                                    execution -> record.put(name(module, plugin, execution), configuration(execution)));
                }
            }
        }
    }

    private static String name(MavenProject module, Plugin plugin, PluginExecution execution) {
        return module.getArtifactId() + " " + plugin.getArtifactId() + " " + execution.getId();
    }

    /** Maven has merged the plugin's configuration into it, and has replaced the properties by their values. */
    private static String configuration(PluginExecution execution) {
        return execution.getPhase() + " " + execution.getGoals() + " " + Objects.toString(execution.getConfiguration());
    }

    @Override
    public void afterSessionEnd(MavenSession session) {
        if (built || session.getResult().hasExceptions()) {
            return;
        }
        for (MavenProject module : session.getProjects()) {
            add(new DefaultArtifact(module.getGroupId(), module.getArtifactId(), "pom", module.getVersion())
                    .setFile(module.getFile()));
            add(RepositoryUtils.toArtifact(module.getArtifact()));
            module.getAttachedArtifacts().forEach(attached -> add(RepositoryUtils.toArtifact(attached)));
        }
        try (OutputStream out = Files.newOutputStream(file)) {
            record.storeToXML(out, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(Artifact artifact) {
        if (artifact.getFile() != null) {
            record.put(ArtifactIdUtils.toId(artifact), artifact.getFile().getPath());
        }
    }

    @Override
    public File findArtifact(Artifact artifact) {
        String path = record.getProperty(ArtifactIdUtils.toId(artifact));
        return path == null ? null : new File(path);
    }

    @Override
    public List<String> findVersions(Artifact artifact) {
        return findArtifact(artifact) == null ? List.of() : List.of(artifact.getVersion());
    }

    @Override
    public WorkspaceRepository getRepository() {
        return repository;
    }
}
