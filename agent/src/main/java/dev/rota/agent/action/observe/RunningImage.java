package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.version.Version;
import dev.rota.internal.DaemonThreads;
import dev.rota.internal.release.ImageFacts;
import dev.rota.internal.release.ImageNames;
import dev.rota.internal.release.ImageRegistry;
import dev.rota.internal.release.ImageTag;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The image of a Compose service's container. It gives a version to one that Rota has not installed. */
final class RunningImage {
    /** What the script reports as the version of an image that has none yet. */
    static final String UNNAMED = "unnamed";

    private static final Logger LOG = LoggerFactory.getLogger(RunningImage.class);

    /** Shorter than an observation. */
    private static final Duration REGISTRY_LIMIT = Duration.ofSeconds(6);

    private static final Duration LIMIT = Duration.ofSeconds(7);

    private final StepContext context;
    private final List<Map.Entry<String, String>> details;
    private final String reference;
    private final List<String> pulled;

    RunningImage(StepContext context) throws ActionFailure, InterruptedException {
        this.context = context;
        details = ask(context, "details");
        String named = value("reference");
        reference = named;
        pulled = values("digest").stream()
                .filter(digest -> ImageNames.repository(digest).equals(ImageNames.repository(named)))
                .map(digest -> digest.replaceFirst(".*@", ""))
                .toList();
    }

    void describe(ReleaseOrigin.Builder origin) {
        origin.addImageDigests(value("id"))
                .addAllImageDigests(pulled)
                .addAllImageDigests(values("content"))
                .setImageCreated(value("created"));
        pulled.stream().findFirst().ifPresent(origin::setImagePulled);
    }

    /** Finds the version and stores it. The first answer for an image stands, so it does not depend on the registry afterwards. */
    String name() throws ActionFailure, InterruptedException {
        Map<String, String> labels = new HashMap<>();
        values("label").forEach(label -> labels.put(label.replaceFirst("=.*", ""), label.replaceFirst("[^=]*=", "")));
        Set<String> digests = new HashSet<>(pulled);
        digests.add(value("id"));
        ImageFacts facts = ImageFacts.of(digests, value("created"), labels);
        ImageTag tag = ImageTag.in(reference);
        Optional<Version> found = tag.numbers().filter(v -> tag.isExact()).or(() -> facts.labelled(tag));
        if (found.isEmpty() && !pulled.isEmpty()) {
            found = published(tag, digests);
        }
        String version = found.or(tag::numbers).map(Version::text).orElse("0.0.0.0." + Math.max(1, facts.day()));
        return ask(context, "name", value("id"), version).stream()
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(version);
    }

    private Optional<Version> published(ImageTag tag, Set<String> digests) throws InterruptedException {
        String channel = ImageNames.untagged(reference) + ":" + tag.text();
        FutureTask<Optional<Version>> search = new FutureTask<>(() -> search(channel, digests));
        DaemonThreads.start("image-version", search);
        try {
            return search.get(REGISTRY_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.info(
                    "the registry has not given the version of {}: {}",
                    reference,
                    e.getCause() == null ? "it is too slow" : e.getCause().getMessage());
            return Optional.empty();
        }
    }

    /** A private registry that has no TLS is asked without it, but then also without a login. */
    private static Optional<Version> search(String channel, Set<String> digests) throws IOException {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.putIfAbsent("HOME", System.getProperty("user.home"));
        try {
            ImageRegistry registry = new ImageRegistry(environment);
            return registry.release(channel, registry.tags(channel), digests);
        } catch (IOException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            // The subclasses report bad certificates.
            if (cause.getClass() != SSLException.class || !ImageRegistry.assumesTls(channel)) {
                throw e;
            }
            environment.put("DOCKER_CONFIG", "/dev/null");
            ImageRegistry registry = new ImageRegistry(environment);
            return registry.release("http://" + channel, registry.tags("http://" + channel), digests);
        }
    }

    private static List<Map.Entry<String, String>> ask(StepContext context, String... words)
            throws ActionFailure, InterruptedException {
        return new ProductQueries(context)
                .pairs(Compose.query(words), Deadline.in(LIMIT, context.clock()), "the service's image");
    }

    private List<String> values(String name) {
        return details.stream()
                .filter(pair -> pair.getKey().equals(name))
                .map(Map.Entry::getValue)
                .toList();
    }

    private String value(String name) {
        return values(name).stream().findFirst().orElse("");
    }
}
