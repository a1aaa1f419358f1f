package dev.rota.coordinator.runtime.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.fixture.Scripts;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.Task;
import dev.rota.coordinator.service.request.ScriptRequests;
import dev.rota.option.PlanOption;
import dev.rota.script.ScriptFile;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is printed of a stored script is read as the same script. */
class ScriptTextTest {
    private static final PlanDefaults CAREFUL = new PlanDefaults(Map.of(
            PlanOption.CANARY, "2",
            PlanOption.PAUSE_AFTER, "canary",
            PlanOption.ON_FAILURE, "rollback-node",
            PlanOption.RETRIES, "3",
            PlanOption.MAX_UNAVAILABLE, "2",
            PlanOption.STABLE, "1m",
            PlanOption.WHILE_STOPPED, "compact",
            PlanOption.DEFER_FINALIZE, "true"));

    private static final String SUNDAY = """
            name: sunday
            in-window: night
            at-close: rollback
            repeat: true
            steps:
              - announce: Maintenance begins
              - run: {command: silence, undo: unsilence}
              - run: {command: vacuum, cluster: chat, nodes: [n1, n2], exclude: n3}
              - title: The balancer sees all nodes
                check: {http: "https://lb.example.org/chat?a=1", status: [200, 300..302], contains: 3 up, within: 5m}
              - upgrade: {cluster: chat, to: latest, on-failure: rollback-all}
                only-if: {command: disks-empty}
                on-failure: continue
              - wait: 90s
              - manual: Tell the helpdesk
            finally:
              - run: {command: report}
            """;

    private static Script stored(String text, PlanDefaults defaults) {
        ScriptFile file = ScriptFile.parse(text);
        ScriptRequests read = ScriptRequests.read(file.script());
        assertThat(file.problems()).as(text).isEmpty();
        assertThat(read.problems()).as(text).isEmpty();
        return read.withDefaults(cluster -> defaults).script();
    }

    private static String printed(Script script, PlanDefaults defaults) {
        return new ScriptText(cluster -> defaults).of(script);
    }

    @Test
    void theDefaultsOfTheClusterAreNotSpelledOut() {
        assertThat(printed(stored(SUNDAY, CAREFUL), CAREFUL)).isEqualTo(SUNDAY);
    }

    @Test
    void aDefaultThatHasChangedSinceIsSpelledOut() {
        Script script = stored(SUNDAY, CAREFUL);

        assertThat(stored(printed(script, PlanDefaults.NONE), PlanDefaults.NONE))
                .isEqualTo(script);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "upgrade: {cluster: chat, to: 24.10, allow-downgrade: true, again: 'fixed: #7', assume: {db: sql, tls: on}}",
                "upgrade: {cluster: chat, to: '1:3.0+b5', image: 'registry:5000/chat', mixed-limit: 2h, defer-finalize: false}",
                "upgrade: {cluster: chat, to: 2.0, no-canary: true, on-failure: hold, retries: 0, while-stopped: none}",
                "upgrade: {cluster: chat, to: 2.0, canary: 2, max-unavailable: 1, watch-drained: true}",
                "restart: {cluster: chat, canary: [n3, n1], pause-after: canary, max-unavailable: 30%, min-serving: 2}",
                "restart: {cluster: chat, mode: full-stop, gate-wait: 0s, stable: 0s, gate-retry: 1m, gate-every: 200ms}",
                "restart: {cluster: chat, between-stable: 5s, downtime-budget: 0s, failed-probes: 0, blocked-limit: 2h}",
                "restart: {cluster: chat, nodes: [n2, n1], exclude: n3, before-turn: a, after-turn: b, retry-backoff: 1s}",
                "reload: {cluster: chat, modules: [mod_motd, mod_ping], from: 24.02.1, on-failure: hold}",
                "reload: {cluster: chat}",
                "reconfigure: {cluster: chat, restart: true}",
                "patch: {cluster: chat, security-only: true, reboot: never}",
                "patch: {cluster: chat}",
                "backup: {cluster: chat, verify: true}"
            })
    void anOperationKeepsItsOptions(String step) {
        for (PlanDefaults defaults : new PlanDefaults[] {PlanDefaults.NONE, CAREFUL}) {
            Script script = stored("name: a\nin-window: any\nsteps:\n  - " + step, defaults);

            assertThat(stored(printed(script, defaults), defaults)).isEqualTo(script);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "null",
                "~",
                "true",
                "a: b # c",
                "- [x], {y}",
                "*a &b !c",
                "\"it's\" \\n $1",
                "a\nb\tc",
                "Grüße 🙂",
                "a\u202eb"
            })
    void aTextStaysThatText(String text) {
        Script script = Scripts.script("a", Scripts.manual(text));

        String printed = printed(script, PlanDefaults.NONE);

        assertThat(printed).hasLineCount(3).doesNotContain("\u202e");
        assertThat(stored(printed, PlanDefaults.NONE).steps().get(0).task()).isEqualTo(new Task.Manual(text));
    }
}
