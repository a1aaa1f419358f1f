package dev.rota.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Provokes the examples of the guides to rollbacks and holds, and compares the output with what they show. */
@Tag("soak")
class RecoveryGuidesIT {
    private static final String UPGRADE = "rota upgrade shop --stable 0s --yes --again test --to ";

    private final GuideSession guide;

    RecoveryGuidesIT(@TempDir Path directory) throws IOException, InterruptedException {
        guide = GuideSession.onTutorialCluster(directory);
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        guide.stopTutorialCluster();
    }

    @Test
    void theExamplesWorkAsWritten() throws IOException, InterruptedException {
        guide.run(0, "for v in 1.1 1.2; do rota releases add sample $v --file $DEMO/artifacts/sample-$v.tar.gz; done");
        rollbacks();
        holds();
        guide.assertFinished();
    }

    private void rollbacks() throws IOException, InterruptedException {
        guide.open("roll-back.md");
        guide.run(0, UPGRADE.replace(" --again test", "") + "1.1");
        guide.example("rota rollback", 0);
        guide.run(Scene.HELD, "echo 1.1 > $DEMO/n2/fault/start; " + UPGRADE + "1.1");
        guide.example("rota rollback", 0);
        guide.run(Scene.HELD, UPGRADE + "1.1 --mode full-stop");
        guide.example("rota rollback", Scene.REFUSED);
        guide.example("rota rollback", 0);
        guide.skip("rota nodes discard-data");
    }

    private void holds() throws IOException, InterruptedException {
        guide.open("resolve-a-hold.md");
        guide.run(Scene.HELD, UPGRADE + "1.1");
        guide.run(0, "rm $DEMO/n2/fault/start");
        guide.example("rota recover", 0);
        guide.run(Scene.HELD, "touch $DEMO/n2/fault/backup; " + UPGRADE.replace(" --again test", "") + "1.2");
        guide.example("rota recover", Scene.HELD);
        guide.run(0, "rm $DEMO/n2/fault/backup");
        guide.example("rota recover", 0);
        guide.run(Scene.HELD, "touch $DEMO/n2/fault/start; rota restart shop --mode full-stop --stable 0s --apply");
        guide.run(0, "rota rollouts abort shop; rm $DEMO/n2/fault/start");
        guide.example("rota recover", 0);
    }
}
