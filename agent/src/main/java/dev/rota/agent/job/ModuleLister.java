package dev.rota.agent.job;

import dev.rota.agent.action.ActionDispatcher;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.observe.ModuleQuery;
import dev.rota.agent.action.observe.OriginQuery;
import dev.rota.agent.job.store.StaleModules;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.ModuleSpec;
import dev.rota.contract.text.Text;
import dev.rota.wire.agent.v1.ListModules;
import dev.rota.wire.agent.v1.Module;
import dev.rota.wire.agent.v1.ModuleList;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the product's modules and the changes a reload would make. Runs one query at a time and rejects requests when
 * its short queue is full. Thread-safe.
 */
public final class ModuleLister {
    private static final Logger LOG = LoggerFactory.getLogger(ModuleLister.class);
    private static final Duration FETCH_LIMIT = Duration.ofMinutes(2);

    /** The coordinator waits 45 s for the origin. */
    private static final Duration DISCOVERY_WAIT = Duration.ofSeconds(20);

    private static final int MAX_WAITING = 4;
    private static final int MAX_NAMES = 200;
    private static final int MAX_LISTED = 2_000;
    private static final int MAX_TEXT = 255;
    private static final int MAX_DETAIL = 1_000;
    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_PROBLEM = 500;

    private final StepTargets subjects;
    private final ActionDispatcher actions;
    private final Prefetcher prefetcher;
    private final StaleModules stale;
    private final AtomicInteger waiting = new AtomicInteger();

    ModuleLister(StepTargets subjects, ActionDispatcher actions, Prefetcher prefetcher, StaleModules stale) {
        this.subjects = subjects;
        this.actions = actions;
        this.prefetcher = prefetcher;
        this.stale = stale;
    }

    /** Queries the product. A failure is returned as an error code. Takes at most three minutes, plus as long for each queued request. */
    public ModuleList list(ListModules request) throws InterruptedException {
        ContextFactory contexts = subjects.of(request.getRecipe(), request.getRecipeDigest());
        if (!request.getRecipe().isEmpty()
                && !(contexts.recipe().name().equals(request.getRecipe())
                        && contexts.recipe().digest().equals(request.getRecipeDigest()))) {
            String message = "this agent's recipe " + request.getRecipe()
                    + " differs from the coordinator's; install the same file on both";
            return refused(request, StepCode.RECIPE_MISMATCH.name(), message);
        }
        Optional<ModuleSpec> modules = contexts.recipe().modules();
        if (modules.isEmpty() && !request.getOrigin()) {
            String message = "recipe " + contexts.recipe().name() + " has no modules that can be reloaded while the"
                    + " product runs";
            return refused(request, RefusalCode.NO_MODULES.name(), message);
        }
        if (request.getNamesCount() > MAX_NAMES) {
            return refused(request, StepCode.BAD_REQUEST.name(), "more than " + MAX_NAMES + " names");
        }
        try {
            if (waiting.incrementAndGet() > MAX_WAITING) {
                return refused(request, StepCode.BUSY.name(), "a module query is already in progress");
            }
            return request.getOrigin() ? origin(contexts, request) : ask(contexts, request, modules.orElseThrow());
        } catch (IllegalArgumentException e) {
            return refused(request, StepCode.BAD_REQUEST.name(), String.valueOf(e.getMessage()));
        } catch (ActionFailure e) {
            String code = e.code() == StepCode.NO_ARTIFACT
                    ? RefusalCode.ARTIFACT_UNKNOWN.name()
                    : e.code().name();
            return refused(request, code, e.message());
        } catch (IOException e) {
            LOG.warn("cannot list the modules: {}", e.toString());
            return refused(request, StepCode.IO_ERROR.name(), e.toString());
        } finally {
            waiting.decrementAndGet();
        }
    }

