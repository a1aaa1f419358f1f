package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.erring;
import static dev.rota.agent.action.compose.host.ComposeFailure.failed;
import static dev.rota.agent.action.compose.host.ServiceRecords.ANSWERS;
import static dev.rota.agent.action.compose.host.ServiceRecords.LISTENERS;
import static dev.rota.agent.action.compose.host.ServiceRecords.PORTS;
import static dev.rota.agent.action.compose.host.ServiceRecords.STARTED;
import static dev.rota.agent.action.compose.host.ServiceRecords.UNVERIFIED;
import static dev.rota.agent.action.compose.host.ServiceRecords.URL_ANSWERS;
import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.only;
import static dev.rota.agent.action.compose.rule.ServiceSets.union;

import dev.rota.agent.action.compose.host.ComposeFailure;
import dev.rota.agent.action.compose.host.PortProbe;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.layer.ServingTimes;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.rule.ServiceKind;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;

/** Whether a service works: its containers run, and after a start they listen and answer as they did before the stop. */
record ServiceHealth(ManagedService service) {
    /** The standard ports of databases, brokers, mail and other protocols. An image may have such a server beside its application. */
    private static final Set<Integer> NOT_HTTP = Set.of(
            21, 22, 25, 53, 110, 143, 389, 445, 465, 587, 636, 853, 993, 995, 1025, 1433, 1521, 1883, 2222, 3306, 4369,
            5222, 5269, 5432, 5672, 6379, 6432, 6881, 9042, 9092, 11211, 26257, 27017);

    private static final Duration UNTIL_LISTENING = Duration.ofMinutes(1);
    private static final Duration UNTIL_SETTLED = Duration.ofSeconds(2);
    private static final int BAD_REQUEST = 400;
    private static final int SERVER_ERROR = 500;

    /** A port on which a service listened before the stop. */
    private record Port(String service, int number) {
        static Port parse(List<String> words) {
            return new Port(words.get(0), Integer.parseInt(words.get(1)));
        }

        String line() {
            return service + " " + number;
        }
    }

    /** A port that answered HTTP before the stop. */
    private record Answer(Port port, PortProbe.Scheme scheme) {
        static Answer parse(List<String> words) {
            return new Answer(Port.parse(words), PortProbe.Scheme.valueOf(words.get(2)));
        }

        String line() {
            return port.line() + " " + scheme;
        }
    }

    /** Records how the services whose images change behave now. A recipe of their own checks that better. */
    void learn() {
        List<Answer> urlAnswers = urlAnswers();
        List<String> listeners = new ArrayList<>();
        List<Port> ports = new ArrayList<>();
        List<Answer> answers = new ArrayList<>();
        for (Container container :
                service.active(service.settings().data().mountsAreData() ? service.moving() : Set.of())) {
            if (!PortProbe.listening(container).isEmpty()) {
                listeners.add(container.service());
            }
            for (int port : servedPorts(container)) {
                ports.add(new Port(container.service(), port));
                if (needsProbe(container, !urlAnswers.isEmpty()) && !NOT_HTTP.contains(port)) {
                    probe(container, port, root(port), ServiceHealth::works).ifPresent(answers::add);
                }
            }
        }
        service.records().store(PORTS, ports, Port::line);
        service.records().store(ANSWERS, answers, Answer::line);
        service.records().store(URL_ANSWERS, urlAnswers, Answer::line);
        service.records().store(LISTENERS, listeners);
    }

    /** The parameter {@code url} may lead through a proxy that a closed release does not answer. These ports serve its path themselves. */
    private List<Answer> urlAnswers() {
        Optional<URI> url =
                service.settings().url().filter(any -> service.settings().closes());
        if (url.isEmpty()) {
            return List.of();
        }
        Set<String> proxies = only(service.graph().ofKind(ServiceKind.PROXY), service.stopped());
        List<Answer> answers = new ArrayList<>();
        for (Container container : service.active(union(service.moving(), proxies))) {
            Set<Integer> ports =
                    container.exposedPorts().isEmpty() ? PortProbe.listening(container) : servedPorts(container);
            ports.stream()
                    .filter(port -> !NOT_HTTP.contains(port))
                    .forEach(port -> probe(container, port, url.get(), ServiceHealth::succeeds)
                            .ifPresent(answers::add));
        }
        return answers;
    }

