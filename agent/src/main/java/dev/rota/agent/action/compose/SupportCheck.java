package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.host.ServiceRecords.STOPPED;
import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;
import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.union;

import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.Image;
import dev.rota.agent.action.compose.model.ServiceConfig;
import dev.rota.agent.action.compose.rule.ImageGroups;
import dev.rota.agent.action.compose.rule.MigrationCommand;
import dev.rota.agent.action.compose.rule.Neighbours;
import dev.rota.agent.action.compose.rule.ServiceKind;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses a project that Rota could not upgrade and roll back safely. */
record SupportCheck(ManagedService service) {
    /** The images that a registry is known to have, as {@code REPOSITORY@DIGEST}. */
    private static final String PUBLISHED = "published";

    /** Returns the host's other containers, which it has read for that. */
    OtherContainers require() {
        refuseIf(service.docker().objection());
        service.newest(service.name()).ifPresent(container -> service.requireSafe(container.imageId()));
        service.files().requireExisting();
        refuseIf(except(service.application().dataServices(), service.config().names()).stream()
                .findFirst()
                .map(unknown -> "the project " + service.settings().project() + " has no service " + unknown));
        if (service.active(Set.of(service.name())).size() > 1) {
            throw refused("the service " + service.name() + " has several replicas, which is not supported");
        }
        refuseIf(
                service.config().scheduledJobs().stream()
                        .findFirst()
                        .map(
                                job -> "the job " + job
                                        + " has a schedule, so Docker could start it during a backup or a restore; make it a manual job, and start it with a timer"));
        service.moving().forEach(this::requireReplaceable);
        service.containers(service.stopped()).forEach(container -> service.requireSafe(container.imageId()));
        except(service.stopped(), service.moving()).forEach(this::requireOtherRepository);
        refuseIf(MigrationCommand.objection(service.settings().migration()));
        if (service.settings().data().mountsAreData()) {
            ServiceMounts mounts = new ServiceMounts(service);
            mounts.requireReachable(mounts.saved(false));
        }
        // Rota's own edits await a start after an install.
        if (!service.records().has(STOPPED)) {
            requireApplied(service.moving());
        }
        OtherContainers others = new OtherContainers(service);
        refuseIf(others.neighbours().guests().stream().findFirst().map(SupportCheck::cutOff));
        return others;
    }

    private static void refuseIf(Optional<String> objection) {
        if (objection.isPresent()) {
            throw refused(objection.get());
        }
    }

    private static String cutOff(Neighbours.Tie tie) {
        Container guest = tie.other();
        String remedy = guest.project().isEmpty()
                ? "remove it first, and create it again afterwards"
                : "run 'docker compose down " + guest.service() + "' in the project " + guest.project()
                        + " first, and 'docker compose up -d' there afterwards";
        return "the container " + guest.name() + " has the network or the processes of the service "
                + tie.own().service() + ", and would lose them for good when that stops; " + remedy;
    }

    /** The operator's {@code up} must keep the image that Rota has installed. */
    private void requireReplaceable(String name) {
        ServiceConfig settings = service.config().service(name);
        if (settings.image().isEmpty()
                || (settings.isBuilt()
                        && service.usedImage(name)
                                .filter(image -> !isPublished(image, settings.image()))
                                .isPresent())) {
            throw refused("the service " + name
                    + " builds its image; push that image to a registry, and name it in the Compose file");
        }
        boolean neverPullsAgain =
                Set.of("", "missing", "never", "if_not_present").contains(settings.pullPolicy());
        boolean pullsTheSame = settings.pullPolicy().equals("always")
                && (settings.image().contains("@") || ImageGroups.isExact(settings.image()));
        if (!neverPullsAgain && !pullsTheSame) {
            throw refused("the service " + name
                    + " has a pull_policy with which 'docker compose up' changes its image; remove it");
        }
    }

    private boolean isPublished(Image image, String reference) {
        Optional<String> digest = image.digestIn(reference);
        if (digest.isEmpty()
                || !image.isIdentifiedByManifest()
                || service.records().lines(PUBLISHED).contains(digest.get())) {
            return digest.isPresent();
        }
        boolean published = service.docker().pull(digest.get()).succeeded();
        if (published) {
            service.records().store(PUBLISHED, union(service.records().lines(PUBLISHED), Set.of(digest.get())));
        }
        return published;
    }

    private void requireOtherRepository(String companion) {
        String image = service.config().image(companion);
        boolean runsTheApplication = Set.of(ServiceKind.APPLICATION, ServiceKind.TOOL)
                .contains(service.graph().kind(companion));
        if (runsTheApplication
                && ImageGroups.sameRepository(image, service.config().image(service.name()))) {
            throw refused("the service " + companion + " shares data with " + service.name() + " but has the image "
                    + image + ", and would stay on it; give both the same image");
        }
    }

    /** An upgrade would apply the operator's pending edits too. */
    void requireApplied(Set<String> services) {
        List<Container> running = service.active(services);
        Map<String, String> hashes = running.isEmpty() ? Map.of() : hashes();
        for (Container container : running) {
            String name = container.service();
            // The hash also differs for harmless reasons, such as an earlier --no-deps.
            boolean applied = container.label("config-hash").equals(hashes.get(name))
                    || Stream.of(true, false)
                            .anyMatch(withDependencies -> service.wouldRecreate(Set.of(name), withDependencies)
                                    .filter(changing -> !changing.contains(name))
                                    .isPresent());
            if (!applied) {
                throw refused(
                        "the Compose files of " + service.settings().project()
                                + " have unapplied edits, or the service " + name
                                + " was started with variables of a shell; apply or undo them, because an upgrade would apply them too");
            }
        }
    }

    /** Only the resolved configuration has the content of an {@code env_file}. */
    private Map<String, String> hashes() {
        Map<String, String> ids = service.servicesWithContainer().stream()
                .collect(Collectors.toMap(
                        name -> name, name -> service.container(name).id()));
        Path file = service.records().temporary(service.config().resolved(ids).getBytes(StandardCharsets.UTF_8));
        try {
            return service.tool().hashes(file, service.profiles(Set.of()));
        } finally {
            unchecked(() -> Files.deleteIfExists(file));
        }
    }
}
