package dev.rota.agent.action.compose.layer;

import static dev.rota.agent.action.compose.host.ServiceRecords.SERVING;
import static dev.rota.agent.action.compose.host.ServiceRecords.STARTED;
import static dev.rota.agent.action.compose.host.ServiceRecords.UNVERIFIED;

import dev.rota.agent.action.compose.host.PortProbe;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.rule.StartUps;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;

/** Remembers when the project's containers began to serve, which Docker does not. */
public record ServingTimes(ServiceRecords records) {
    /** As long as a start waits. */
    private static final Duration LONGEST_START = Duration.ofMinutes(15);

    private record ContainerRun(String container, StartUps.Run run) {
        static ContainerRun parse(List<String> words) {
            return new ContainerRun(words.get(0), new StartUps.Run(time(words.get(1)), time(words.get(2))));
        }

        String line() {
            return container + " " + run.started() + " " + run.serving();
        }
    }

    /** Call it with all of them whenever the service is seen to work. */
    public void note(List<Container> containers) {
        List<ContainerRun> rows = new ArrayList<>();
        for (Container container : containers) {
            Instant created = time(container.created());
            Instant started = time(container.state().startedAt());
            List<StartUps.Run> runs = new ArrayList<>(runs(container));
            if (runs.stream().noneMatch(run -> run.started().equals(started)) && serves(container)) {
                runs.removeIf(run -> !StartUps.isFirst(created, run.started()));
                Instant latest = started.plus(isAwaited(container) ? LONGEST_START : StartUps.ASSUMED);
                Instant now = Instant.now();
                runs.add(new StartUps.Run(started, now.isBefore(latest) ? now : latest));
            }
            runs.forEach(run -> rows.add(new ContainerRun(container.id(), run)));
        }
        try {
            records.store(SERVING, rows, ContainerRun::line);
        } catch (UncheckedIOException full) {
            // A full disk must not make the service unhealthy.
        }
    }

    /** Whether Rota has started it, and so has been watching it since. */
    private boolean isAwaited(Container container) {
        return records.has(UNVERIFIED) && records.lines(STARTED).contains(container.service());
    }

    private static boolean serves(Container container) {
        if (container.state().status() != Container.Status.RUNNING) {
            return false;
        }
        boolean ownsItsPorts =
                !container.onHostNetwork() && container.namespacesOf().isEmpty();
        return switch (container.state().health()) {
            case HEALTHY -> true;
            case STARTING, UNHEALTHY -> false;
            case UNCHECKED -> ownsItsPorts && !PortProbe.listening(container).isEmpty();
        };
    }

    StartUps startUps(Container container) {
        return new StartUps(
                time(container.created()),
                time(container.state().startedAt()),
                time(container.state().finishedAt()),
                runs(container));
    }

    private List<StartUps.Run> runs(Container container) {
        return records.rows(SERVING, ContainerRun::parse).stream()
                .filter(row -> row.container().equals(container.id()))
                .map(ContainerRun::run)
                .toList();
    }

    private static Instant time(String text) {
        return OffsetDateTime.parse(text).toInstant();
    }
}