    private boolean needsProbe(Container container, boolean urlIsProbed) {
        boolean checkedOtherwise = container.state().health() != Container.Health.UNCHECKED
                || (container.service().equals(service.name())
                        && (service.settings().closes()
                                ? urlIsProbed
                                : service.settings().hasUrl()));
        return !checkedOtherwise && !service.graph().kind(container.service()).isStore();
    }

    private Optional<Answer> probe(Container container, int port, URI url, Predicate<OptionalInt> good) {
        OptionalInt plain = status(container, port, PortProbe.Scheme.HTTP, url);
        // A port with TLS gives one of these to plain HTTP, whatever its application does.
        OptionalInt secure = plain.orElse(BAD_REQUEST) == BAD_REQUEST
                ? status(container, port, PortProbe.Scheme.HTTPS, url)
                : OptionalInt.empty();
        PortProbe.Scheme scheme = secure.isPresent() ? PortProbe.Scheme.HTTPS : PortProbe.Scheme.HTTP;
        return good.test(secure.isPresent() ? secure : plain)
                ? Optional.of(new Answer(new Port(container.service(), port), scheme))
                : Optional.empty();
    }

    private static boolean works(OptionalInt status) {
        return status.orElse(SERVER_ERROR) < SERVER_ERROR;
    }

    private static boolean succeeds(OptionalInt status) {
        return status.orElse(0) / 100 == 2;
    }

    private static URI root(int port) {
        return URI.create("http://localhost:" + port + "/");
    }

    /** Empty also for a container without a network, whose port on the host would be another program's. */
    private OptionalInt status(Container container, int port, PortProbe.Scheme scheme, URI url) {
        Optional<String> address = container.onHostNetwork()
                ? Optional.of("127.0.0.1")
                : container
                        .address()
                        .or(() -> service.containers().stream()
                                .filter(container::isInNamespaceOf)
                                .flatMap(provider -> provider.address().stream())
                                .findFirst());
        return address.isEmpty() ? OptionalInt.empty() : PortProbe.status(address.get(), port, scheme, url);
    }

    /** The exposed ports that it listens on. A supervisor keeps a container running whose application has crashed. */
    private static SortedSet<Integer> servedPorts(Container container) {
        SortedSet<Integer> ports = PortProbe.listening(container);
        ports.retainAll(container.exposedPorts());
        return ports;
    }

    /** Whether Rota can see more than that the container runs. */
    boolean isWatched() {
        return service.settings().hasUrl()
                || service.active(Set.of(service.name())).stream()
                        .allMatch(container -> container.state().health() != Container.Health.UNCHECKED
                                || !servedPorts(container).isEmpty());
    }

    /** The service and those that it needs, and until the health gate has passed, the companions that were started with it. */
    void requireWorking() {
        ServiceRecords records = service.records();
        if (service.newest(service.name()).isEmpty()) {
            throw stopped();
        }
        // After a start, those that it needs are among the started ones.
        if (service.settings().data().mountsAreData() && !records.has(UNVERIFIED)) {
            requireRunning(service.application().needed());
        }
        requireRunning(Set.of(service.name()));
        if (new RestartPolicies(service).awaitGate()) {
            requireRunning(records.lines(STARTED));
        }
        if (records.has(UNVERIFIED)) {
            for (Port port : records.rows(PORTS, Port::parse)) {
                exposing(port).forEach(container -> requireListening(container, port.number()));
            }
            for (Answer answer : records.rows(ANSWERS, Answer::parse)) {
                Port port = answer.port();
                exposing(port).forEach(container -> requireAnswer(container, port.number(), answer.scheme()));
            }
        }
        if (records.has(UNVERIFIED) && service.barrier().isClosed()) {
            service.settings().url().ifPresent(this::requireUrlAnswer);
            service.active(only(
                            service.records().lines(STARTED), union(records.lines(LISTENERS), Set.of(service.name()))))
                    .forEach(this::requireSettled);
        }
        new ServingTimes(records).note(service.containers());
    }

