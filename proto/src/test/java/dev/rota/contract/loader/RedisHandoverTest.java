package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a failed handover, Redis's old primary takes writes only if it is still the primary. */
class RedisHandoverTest {
    private static final String OWN_SENTINEL_FAILS = """
            *' sentinel failover shop') touch failed ;;
            192.0.2.1:26379*' sentinel '[mg]*) [ ! -e failed ] && say 192.0.2.1 6379 ;;
            """;
    private static final String PROMOTES =
            "*' sentinel failover shop') touch failed; sed -i /monitor/s/2.1/2.2/ sentinel.conf ;;\n";
    private static final String FOLLOW = "192.0.2.1:6379 replicaof 192.0.2.2 6379";
    private static final String UNPAUSE = "192.0.2.1:6379 client unpause";
    private static final String KILL = "systemctl kill --signal KILL -- redis-sentinel";

    private final Path top;

    RedisHandoverTest(@TempDir Path top) {
        this.top = top;
    }

    @Test
    void itFollowsTheReplicaThatItsDeadSentinelHasPromoted() throws IOException, InterruptedException {
        assertThat(callsOfFailedHandover(PROMOTES + OWN_SENTINEL_FAILS)).containsSubsequence(FOLLOW, UNPAUSE);
        assertThat(top.resolve("redis.conf")).content().endsWith("replicaof 192.0.2.2 6379\n");
    }

    @Test
    void itWaitsForTheFailoverOfAnotherSentinel() throws IOException, InterruptedException {
        String slowFailover = """
                192.0.2.3:26379*' master shop') echo >>asked; say flags master,failover_in_progress ;;
                192.0.2.3:26379*) if [ "$(wc -l <asked)" -lt 3 ]; then say 192.0.2.1 6379; else say 192.0.2.2 6379; fi ;;
                """;

        assertThat(callsOfFailedHandover(slowFailover + OWN_SENTINEL_FAILS)).containsSubsequence(FOLLOW, UNPAUSE);
    }

    @Test
    void itStaysThePrimaryOnceItsStalledSentinelCanPromoteNobody() throws IOException, InterruptedException {
        assertThat(callsOfFailedHandover(OWN_SENTINEL_FAILS))
                .containsSubsequence(KILL, UNPAUSE)
                .doesNotContain("replicaof");
    }

    @Test
    void aFailoverThatSentinelGivesUpOnlyEndsThePause() throws IOException, InterruptedException {
        assertThat(callsOfFailedHandover("")).contains(UNPAUSE).doesNotContain(KILL, "replicaof");
    }

    @Test
    void itIsStoppedIfItCannotFollow() throws IOException, InterruptedException {
        assertThat(callsOfFailedHandover("*' replicaof '*) exit 1 ;;\n" + PROMOTES + OWN_SENTINEL_FAILS))
                .containsSubsequence("systemctl stop -- redis-server", UNPAUSE);
    }

    @Test
    void sentinelsThatWouldTakeThePauseForAFailureAreRefused() throws IOException, InterruptedException {
        RecipeRun redis = RedisMocks.primary(top, "");
        redis.text(
                "sentinel.conf",
                "sentinel monitor shop 192.0.2.1 6379 2\nsentinel down-after-milliseconds shop 4999\n");

        assertThat(redis.script("survey").output())
                .startsWith("unsupported_installation=down-after-milliseconds is 4999");
    }

    private String callsOfFailedHandover(String answers) throws IOException, InterruptedException {
        assertThat(RedisMocks.primary(top, answers)
                        .script("node", "hand-over", "8.0.2")
                        .code())
                .isOne();
        return Files.readString(top.resolve("calls"));
    }
}
