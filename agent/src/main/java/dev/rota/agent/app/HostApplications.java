package dev.rota.agent.app;

import dev.rota.agent.app.ProductDetector.Containers;
import dev.rota.agent.app.ProductDetector.Found;
import dev.rota.agent.app.setup.ApplicationNames;
import dev.rota.agent.config.NodeFile;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.enrollment.EnrollmentException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the products and Compose applications of this host that no node manages yet, and chooses a name and a recipe for each. */
final class HostApplications {
    private final ProductDetector detector;
    private final ConfigDraft blank;
    private final List<NodeFile> joined;
    private final ApplicationNames names;
    private final Set<String> refusals = new LinkedHashSet<>();
    private final List<String> kept = new ArrayList<>();
    private final List<Found> found = new ArrayList<>();

    /** {@code blank} has neither a recipe nor parameters. */
    HostApplications(ProductDetector detector, ConfigDraft blank, List<NodeFile> joined, ApplicationNames names) {
        this.detector = detector;
        this.blank = blank;
        this.joined = joined;
        this.names = names;
    }

    /** The new applications, with the refused ones. Each draft's node is the application's name. Call it once. */
    List<Found> find() throws IOException, InterruptedException {
        Map<String, String> recipes = new LinkedHashMap<>();
        for (String recipe : detector.candidates(blank)) {
            Containers containers = detector.containers(blank.withRecipe(recipe));
            containers.services().forEach(service -> recipes.putIfAbsent(service, recipe));
            if (containers.services().isEmpty() && containers.refusals().isEmpty()) {
                findOnHost(recipe);
            }
        }
        Containers applications = detector.applications(blank);
        applications.refusals().stream()
                .filter(reason -> joined.stream().noneMatch(node -> reason.startsWith(node.project() + ": ")))
                .forEach(refusals::add);
        List<String> services = applications.services();
        applications.kept().stream()
                .filter(service -> joined.stream().noneMatch(node -> service.startsWith(node.project() + "/")))
                .forEach(kept::add);
        for (String service : services) {
            if (!isJoined(service)) {
                String both = service.replace('/', '-');
                String name = names.take(List.of(
                        countInProject(services, service) == 1
                                ? project(service)
                                : service.substring(service.indexOf('/') + 1),
                        both));
                ask(blank.joined(name, blank.coordinators())
                        .withRecipe(recipes.getOrDefault(service, ComposeProducts.of(name)))
                        .withParameter(Compose.PARAMETER, service));
            }
        }
        return found;
    }

    /** The paths at which an application's databases have their data. If that is unknown, it is the prefix of every path. */
    List<String> databasePaths(Found application) throws IOException, InterruptedException {
        return detector.lines(application.draft(), "databases").orElse(List.of(""));
    }

    /** For each new project, the services that none of its applications upgrades, with their images. */
    SortedMap<String, String> kept() {
        return kept.stream()
                .collect(Collectors.groupingBy(
                        HostApplications::project,
                        TreeMap::new,
                        Collectors.mapping(
                                service -> service.replaceFirst("[^/]*/(\\S+) (.*)", "$1 ($2)"),
                                Collectors.joining(", "))));
    }

    /** Why projects have no application in the result of {@link #find}. */
    Set<String> refusals() {
        return refusals;
    }

    private void findOnHost(String recipe) throws IOException, InterruptedException {
        if (joined.stream()
                .noneMatch(
                        node -> node.recipe().equals(recipe) && node.service().isEmpty())) {
            for (Found product : detector.detect(blank.withRecipe(recipe), List.of())) {
                found.add(product.with(product.draft().joined(names.take(List.of(recipe)), blank.coordinators())));
            }
        }
    }

    private void ask(ConfigDraft draft) throws IOException, InterruptedException {
        try {
            Found first = detector.ask(draft);
            // A built-in recipe refers images of other makers to the generic one. Its other refusals protect the data.
            boolean referred = first.refusal()
                    .filter(reason -> reason.contains("--recipe " + ComposeProducts.of("")))
                    .isPresent();
            found.add(referred ? detector.ask(draft.withRecipe(ComposeProducts.of(draft.node()))) : first);
        } catch (EnrollmentException unfit) {
            refusals.add(draft.parameters().get(Compose.PARAMETER) + " needs 'rota-agent join --recipe "
                    + draft.recipe() + "' with parameters: " + unfit.getMessage());
        }
    }

    /** A node that was joined manually may name another service with the application's image, such as its worker. */
    private boolean isJoined(String service) throws IOException, InterruptedException {
        if (joined.stream().anyMatch(node -> node.service().equals(service))) {
            return true;
        }
        for (NodeFile node : joined) {
            if (node.project().equals(project(service)) && image(node.service()).equals(image(service))) {
                return true;
            }
        }
        return false;
    }

    private Optional<List<String>> image(String service) throws IOException, InterruptedException {
        return detector.lines(blank.withRecipe(Recipes.COMPOSE).withParameter(Compose.PARAMETER, service), "image");
    }

    private static long countInProject(List<String> services, String service) {
        return services.stream()
                .filter(other -> project(other).equals(project(service)))
                .count();
    }

    private static String project(String service) {
        return service.split("/", -1)[0];
    }
}