    /** One port is enough, because another may have answered every path. */
    private void requireUrlAnswer(URI url) {
        Optional<ComposeFailure> failure = Optional.empty();
        for (Answer earlier : service.records().rows(URL_ANSWERS, Answer::parse)) {
            int port = earlier.port().number();
            for (Container container : service.active(Set.of(earlier.port().service()))) {
                boolean givenUp = !container.exposedPorts().isEmpty()
                        && !container.exposedPorts().contains(port);
                if (givenUp) {
                    continue;
                }
                OptionalInt status = status(container, port, earlier.scheme(), url);
                if (succeeds(status)) {
                    return;
                }
                String answer = status.isPresent() ? " answers " + status.getAsInt() + " to" : " does not answer";
                String message = "the service " + container.service() + answer + " the path of url on port " + port;
                failure = failure.or(() ->
                        Optional.of(PortProbe.listening(container).contains(port) ? erring(message) : failed(message)));
            }
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** No client gains from opening a container that does not listen, and its crash could then not be rolled back. */
    private void requireSettled(Container container) {
        Duration patience =
                service.records().lines(LISTENERS).contains(container.service()) ? UNTIL_LISTENING : UNTIL_SETTLED;
        boolean unproven = container.state().health() == Container.Health.UNCHECKED
                && PortProbe.listening(container).isEmpty();
        if (unproven && startedWithin(container.state(), patience)) {
            throw failed("the service " + container.service() + " has just started, and listens on no port");
        }
    }

    private static boolean startedWithin(Container.State state, Duration time) {
        return OffsetDateTime.parse(state.startedAt())
                .toInstant()
                .isAfter(Instant.now().minus(time));
    }

    ComposeFailure stopped() {
        return failed("the Compose service " + service.settings().project() + "/" + service.name() + " is stopped");
    }

    /** The started containers that a record is about. A release may give a port up. */
    private List<Container> exposing(Port port) {
        return service.active(only(Set.of(port.service()), service.records().lines(STARTED))).stream()
                .filter(container -> container.exposedPorts().contains(port.number()))
                .toList();
    }

    private static void requireListening(Container container, int port) {
        if (!PortProbe.listening(container).contains(port)) {
            throw failed(
                    "the service " + container.service() + " does not listen on port " + port + ", as it did before");
        }
    }

    private void requireAnswer(Container container, int port, PortProbe.Scheme scheme) {
        OptionalInt status = status(container, port, scheme, root(port));
        if (!works(status)) {
            throw erring("the service " + container.service()
                    + (status.isPresent() ? " answers " + status.getAsInt() : " does not answer " + scheme)
                    + " on port " + port + ", where it worked before the stop");
        }
    }

    /** The service's container runs, and until the health gate has passed, those that were started with it. */
    void requireAlive() {
        List<String> started =
                service.records().has(UNVERIFIED) ? service.records().lines(STARTED) : List.of();
        requireRunning(except(union(Set.of(service.name()), started), service.activeServices()));
    }

    /** And healthy, if they have a health check. */
    void requireRunning(Collection<String> services) {
        services.forEach(service::requireContainer);
        for (Container container : service.containers(services)) {
            Container.State state = container.state();
            if (state.status() != Container.Status.RUNNING) {
                throw service.failure(
                        container,
                        "the service " + container.service() + " is "
                                + state.status().label() + ", with exit code " + state.exitCode());
            }
            if (state.health() == Container.Health.STARTING || state.health() == Container.Health.UNHEALTHY) {
                String message = "the service " + container.service() + " is "
                        + state.health().label();
                throw state.health() == Container.Health.UNHEALTHY ? erring(message) : failed(message);
            }
        }
    }

    /** One sentence for each of these that does not work, and for which an upgrade would therefore wait in vain. */
    List<String> broken(Set<String> companions) {
        return service.active(except(companions, Set.of(service.name()))).stream()
                .flatMap(container -> trouble(container.state())
                        .map(what -> "the service " + container.service() + " is " + what
                                + ", and an upgrade would wait for it; repair it, or stop it with 'docker compose stop "
                                + container.service() + "'")
                        .stream())
                .toList();
    }

    private static Optional<String> trouble(Container.State state) {
        if (state.status() != Container.Status.RUNNING) {
            return Optional.of(state.status().label());
        }
        boolean keepsCrashing = state.restarts() >= 3 && startedWithin(state, Duration.ofSeconds(30));
        if (keepsCrashing) {
            return Optional.of(Container.Status.RESTARTING.label());
        }
        return Optional.of(state.health())
                .filter(health -> health == Container.Health.UNHEALTHY)
                .map(Container.Health::label);
    }
}
