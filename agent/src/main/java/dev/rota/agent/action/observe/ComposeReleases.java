package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.version.Version;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The images that Rota has recorded for a Compose service, cached at the first query. */
final class ComposeReleases {
    private static final Duration LIMIT = Duration.ofSeconds(7);

    private final StepContext context;
    private @Nullable List<Map.Entry<String, String>> records;

    ComposeReleases(StepContext context) {
        this.context = context;
    }

    /** The digest of the artifact from which the container's image came; empty if Rota did not install it. */
    String artifact() throws IOException, InterruptedException {
        return values("artifact", ask("releases")).findFirst().orElse("");
    }

    /** The releases whose image is on this node, or can be pulled by its digest. */
    Set<Version> available() throws IOException, InterruptedException {
        return versions("available").collect(Collectors.toSet());
    }

    /** The release that the Compose files select. */
    Optional<Version> installed() throws IOException, InterruptedException {
        List<Version> found = versions("installed").toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    private Stream<Version> versions(String name) throws IOException, InterruptedException {
        if (records == null) {
            records = ask("releases", "all");
        }
        return values(name, records).flatMap(text -> Version.tryParse(text).stream());
    }

    private static Stream<String> values(String name, List<Map.Entry<String, String>> pairs) {
        return pairs.stream().filter(pair -> pair.getKey().equals(name)).map(Map.Entry::getValue);
    }

    private List<Map.Entry<String, String>> ask(String... words) throws IOException, InterruptedException {
        try {
            return new ProductQueries(context)
                    .pairs(Compose.query(words), Deadline.in(LIMIT, context.clock()), "the service's images");
        } catch (ActionFailure e) {
            throw new IOException(e.message(), e);
        }
    }
}
