package dev.rota.bench;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.NotesReader;
import dev.rota.coordinator.notes.RecipePhrases;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.text.NoteBytes;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Reading notes, beside bare decoding of the same bytes, and planning with and without notes. */
final class Notes implements Benchmark {
    private static final int MB = 1 << 20;
    private static final int PLANS = 200;
    private static final String DEMO_NOTES = "deploy/src/main/resources/dev/rota/demo/ejabberd/notes";
    private static final String PARAGRAPH = """
            ## Upgrade to 2.1

            If you use MySQL, add the new column before the first node is upgraded. A rolling upgrade is possible, and nodes of both
            releases can run side by side for a while.

            - Erlang/OTP 25 or newer is required.
            - Restart the proxy afterwards.

            ```sql
            ALTER TABLE archive ADD COLUMN origin text NOT NULL DEFAULT '';
            ```

            """;

    @Override
    public String name() {
        return "notes";
    }

    @Override
    public void run(Ground ground) throws Exception {
        for (int size : new int[] {1, 10}) {
            byte[] note = note(size * MB);
            Rates.print(
                    "notes read, MB a second, one note of " + size + " MB",
                    Rates.best(() -> reading(note)),
                    Rates.best(() -> decoding(note)));
        }
        try (LargeCluster cluster = new LargeCluster(ground, 10, Map.of())) {
            Operator operator = cluster.operator();
            operator.addRelease(LargeCluster.PRODUCT, "23.01");
            operator.upgrade(LargeCluster.upgradeTo("23.01"), Duration.ofMinutes(2));
            operator.addRelease(LargeCluster.PRODUCT, "24.12");
            double without = Rates.best(() -> planning(operator));
            operator.importNotes(
                    LargeCluster.PRODUCT,
                    ground.repository().resolve(System.getenv().getOrDefault("ROTA_BENCH_NOTES", DEMO_NOTES)));
            Rates.print(
                    "repeated plans a second, with ejabberd's notes", Rates.best(() -> planning(operator)), without);
        }
    }

    private static double planning(Operator operator) {
        long start = System.nanoTime();
        for (int i = 0; i < PLANS; i++) {
            operator.plan(CreatePlanRequest.newBuilder()
                    .setCluster(LargeCluster.NAME)
                    .setTo("24.12")
                    .setMode("full-stop"));
        }
        return Rates.perSecond(PLANS, start);
    }

    private static double reading(byte[] note) {
        NotesReader reader = new NotesReader(RecipePhrases.general("demo"));
        long start = System.nanoTime();
        reader.read(
                List.of(NoteBytes.decode("note.md", note)),
                new VersionHop(Version.parse("2.0"), Version.parse("2.1")),
                Assumptions.none());
        return Rates.perSecond((double) note.length / MB, start);
    }

    private static double decoding(byte[] note) {
        long start = System.nanoTime();
        int length = new String(note, StandardCharsets.UTF_8).length();
        double rate = Rates.perSecond((double) note.length / MB, start);
        return length == note.length ? rate : 0;
    }

    private static byte[] note(int size) {
        byte[] paragraph = PARAGRAPH.getBytes(StandardCharsets.UTF_8);
        byte[] note = new byte[size / paragraph.length * paragraph.length];
        for (int at = 0; at < note.length; at += paragraph.length) {
            System.arraycopy(paragraph, 0, note, at, paragraph.length);
        }
        return note;
    }
}
