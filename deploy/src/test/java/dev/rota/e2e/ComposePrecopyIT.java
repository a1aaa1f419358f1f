package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.Scene.DONE;
import static dev.rota.e2e.Scene.ENDED_BADLY;
import static dev.rota.e2e.Scene.HELD;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups on real Docker whose bulk was archived before the stop. */
@Tag("web")
class ComposePrecopyIT {
    private static final String BACKUPS = "/var/lib/rota-agent/backups";

    @Test
    void aRollbackRestoresTheStoppedServiceAndNeedsTheBulk(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "outage", FIRST)) {
            site.sh("""
                    project 'cd /data/3/8x3000000; echo late > aa; busybox rm -f ab'
                    albums 1 3
                    chown -R 33:34 $library/2
                    image photos:2.0 2.0
                    image photos:3.0 3.0 'busybox rm -r /data/1; echo 3 > /data/2/8x3000000/aa; exit 1'
                    """);
            site.join(FIRST, site.joinCommand("photos") + " --recipe compose.photos --parameter compose=project/web");
            site.add("compose.photos", "2.0", "photos:2.0");
            site.add("compose.photos", "3.0", "photos:3.0");
            String stopped = site.sh("settle; contents 1 2") + "\nlate\n7";
            String state = "contents 1 2; cd $library/3/8x3000000; cat aa; ls | wc -l";

            assertThat(site.rota("upgrade photos --yes --stable 0s --to 3.0", ENDED_BADLY))
                    .contains("rolled back");

            assertThat(site.sh(state)).isEqualTo(stopped);
            assertThat(
                            site.sh(
                                    "cd " + BACKUPS
                                            + "; find . -name .precopy; find */n1 -maxdepth 2 -name index | wc -l; find */n1 -maxdepth 1 -size +1M"))
                    .isEqualTo("1");
            assertThat(site.rota("nodes backups", DONE)).contains("MiB");

            site.sh("settle");
            site.rota("upgrade photos --yes --stable 0s --to 2.0", DONE);
            site.sh("rm -r $library/2; ls -dt " + BACKUPS
                    + "/*/n1/*.bulk-* | head -n 1 > /srv/bulk; mv $(< /srv/bulk) /shared/away");
            String started = "docker inspect -f '{{.State.StartedAt}}' $(containers)";
            String before = site.sh(started);
            assertThat(site.apply("photos --rollback-of photos --accept-loss", HELD))
                    .contains("BACKUP_MISSING");
            assertThat(site.sh(started)).isEqualTo(before);

            site.sh("mv /shared/away $(< /srv/bulk)");
            site.retry("photos", DONE);
            assertThat(site.sh(state)).isEqualTo(stopped);
        }
    }
}
