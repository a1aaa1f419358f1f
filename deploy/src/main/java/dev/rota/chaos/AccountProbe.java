package dev.rota.chaos;

import dev.rota.demo.ServingMonitor;
import dev.rota.demo.ejabberd.EjabberdProduct;
import dev.rota.demo.ejabberd.Node;
import dev.rota.load.api.ApiClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Counts a node as serving if the balancer uses it and its own API knows a given account. */
final class AccountProbe implements ServingMonitor.Probe, AutoCloseable {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(2);
    /** Fewer consecutive wrong responses may be a race between the two queries. */
    private static final int WRONG_SAMPLES = 3;

    private final EjabberdProduct product;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Map<String, Integer> wrongInARow = new TreeMap<>();
    private final Set<String> emptyInService = ConcurrentHashMap.newKeySet();

    /** One for each node, so that a node that hangs delays no other sample. */
    private final List<ServingMonitor> nodes;

    private enum Answer {
        RIGHT,
        WRONG,
        NONE
    }

    /** The API's {@code check_account} must answer 0 to {@code account}. */
    AccountProbe(EjabberdProduct product, String account) {
        this.product = product;
        this.nodes = product.places().all().stream()
                .map(node -> new ServingMonitor(() -> {
                    answers.put(node.name(), ask(node, account));
                    return Optional.empty();
                }))
                .toList();
    }

    @Override
    public Optional<Set<String>> serving() throws InterruptedException {
        Optional<Set<String>> used = product.balancer().serving();
        if (used.isEmpty() || answers.size() < nodes.size()) {
            return Optional.empty();
        }
        Set<String> wrong = answering(used.get(), Answer.WRONG);
        wrongInARow.keySet().retainAll(wrong);
        for (String node : wrong) {
            if (wrongInARow.merge(node, 1, Integer::sum) >= WRONG_SAMPLES) {
                emptyInService.add(node);
            }
        }
        return Optional.of(answering(used.get(), Answer.RIGHT));
    }

    /** The nodes that the balancer used although they lacked the account. */
    Set<String> emptyInService() {
        return Set.copyOf(emptyInService);
    }

    @Override
    public void close() {
        nodes.forEach(ServingMonitor::close);
    }

    private Set<String> answering(Set<String> candidates, Answer answer) {
        Set<String> found = new TreeSet<>(candidates);
        found.removeIf(node -> answers.get(node) != answer);
        return found;
    }

    private static Answer ask(Node node, String account) {
        try {
            ApiClient.Answer answer = new ApiClient(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), node.http()), ANSWER_WITHIN)
                    .post("/api/check_account", account);
            return answer.status() != 200 ? Answer.NONE : answer.body().equals("0") ? Answer.RIGHT : Answer.WRONG;
        } catch (IOException silent) {
            return Answer.NONE;
        }
    }
}
