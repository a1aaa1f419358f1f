package dev.rota.agent.job;

import dev.rota.agent.job.store.JobDirectory;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.file.DurableFiles;
import dev.rota.secret.Redactor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The secrets that a step's commands may print. They are kept in the job directory until the step ends, because an agent
 * that restarts with new secrets still reads the output of a command that was given the old ones.
 */
final class StepSecrets {
    private static final Logger LOG = LoggerFactory.getLogger(StepSecrets.class);
    private static final String SEPARATOR = "\0";

    private final StepTargets targets;
    private final Path file;

    StepSecrets(StepTargets targets, JobDirectory directory) {
        this.targets = targets;
        this.file = directory.path().resolve("secrets");
    }

    /** The secrets as they are now. The newest revisions name them, also for the steps of earlier ones. */
    static List<String> current(StepTargets targets) {
        return Stream.concat(Stream.of(targets.product()), targets.system().stream())
                .flatMap(contexts -> contexts.secrets().stream())
                .toList();
    }

    /** Loads the secrets of an earlier agent process, and saves the current ones with them. */
    void begin() throws IOException {
        Set<String> secrets = new TreeSet<>();
        DurableFiles.readText(file).ifPresent(text -> secrets.addAll(List.of(text.split(SEPARATOR, -1))));
        KnownSecrets.add(current(targets));
        // Those of containers are known only from observations, which a restarted agent has not made yet.
        boolean changed = secrets.addAll(KnownSecrets.all());
        KnownSecrets.add(secrets);
        try {
            if (changed) {
                DurableFiles.write(file, String.join(SEPARATOR, secrets));
            }
        } catch (IOException e) {
            // A full disk must not keep the product from being stopped or started.
            LOG.warn("cannot write {}; do not change a secret before this step has ended", file, e);
        }
    }

    /** Reads the product's files again, which the step may have changed. */
    Redactor redactor() {
        KnownSecrets.add(current(targets));
        return KnownSecrets.redactor();
    }

    /** Deletes the saved secrets, once the redacted result is on disk. */
    void end() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("cannot delete {}", file, e);
        }
    }
}
