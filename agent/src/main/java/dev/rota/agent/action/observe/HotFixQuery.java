package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.contract.action.Query;
import dev.rota.contract.text.Text;
import dev.rota.wire.agent.v1.HotFix;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the product which modules differ from its release, and keeps the answer for the observations in between. Thread-safe. */
public final class HotFixQuery {
    private static final Logger LOG = LoggerFactory.getLogger(HotFixQuery.class);
    private static final Duration LIMIT = Duration.ofSeconds(8);
    private static final Duration MAX_AGE = Duration.ofMinutes(5);
    private static final int MAX_FIXES = 100;
    private static final int MAX_TEXT = 255;

    private volatile List<HotFix> last = List.of();
    private volatile Instant askedAt = Instant.EPOCH;

    /** Makes the next query {@link #due}. */
    public void invalidate() {
        askedAt = Instant.EPOCH;
    }

    public boolean due(Instant now) {
        return Duration.between(askedAt, now).abs().compareTo(MAX_AGE) > 0;
    }

    public List<HotFix> last() {
        return last;
    }

    /** Runs the recipe's query. Returns why it failed; the last answer then stays. */
    public Optional<String> refresh(StepContext context) throws InterruptedException {
        Optional<Query> query = context.recipe().installation().hotFixes();
        askedAt = context.clock().instant();
        if (query.isEmpty()) {
            return Optional.empty();
        }
        try {
            Matcher found =
                    new ProductQueries(context).ask(query.get(), Deadline.in(LIMIT, context.clock()), "the hot fixes");
            List<HotFix> fixes = new ArrayList<>();
            while (fixes.size() < MAX_FIXES && found.find()) {
                fixes.add(HotFix.newBuilder()
                        .setName(group(found, "name"))
                        .setDigest(group(found, "digest"))
                        .setOnlyLoaded(group(found, "place").equals("memory"))
                        .build());
            }
            last = List.copyOf(fixes);
            return Optional.empty();
        } catch (ActionFailure e) {
            LOG.debug("{}", e.message());
            return Optional.of(e.message());
        }
    }

    private static String group(Matcher found, String name) {
        return Text.shorten(Objects.requireNonNullElse(found.group(name), ""), MAX_TEXT);
    }
}
