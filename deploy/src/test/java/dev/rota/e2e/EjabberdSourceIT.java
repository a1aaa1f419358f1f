package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's binaries in the layout of {@code ./configure --sysconfdir=/etc --localstatedir=/var && make install}. */
@Tag("ejabberd")
class EjabberdSourceIT {
    /** Turns unpacked packages into an installed tree: {@code tree PACKAGES DESTDIR VERSION}. */
    private static final String TREE = """
            tree() {
              install -d "$2"/usr/local/{lib/epam-$3/{ebin,priv/bin},sbin}
              cp -aL "$1"/usr/lib/*/ejabberd-$3 "$2/usr/local/lib/"
              install /bin/false "$2/usr/local/lib/epam-$3/priv/bin/epam"
              sed "s|^ERL_LIBS=.*|ERL_LIBS='/usr/local/lib'|" "$1/usr/sbin/ejabberdctl" | install /dev/stdin "$2/usr/local/sbin/ejabberdctl"
            }
            """;

    private static final String INSTALL = TREE + """
            tree '' '' 23.01
            chmod 4750 /usr/local/lib/epam-*/priv/bin/epam
            mkdir -p /usr/local/lib/own-1.0/ebin
            sed s,/usr/sbin,/usr/local/sbin,g /lib/systemd/system/ejabberd.service > /etc/systemd/system/ejabberd.service
            rm -r /usr/sbin/ejabberdctl /usr/lib/*/ejabberd-23*
            systemctl daemon-reload
            """;

    private static final String BUILD = TREE + """
            cd /var/tmp
            for package in /srv/ejabberd-24.12/*.deb; do dpkg -x "$package" packages; done
            tree packages tree 24.12
            cp -aL packages/usr/lib/erlang/lib/* tree/usr/local/lib/
            tar -C tree -czf /shared/right.tar.gz .
            sed -i s,/var/lib/ejabberd,/usr/local/var/lib/ejabberd, tree/usr/local/sbin/ejabberdctl
            tar -C tree -czf /shared/wrong.tar.gz .
            """;

    private static final String APPLICATIONS = "ls -Ad /usr/local/lib/{*/ebin,.rota*} 2>/dev/null || :";

    @Test
    void isUpgradedAndRolledBack(@TempDir Path directory) throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 2)) {
            for (String node : cluster.product().nodes()) {
                cluster.sh(node, INSTALL);
            }
            cluster.sh("n1", BUILD);
            cluster.start(Map.of());
            cluster.ejabberdctl("n1", "register", "alice", "localhost", "secret");
            String applications = cluster.sh("n2", APPLICATIONS);
            EjabberdOperator operator = new EjabberdOperator(cluster);

            add(cluster, "wrong");
            cluster.importNotes();
            operator.assertHeld(operator.run("plan", "chat", "--to", "24.12"), "check", "other ./configure options");
            operator.answer("abort");
            cluster.rota("releases", "remove", "ejabberd", "24.12").orThrow("rota releases remove");

            add(cluster, "right");
            operator.run("plan", "chat", "--to", "24.12").orThrow("the upgrade");
            assertRuns(cluster, "24.12");
            assertThat(cluster.sh("n2", APPLICATIONS))
                    .contains("own-1.0", "xmpp")
                    .doesNotContain("23.01", ".rota");

            operator.run("plan", "chat", "--rollback-of", operator.rolloutId(), "--accept-loss")
                    .orThrow("the rollback");
            assertRuns(cluster, "23.01");
            assertThat(cluster.sh("n2", APPLICATIONS)).isEqualTo(applications);

            operator.reconfigure("n2", Map.of("layout", "other"));
            await().atMost(Scene.LONG)
                    .untilAsserted(() -> assertThat(cluster.rota("plan", "chat", "--to", "24.12", "--again", "test")
                                    .output())
                            .contains("UNSUPPORTED_INSTALLATION", "n2: ejabberd runs from"));
            cluster.rota("restart", "chat").orThrow("planning a restart");
        }
    }

    private static void add(PackagedCluster cluster, String name) throws IOException, InterruptedException {
        Path file = cluster.hosts().shared().resolve(name + ".tar.gz");
        cluster.rota("releases", "add", "ejabberd", "24.12", "--file", file.toString())
                .orThrow("rota releases add");
    }

    private static void assertRuns(PackagedCluster cluster, String version) throws IOException, InterruptedException {
        assertThat(cluster.product().verify(version)).isEmpty();
        for (String node : cluster.product().nodes()) {
            assertThat(cluster.ejabberdctl(node, "registered_users", "localhost"))
                    .isEqualTo("alice");
            assertThat(cluster.sh(node, "stat -c %a /usr/local/lib/epam-*/priv/bin/epam"))
                    .isEqualTo("4750");
        }
    }
}
