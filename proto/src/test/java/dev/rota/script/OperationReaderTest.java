package dev.rota.script;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.option.PlanKind;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class OperationReaderTest {
    @Test
    void theKeysOfOperationsAreOptionsThatMakeSenseInScripts() {
        String keys = OperationReader.OPERATIONS.stream()
                .map(name -> name + ": "
                        + String.join(", ", OperationReader.keys(PlanKind.valueOf(name.toUpperCase(Locale.ROOT)))))
                .collect(joining("\n", "", "\n"));

        assertThat(keys).isEqualTo("""
                        backup: cluster, gate-every, gate-retry, gate-wait, stable, verify, watch-drained
                        patch: cluster, after-turn, before-turn, between-stable, blocked-limit, canary, downtime-budget, exclude, failed-probes, gate-every, gate-retry, gate-wait, max-unavailable, min-serving, mode, no-canary, nodes, on-failure, pause-after, reboot, retries, retry-backoff, security-only, stable, watch-drained, while-stopped
                        reconfigure: cluster, after-turn, before-turn, between-stable, blocked-limit, canary, downtime-budget, exclude, failed-probes, gate-every, gate-retry, gate-wait, max-unavailable, min-serving, mode, no-canary, nodes, on-failure, pause-after, restart, retries, retry-backoff, stable, watch-drained, while-stopped
                        reload: cluster, after-turn, before-turn, canary, exclude, from, gate-every, gate-retry, gate-wait, modules, no-canary, nodes, on-failure, pause-after, stable, watch-drained
                        restart: cluster, after-turn, before-turn, between-stable, blocked-limit, canary, downtime-budget, exclude, failed-probes, gate-every, gate-retry, gate-wait, max-unavailable, min-serving, mode, no-canary, nodes, on-failure, pause-after, retries, retry-backoff, stable, watch-drained, while-stopped
                        upgrade: cluster, after-turn, again, allow-downgrade, assume, before-turn, between-stable, blocked-limit, canary, defer-finalize, downtime-budget, exclude, failed-probes, gate-every, gate-retry, gate-wait, image, max-unavailable, min-serving, mixed-limit, mode, no-canary, nodes, on-failure, pause-after, retries, retry-backoff, stable, to, watch-drained, while-stopped
                        """);
    }
}
