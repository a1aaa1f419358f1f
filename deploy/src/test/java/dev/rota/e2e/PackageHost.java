package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Gives each test a new systemd host on which shop 1.0 of {@code packages/fixture.sh} is installed. */
abstract class PackageHost {
    static final String OLD = "lib-1.0 shop-1.0; local disabled inactive";
    static final String NEW = "extra-1.0 lib-2.0 shop-2.0; local disabled inactive";
    private static final String HOST = "n1";

    private final SystemdHosts hosts;
    private final String image;
    private final String prelude;

    PackageHost(Path directory, String image, String manager) throws IOException {
        Path repository = Path.of(System.getProperty("rota.repository", ".."));
        this.hosts = new SystemdHosts(
                new Site(repository, directory, 1, new Ports(), new Processes(directory)), List.of(HOST));
        this.image = image;
        this.prelude = "cd /opt/rota/deploy/src/test/resources/packages; . ./" + manager + ".sh; . ./fixture.sh; ";
    }

    @BeforeEach
    void boot() throws IOException, InterruptedException {
        try {
            hosts.up(image, false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        sh("set_up");
    }

    @AfterEach
    void remove() {
        hosts.close();
    }

    String sh(String script) throws IOException, InterruptedException {
        return hosts.sh(HOST, prelude + script);
    }

    /** The message of the step with which a script must fail. */
    String failure(String script) throws IOException, InterruptedException {
        String output = hosts.run(HOST, prelude + script).output();
        assertThat(output).contains("failed: ");
        return output.substring(output.lastIndexOf("\nfailed: ") + 1);
    }

    void crashAndBoot() throws IOException, InterruptedException {
        hosts.crash(HOST);
        hosts.boot(HOST);
        sh("systemctl is-system-running --wait || true");
    }
}
