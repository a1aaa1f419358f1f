package dev.rota.demo.ejabberd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks behind the packaged demonstration's report detect real damage. */
@Tag("ejabberd")
class PackagedAuditIT {
    private static final Path REPOSITORY = Path.of(System.getProperty("rota.repository", ".."));

    @ParameterizedTest(name = "PostgreSQL: {0}")
    @ValueSource(booleans = {false, true})
    void detectsLostMessagesAndANodeOutsideItsUnit(boolean postgresql, @TempDir Path directory)
            throws IOException, InterruptedException {
        Site site = new Site(REPOSITORY, directory, 1, new Ports(), new Processes(directory));
        try (PackagedEjabberd product =
                new PackagedEjabberd(site, new PackagedSetup("23.01", postgresql, false), false)) {
            product.prepare();
            product.startCluster();
            SystemdHosts hosts = product.systemdHosts().orElseThrow();
            MessageAudit audit = new MessageAudit(new NodeRuntime.Systemd(hosts), product.nodes(), postgresql);
            MessageAudit.Expected expected = new MessageAudit.Expected(Set.of("away-1"), Set.of("away-1"));
            hosts.sh("n1", "ejabberdctl register away localhost secret");
            hosts.sh("n1", "ejabberdctl send_message chat u0@localhost away@localhost '' 'away-1 hello'");
            assertThat(audit.missing(expected)).isEmpty();
            assertThat(product.verify("23.01")).isEmpty();

            hosts.sh("n1", "ejabberdctl unregister away localhost");
            hosts.sh("n1", "systemctl stop ejabberd; ejabberdctl start; ejabberdctl started");

            assertThat(audit.missing(expected)).hasSize(2);
            assertThat(String.join("\n", product.verify("23.04")))
                    .contains("ejabberd.service is inactive", "found it in '/init.scope'", "expected release 23.04");
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
    }
}
