package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.archive.RestoreLayout;
import dev.rota.contract.action.Query;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.text.Text;
import dev.rota.wire.agent.v1.AddOn;
import dev.rota.wire.agent.v1.DataPlace;
import dev.rota.wire.agent.v1.Mount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Facts about this node's installation, reported for planning within the limits of {@code agent.proto}.
 *
 * @param error why the recipe's query failed; empty when it succeeded
 */
public record Survey(
        SortedMap<String, String> facts,
        List<String> warnings,
        List<Mount> mounts,
        List<AddOn> addOns,
        List<DataPlace> places,
        String error) {
    /** The fact whose value says why the recipe cannot manage this installation. */
    public static final String UNSUPPORTED = "unsupported_installation";

    /** The coordinator waits 25 s, and discovery may take 5 s before the survey. */
    private static final Duration LIMIT = Duration.ofSeconds(18);

    private static final String WARNING = "warning";
    private static final String MOUNT = "rota_mount";
    private static final String ADD_ON = "add_on";
    private static final String DATA = "data";
    private static final int MAX_PLACES = 200;
    private static final int MAX_ADD_ONS = 200;
    private static final int MAX_FACTS = 64;
    private static final int MAX_FACT = 255;
    private static final int MAX_WARNINGS = 20;
    private static final int MAX_TEXT = 500;

    public static Survey of(StepContext context) throws InterruptedException {
        SortedMap<String, String> facts = new TreeMap<>();
        List<String> warnings = new ArrayList<>();
        List<Mount> mounts = new ArrayList<>();
        List<AddOn> addOns = new ArrayList<>();
        List<DataPlace> places = new ArrayList<>();
        String error = "";
        try {
            for (Map.Entry<String, String> pair : query(context)) {
                String[] fields = pair.getValue().split("\\|", -1);
                if (pair.getKey().equals(MOUNT) && fields.length == 3) {
                    mounts.add(Mount.newBuilder()
                            .setName(fields[0])
                            .setSize(fields[1])
                            .setShared(!fields[2].isEmpty())
                            .build());
                } else if (pair.getKey().equals(ADD_ON) && fields.length == 3) {
                    addOns.add(AddOn.newBuilder()
                            .setName(Text.shorten(fields[0], MAX_FACT))
                            .setNewest(Text.shorten(fields[1], MAX_FACT))
                            .setLogin(fields[2].equals("login"))
                            .build());
                } else if (pair.getKey().equals(DATA) && fields.length > 1) {
                    places.add(place(pair.getValue()));
                } else if (!pair.getKey().equals(WARNING) && facts.size() < MAX_FACTS) {
                    facts.put(Text.shorten(pair.getKey(), MAX_FACT), Text.shorten(pair.getValue(), MAX_FACT));
                } else if (pair.getKey().equals(WARNING)) {
                    warnings.add(Text.shorten(pair.getValue(), MAX_TEXT));
                }
            }
        } catch (ActionFailure e) {
            error = Text.shorten(e.message(), MAX_TEXT);
        }
        if (warnings.size() > MAX_WARNINGS) {
            List<String> omitted = warnings.subList(MAX_WARNINGS - 1, warnings.size());
            String summary = "and " + omitted.size() + " more warnings";
            omitted.clear();
            warnings.add(summary);
        }
        if (places.size() > MAX_PLACES) {
            places.subList(MAX_PLACES - 1, places.size()).clear();
            places.add(place("uncovered|further places|the survey lists more than " + MAX_PLACES));
        }
        return new Survey(
                facts, warnings, mounts, addOns.stream().limit(MAX_ADD_ONS).toList(), places, error);
    }

    /** Reads {@code STATE|NAME|DETAIL}, whose detail is optional. */
    private static DataPlace place(String text) {
        String[] fields = text.replaceAll("\\p{Cntrl}", " ").split("\\|", 3);
        return DataPlace.newBuilder()
                .setState(Text.shorten(fields[0], MAX_FACT))
                .setName(Text.shorten(fields[1], MAX_FACT))
                .setDetail(fields.length > 2 ? Text.shorten(fields[2], MAX_FACT) : "")
                .build();
    }

    private static List<Map.Entry<String, String>> query(StepContext context)
            throws ActionFailure, InterruptedException {
        Deadline deadline = Deadline.in(LIMIT, context.clock());
        ProductQueries product = new ProductQueries(context, LIMIT);
        Optional<Query> query = context.recipe().installation().survey();
        if (!context.isComposeService()) {
            return query.isEmpty() ? List.of() : product.pairs(query.get(), deadline, "the installation");
        }
        // Both run many Docker commands. In sequence they would exceed the time limit on a busy host.
        FutureTask<List<Map.Entry<String, String>>> own = new FutureTask<>(
                () -> query.isEmpty() ? List.of() : product.pairs(query.get(), deadline, "the installation"));
        new Thread(own, "survey").start();
        try {
            List<Map.Entry<String, String>> pairs = new ArrayList<>(product.pairs(
                    Compose.query("survey", new RestoreLayout(context).movesMounts() ? "restores" : ""),
                    deadline,
                    "the Compose project"));
            if (pairs.stream().noneMatch(pair -> pair.getKey().equals(UNSUPPORTED))) {
                pairs.addAll(own.get());
            }
            return pairs;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ActionFailure failure
                    ? failure
                    : new ActionFailure(StepCode.NOT_PROVEN, "cannot survey the installation: " + e.getCause());
        }
    }
}