    private synchronized ModuleList ask(ContextFactory contexts, ListModules request, ModuleSpec modules)
            throws ActionFailure, IOException, InterruptedException {
        StepContext context = contexts.list(request);
        if (context.artifact().isPresent()) {
            fetch(context);
        }
        long before = stale.changes();
        ModuleQuery.Answer answer =
                ModuleQuery.ask(context, modules.list(), Deadline.in(ModuleQuery.LIMIT, context.clock()));
        Set<String> wanted = new TreeSet<>(request.getNamesList());
        List<Module> all = answer.modules().stream()
                .filter(m -> wanted.isEmpty() || wanted.contains(m.getOrDefault("name", "")))
                .map(ModuleLister::module)
                .sorted((a, b) -> a.getName().compareTo(b.getName()))
                .toList();
        if (!subjects.isSystem(request.getRecipe())) {
            stale.seenAlike(
                    all.stream()
                            .filter(m ->
                                    !m.getLoaded().isEmpty() && m.getLoaded().equals(m.getInstalled()))
                            .map(Module::getName)
                            .toList(),
                    before);
        }
        ModuleList.Builder list =
                ModuleList.newBuilder().setRequestId(request.getRequestId()).setRecipe(request.getRecipe());
        all.stream().limit(MAX_LISTED).forEach(list::addModules);
        if (all.size() > MAX_LISTED) {
            list.addProblems((all.size() - MAX_LISTED) + " more modules are not listed; request them by name");
        }
        answer.problems().stream()
                .limit(MAX_PROBLEMS - 1L)
                .map(p -> Text.shorten(p, MAX_PROBLEM))
                .forEach(list::addProblems);
        return list.build();
    }

    /** Shares the queue, because a patch's query also refreshes the package lists. */
    private synchronized ModuleList origin(ContextFactory contexts, ListModules request)
            throws ActionFailure, IOException, InterruptedException {
        // A Compose service's origin is its image, whatever is discovered.
        Optional<String> undiscovered =
                contexts.observation().isComposeService() ? Optional.empty() : contexts.discover(false, DISCOVERY_WAIT);
        if (undiscovered.isPresent() && contexts.parameters().discovered().isEmpty()) {
            throw new ActionFailure(StepCode.NOT_PROVEN, undiscovered.get());
        }
        return ModuleList.newBuilder()
                .setRequestId(request.getRequestId())
                .setRecipe(request.getRecipe())
                .setOrigin(OriginQuery.ask(contexts.observation()))
                .build();
    }

    private void fetch(StepContext context) throws ActionFailure, IOException, InterruptedException {
        prefetcher.yieldTo(context.artifact());
        ActionTask task = new ActionTask(
                context, context.places().artifacts(), Deadline.in(FETCH_LIMIT, context.clock()), output -> {});
        var unused = actions.perform(new Work.Fetch(), task);
        LOG.info(
                "fetched {} for comparison",
                context.artifact().map(ArtifactRef::fileName).orElse(""));
    }

    private static Module module(Map<String, String> found) {
        return Module.newBuilder()
                .setName(Text.shorten(found.getOrDefault("name", ""), MAX_TEXT))
                .setLoaded(Text.shorten(found.getOrDefault("loaded", ""), MAX_TEXT))
                .setInstalled(Text.shorten(found.getOrDefault("installed", ""), MAX_TEXT))
                .setOffered(Text.shorten(found.getOrDefault("offered", ""), MAX_TEXT))
                .setChange(change(found))
                .setDetail(Text.shorten(found.getOrDefault("detail", ""), MAX_DETAIL))
                .setListed(found.getOrDefault("listed", "").equals("yes"))
                .setIrreplaceable(found.getOrDefault("undo", "").equals("no"))
                .setOwner(Text.shorten(found.getOrDefault("owner", ""), MAX_TEXT))
                .build();
    }

    /** Falls back to comparing digests or versions if the product does not report the change itself. */
    private static String change(Map<String, String> found) {
        String loaded = found.getOrDefault("loaded", "");
        String offered = found.getOrDefault("offered", "");
        String next = offered.isEmpty() ? found.getOrDefault("installed", "") : offered;
        String otherwise = next.isEmpty() || next.equals(loaded) ? "none" : "code";
        return Optional.ofNullable(found.get("change"))
                .filter(c -> !c.isEmpty())
                .orElse(otherwise);
    }

    private static ModuleList refused(ListModules request, String code, String message) {
        return ModuleList.newBuilder()
                .setRequestId(request.getRequestId())
                .setRecipe(request.getRecipe())
                .setCode(code)
                .addProblems(Text.shorten(message, MAX_PROBLEM))
                .build();
    }
}
