package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.ENDED_BADLY;
import static dev.rota.e2e.StandinScene.HELD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Json;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rollbacks on real Docker while another container and the host write into the service's mounts. */
@Tag("engine")
class ComposeRestoreIT {
    private static final String UPGRADE = "upgrade tv --yes --stable 0s --to ";

    @Test
    void noWrittenFileIsLostAlsoIfTheAgentIsKilled(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "writers", FIRST)) {
            prepare(site);
            assertThat(site.rota(UPGRADE + "3.0", ENDED_BADLY))
                    .contains("web:/data (30 MB)", "does not restore web:/downloads", "restore_shared")
                    .contains("web:/downloads was not restored", "/srv/disk/.rota-replaced-", "still uses")
                    .doesNotContain("is lost", "skip names");
            assertRestored(site);
            assertThat(site.sh("cat $disk/.rota-replaced-*/1$disk/{settings,data/schema}"))
                    .isEqualTo("3\n3");

            site.sh("touch /srv/pause");
            site.sh("begin_failing_upgrade");
            site.awaitOn(FIRST, "[ -e /srv/paused ]");
            site.sh("docker rm -f downloader; docker run -d --name late -v $disk/tv:/s $registry/tv:1.0");
            site.sh("systemctl kill --signal KILL --kill-whom all rota-agent; rm /srv/pause");
            assertThat(site.rota("rollouts watch tv", HELD)).contains("late can now write to web:/tv");
            site.sh("docker rm -f late");
            site.retry("tv", ENDED_BADLY);
            assertRestored(site);
        }
    }

    @Test
    void aFullDiskLosesNothing(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "writers", FIRST)) {
            prepare(site);
            String started = "docker inspect -f '{{.State.StartedAt}}' $(containers)";
            String before = site.sh(started);
            site.sh("leave_free 190");
            assertThat(site.rota(UPGRADE + "3.0", Scene.REFUSED))
                    .contains("NO_ROOM", "/srv/disk", "for the restored files");
            assertThat(site.sh(started)).isEqualTo(before);

            // First no inode is left between two mounts, then no room for unpacking a large file that differs.
            site.sh("rm $disk/filler; touch /srv/pause");
            site.sh("begin_failing_upgrade");
            site.awaitOn(FIRST, "[ -e /srv/paused ]");
            site.sh("""
                    mount -o remount,nr_inodes=$(($(df --output=iused $disk | tail -n 1) + 100)) $disk
                    mkdir $disk/full; ! touch $disk/full/{1..100} 2>/dev/null
                    rm /srv/pause
                    """);
            assertThat(site.rota("rollouts watch tv", HELD)).contains("No space left");
            site.sh("mount -o remount,nr_inodes=1m $disk; touch $disk/data/large; leave_free 215");
            assertThat(site.retry("tv", HELD)).contains("limits.disk_floor");
            assertThat(site.sh("lost; rm $disk/filler")).isEmpty();
            site.retry("tv", ENDED_BADLY);
            assertRestored(site);
        }
    }

    @Test
    void laterSkipsAndWritersAreRespected(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "writers", FIRST)) {
            prepare(site);
            site.sh("mkdir $disk/data/notes $disk/tv/new; echo old > $disk/data/notes/a");
            site.add("compose", "2.0", "tv:2.0");
            site.rota(UPGRADE + "2.0", DONE);
            site.sh("""
                    echo new | tee $disk/{data/notes,consume,downloads}/a
                    sed -i 's,/media,/media /consume /data/notes /inbx,' /etc/rota/agent.yaml
                    sed -i 's,cache:/cache,&\\, /srv/extra:/extra,' compose.yaml
                    docker compose --progress quiet up -d
                    systemctl restart rota-agent
                    touch $disk/data/large
                    leave_free 220
                    """);
            site.awaitOn(FIRST, "rota plan tv --rollback-of tv --accept-loss");
            String rollback = "plan tv --rollback-of tv --accept-loss --no-backup --stable 0s";
            String plan = site.sh("rota " + rollback + " -o json");
            assertThat(plan)
                    .contains("skip names /inbx", "does not restore web:/extra")
                    .doesNotContain("skip names /data")
                    .doesNotContainPattern("replaces the content.*/extra");
            String apply = "apply --wait " + Json.text(Json.parse(plan), "id");

            site.sh("docker stop -t 0 downloader");
            assertThat(site.refused(FIRST, "rota " + apply)).contains("STALE", "mounts");
            assertThat(site.rota(rollback + " --dry-run", DONE)).contains("stopped container downloader");
            site.sh("docker start downloader; docker run -d --name late -v $disk/tv/new:/data $registry/tv:1.0");
            assertThat(site.refused(FIRST, "rota " + apply)).contains("STALE", "mounts");
            site.sh("docker stop late");
            assertThat(site.rota(apply, HELD)).contains("for the restored files");
            site.sh("rm $disk/filler; docker start late");
            assertThat(site.retry("tv", HELD)).contains("late can now write to web:/tv");
            assertThat(site.sh("state")).startsWith("2.0 2");

            site.sh("docker rm -f late");
            site.retry("tv", DONE);
            // --no-backup has given up the downloader's files in /cache.
            site.sh("docker rm -f downloader; sed -i /cache/d /srv/written/container");
            assertRestored(site);
            assertThat(site.sh("cat $disk/{data/notes,consume,downloads}/a | xargs"))
                    .isEqualTo("new new new");
        }
    }

    private static void prepare(ComposeSite site) throws IOException, InterruptedException {
        site.sh("project");
        site.join(
                FIRST,
                site.joinCommand("tv") + " --recipe compose --parameter compose=project/web"
                        + " --parameter url=http://127.0.0.1:8080/version --parameter skip=/media --parameter restore_shared=/cache");
        site.add("compose", "3.0", "tv:3.0");
        site.sh("start_writers");
        assertThat(site.rota("plan tv --to 3.0 --dry-run", DONE)).contains("not promised", "web:/downloads");
        site.rota("data accept tv web:/downloads", DONE);
    }

    private static void assertRestored(ComposeSite site) throws IOException, InterruptedException {
        assertThat(site.sh("state")).isEqualTo("1.0 1 old old film");
        assertThat(site.sh("lost; find $disk /var/lib/rota-agent -name '.unpacked-*' -o -name '.new-*'"))
                .isEmpty();
        site.sh("[ $disk/tv/film -ef $disk/downloads/film ]");
    }
}
