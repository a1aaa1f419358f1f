package dev.rota.e2e;

import static dev.rota.e2e.Scene.DONE;
import static dev.rota.e2e.Scene.ENDED_BADLY;
import static dev.rota.e2e.Scene.HELD;
import static dev.rota.e2e.Scene.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The generic recipe with default settings, among an operator's own commands, other projects, and publishers who are late. */
@Tag("web")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ComposeHabitsIT {
    private static final String YES = " --yes --stable 0s";
    private static final String FIXTURE = ". /opt/rota/deploy/src/test/resources/compose/habits.sh\n";

    private ComposeSite site;

    @BeforeAll
    void publish(@TempDir Path directory) throws IOException, InterruptedException {
        site = ComposeSite.withPublicRegistries(directory);
    }

    @AfterAll
    void close() {
        if (site != null) {
            site.close();
        }
    }

    @Test
    void aMigrationThatAnswers503IsNoSuccess() throws IOException, InterruptedException {
        sh("""
                app example/blog 1
                start blog <<< 'services: {web: {image: example/blog, restart: always, volumes: [./data:/data]}}'
                join_all blog; app example/blog 2 APP_FAILS=slowly
                """);
        assertThat(site.rota("upgrade blog" + YES, ENDED_BADLY)).contains("rolled back");
        assertThat(sh("cd /srv/blog; stays; state web; leave blog")).isEqualTo("1 database 1 files 1");
    }

    @Test
    void downUpPullAndPruneAreOrdinaryEvents() throws IOException, InterruptedException {
        String there = "cd /srv/notes; ";
        sh("""
                app example/notes 1
                start notes <<'END'
                services:
                  web: {image: example/notes, restart: always, volumes: [./data:/data], depends_on: [redis]}
                  redis: {image: "redis:alpine", restart: always}
                END
                join_all notes; app example/notes 2
                """);
        site.rota("upgrade notes" + YES, DONE);
        sh(
                there
                        + "docker compose --progress quiet down; docker compose --progress quiet up -d; eventually rota doctor notes");
        sh(there + "app example/notes 3; docker compose --progress quiet pull");
        site.rota("rollback notes --accept-loss --yes", DONE);
        assertThat(sh(there + "stays; state web")).isEqualTo("1 database 1 files 1");

        sh("app example/notes 4 APP_FAILS=exit");
        site.rota("upgrade notes --on-failure hold" + YES, HELD);
        sh(there + "docker compose --progress quiet stop; docker system prune --all --force");
        site.rota("rollback notes --accept-loss --yes", DONE);
        assertThat(sh(there + "stays; state web; policies")).isEqualTo("1 database 1 files 1\nalways");

        sh("app example/notes 5");
        site.rota("upgrade notes" + YES, DONE);
        sh(
                there
                        + "docker compose --progress quiet down; eventually sh -c 'rota nodes | grep -E \"^notes .* stopped \"'");
        assertThat(sh("rota releases check notes || :"))
                .contains("the application is stopped")
                .doesNotContain("/var/lib");
        site.rota("rollback notes --accept-loss --yes", DONE);
        assertThat(sh(there + "stays; state web; leave notes")).isEqualTo("1 database 1 files 1");
    }

    @Test
    void imagesWithoutLabelsMoveTogetherAndAMailCatcherOwnsNoDatabase() throws IOException, InterruptedException {
        String there = "cd /srv/design; ";
        assertThat(sh("""
                part designapp/frontend 1; part designapp/backend 1; part someone/mailcatcher 1
                start design <<'END'
                services:
                  frontend: {image: "designapp/frontend:${VERSION:-latest}", ports: ["9001:8080"], depends_on: [backend]}
                  backend:
                    image: designapp/backend:${VERSION:-latest}
                    environment: {DATABASE_URI: "postgresql://postgres/design", SMTP_HOST: mailcatch}
                    volumes: [assets:/assets]
                  postgres: {image: "postgres:17", volumes: ["rows:/var/lib/postgresql/data"]}
                  mailcatch: {image: someone/mailcatcher, ports: ["1080:8080"]}
                volumes: {assets: {}, rows: {}}
                END
                join_all frontend
                """)).contains("Not upgraded in design: postgres (postgres:17)");
        String before = sh(there + "part someone/mailcatcher 2; started frontend backend postgres");
        assertThat(site.rota("upgrade mailcatch" + YES, DONE)).doesNotContain("postgres:/", "backend:/");

        sh("part designapp/frontend 2");
        assertThat(site.rota("upgrade frontend" + YES, ENDED_BADLY))
                .contains("designapp/backend has no release 2.0.0 yet");
        assertThat(sh(there + "started frontend backend postgres")).isEqualTo(before);

        // The backend's floating tag has already passed that release.
        sh("part designapp/backend 2; part designapp/backend 3");
        assertThat(site.rota("upgrade frontend" + YES, DONE))
                .contains("postgres:/var/lib/postgresql/data", "for release 2.0.0");
        assertThat(sh(there + "stays; releases frontend backend; leave design")).isEqualTo("2 2");
    }

    @Test
    void aNetworkThatAnotherProjectSharesIsNotCutOff() throws IOException, InterruptedException {
        String found = sh("""
                part qmcgaw/gluetun 1; app example/indexer 1; part example/guest 1 APP_PORT=8085
                start tunnel <<< 'services: {gluetun: {image: qmcgaw/gluetun, container_name: vpn, environment: {APP_PORT: ""}}}'
                start media <<'END'
                services:
                  gluetun: {image: qmcgaw/gluetun, environment: {APP_PORT: ""}}
                  indexer: {image: example/indexer, network_mode: "service:gluetun", volumes: [./data:/data]}
                END
                join_all media
                """);
        assertThat(found).contains("Not upgraded in media: gluetun");
        sh(
                "start guest <<< 'services: {web: {image: example/guest, network_mode: \"container:vpn\"}}'; part qmcgaw/gluetun 2");
        assertThat(site.rota("upgrade tunnel" + YES, REFUSED)).contains("UNSUPPORTED_INSTALLATION", "guest-web-1");

        String before = sh(
                "cd /srv/media; docker pull --quiet qmcgaw/gluetun >/dev/null; app example/indexer 2; started gluetun");
        site.rota("upgrade media" + YES, DONE);
        assertThat(sh("cd /srv/media; started gluetun; leave guest media tunnel"))
                .isEqualTo(before);
    }

    @Test
    void aPolicyMakesAFirstUpgradeButNoneWithoutItsDatabase() throws IOException, InterruptedException {
        sh("""
                app example/feed 1; app example/books 1
                docker network create shared
                start store <<< '{services: {db: {image: "postgres:17", container_name: rows}}, networks: {default: {name: shared, external: true}}}'
                start books <<< '{services: {web: {image: example/books, environment: {DB_HOST: rows}, volumes: [./data:/data]}}, networks: {default: {name: shared, external: true}}}'
                start feed <<< 'services: {web: {image: example/feed, volumes: [./data:/data]}}'
                join_all feed; app example/feed 2; app example/books 2
                rota windows add nights --start "$(date -u -d "-2 minutes" +%H:%M)" --daily --duration 3h --zone UTC
                printf '%s\\n' 'policies:' '  feed: {window: nights, apply: all}' '  books: {window: nights, apply: all}' >> /etc/rota/coordinator.yaml
                systemctl kill --signal HUP --kill-whom main rota-coordinator
                rota releases check || :
                """);
        await("rota rollouts list | grep -E 'feed.*succeeded'");
        await("rota status | grep 'container rows.*POLICY_BLOCKED'");
        assertThat(sh("cd /srv/feed; releases; cd /srv/books; releases")).isEqualTo("2\n1");
        sh(
                "sed -i '/^  books:/s/}/, allow_partial_rollback: true}/' /etc/rota/coordinator.yaml; systemctl kill --signal HUP --kill-whom main rota-coordinator");
        await("rota rollouts list | grep -E 'books.*succeeded'");
        sh("leave feed books store");
    }

    @Test
    void profilesPullPoliciesAndLocalBuilds() throws IOException, InterruptedException {
        String found = sh("""
                app example/kit 1 APP_MANUAL=yes; part example/models 1
                mkdir -p /srv/own; printf 'FROM example/models\\nENV OWN=1\\n' > /srv/own/Dockerfile
                DOCKER_BUILDKIT=0 docker build --quiet --tag example/own:1.0.0 /srv/own
                start own <<< 'services: {web: {build: ., image: "example/own:1.0.0"}}'
                docker run --rm -v /srv/kit/data:/data example/kit:1.0.0 db:migrate
                start kit --profile cpu <<'END'
                services:
                  web: {image: "example/kit:1.0.0", pull_policy: always, profiles: [cpu, gpu], depends_on: [cache], volumes: [./data:/data], ports: ["9002:8080"]}
                  cache: {image: "redis:alpine", profiles: [cpu, gpu]}
                  on-cpu: {image: "busybox:1", container_name: models, profiles: [cpu]}
                  on-gpu: {image: "busybox:1", container_name: models, profiles: [gpu]}
                END
                join_all kit; set_parameter kit migrate db:migrate; app example/kit 2 APP_MANUAL=yes
                """);
        assertThat(found).contains("Not joined: own/web: the service web builds its image");
        site.rota("upgrade kit" + YES, DONE);
        assertThat(sh("cd /srv/kit; export COMPOSE_PROFILES=cpu; stays; state web; leave kit own"))
                .contains("database 2 files 2");
    }

    @Test
    void aDatabaseOutsideTheMountsIsRefusedBeforeTheStop() throws IOException, InterruptedException {
        sh("""
                app example/board 1
                start board <<< 'services: {board: {image: example/board, volumes: ["./data:/data"]}}'
                cd /srv/board; docker compose exec -T board sh -c 'mkdir -p /var/lib/board; echo rows > /var/lib/board/board.db'
                join_all board; app example/board 2
                """);
        String before = sh("cd /srv/board; containers");
        assertThat(site.rota("upgrade board" + YES, REFUSED)).contains("board would lose /var/lib/board");
        assertThat(sh("cd /srv/board; containers")).isEqualTo(before);

        sh("set_parameter board skip /var/lib/board/board.db");
        assertThat(site.rota("upgrade board" + YES, DONE)).doesNotContain("spelling");
        sh("leave board");
    }

    @Test
    void aMountInTheOperatorsHome() throws IOException, InterruptedException {
        sh("""
                app example/stats 1; mkdir -p /home/ops
                HOME=/home/ops start stats <<< 'services: {stats: {image: example/stats, volumes: ["~/stats:/data"]}}'
                join_all stats; app example/stats 2
                """);
        site.rota("upgrade stats" + YES, DONE);
        sh("cd /srv/stats; docker compose --progress quiet down");
        site.rota("rollback stats --accept-loss --yes", DONE);
        assertThat(
                        sh(
                                "cd /srv/stats; HOME=/home/ops stays; state stats; ls -d /home/ops/stats/db.sqlite3; leave stats"))
                .isEqualTo("1 database 1 files 1\n/home/ops/stats/db.sqlite3");
    }

    @Test
    void aNoteAboutPythonHoldsNoContainer() throws IOException, InterruptedException {
        sh("""
                app example/chat 1
                start chat <<< 'services: {web: {image: example/chat, volumes: [./data:/data]}}'
                join_all chat; app example/chat 2
                mkdir -p /tmp/notes; cat > /tmp/notes/upgrade.md <<'END'
                # Upgrading to v2.0.0

                ## Minimum supported Python version

                The minimum supported Python version has been increased from v3.9 to v3.10.
                You will need Python 3.10 or later to run this release.
                END
                rota releases import compose.chat /tmp/notes
                """);
        assertThat(site.rota("upgrade chat" + YES, DONE)).doesNotContain("manual step");
        assertThat(sh("cd /srv/chat; releases; leave chat")).isEqualTo("2");
    }

    @Test
    void aNewIndexIsNoUpdateAndOldImagesAreRemoved() throws IOException, InterruptedException {
        sh("""
                app example/pins 1; wrap_in_index example/pins first
                start pins <<< 'services: {web: {image: example/pins, volumes: [./data:/data]}}'
                join_all pins; wrap_in_index example/pins second
                """);
        assertThat(site.rota("upgrade pins" + YES, REFUSED)).contains("ALREADY_THERE");

        List<String> images = new ArrayList<>();
        for (int release = 2; release <= 6; release++) {
            sh("app example/pins " + release);
            site.rota("upgrade pins" + YES, DONE);
            images.add(sh("cd /srv/pins; containers | xargs docker inspect -f '{{.Image}}'"));
        }
        assertThat(sh("docker image ls --all --quiet --no-trunc; leave pins"))
                .contains(images.subList(2, 5))
                .doesNotContain(images.subList(0, 2));
    }

    private void await(String script) {
        site.awaitOn(ComposeSite.FIRST, script);
    }

    private String sh(String script) throws IOException, InterruptedException {
        return site.sh(FIXTURE + script);
    }
}
