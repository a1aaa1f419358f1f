package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.SampleModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of the guides that need no particular product. */
@Tag("engine")
class GuidesIT {
    private static final int DENIED = 8;
    private static final String CALENDAR = """
            BEGIN:VCALENDAR
            VERSION:2.0
            BEGIN:VEVENT
            UID:1@example.org
            SUMMARY:Inventory
            DTSTART:%1$s0601T020000Z
            DTEND:%1$s0601T060000Z
            END:VEVENT
            END:VCALENDAR
            """;

    private final Path directory;
    private final GuideSession guide;

    GuidesIT(@TempDir Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        guide = GuideSession.onTutorialCluster(directory);
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        guide.stopTutorialCluster();
    }

    @Test
    void theGuidesToUpgradesWorkAsWritten() throws IOException, InterruptedException {
        guide.run(0, "rota releases add sample 1.1 --file $DEMO/artifacts/sample-1.1.tar.gz");
        review();
        rehearse();
        upgrade();
        windows();
        guide.assertFinished();
    }

    @Test
    void theOtherGuidesWorkAsWritten() throws IOException, InterruptedException {
        census();
        reload();
        console();
        teams();
        recipe();
        install();
        guide.assertFinished();
    }

    private void review() throws IOException, InterruptedException {
        guide.open("review-notes.md");
        Files.writeString(Files.createDirectory(directory.resolve("notes")).resolve("1.1.md"), """
                # Sample 1.1

                Rolling upgrades from 1.0 to 1.1 are supported.

                ## Sessions

                Sessions in the old format are converted when they are first read by an upgraded node.
                """);
        guide.run(0, "rota releases import sample notes");
        guide.example("rota releases review", 0);
        guide.example("rota releases review", 0);
    }

    private void rehearse() throws IOException, InterruptedException {
        guide.open("rehearse.md");
        guide.example("rota plan", 0);
        assertThat(guide.example("rota rehearse", 0)).contains("on a copy of n2");
        guide.set("rota upgrade shop", "rota upgrade shop --yes --stable 0s");
        guide.example("rota upgrade", 0);
        assertRuns("1.1");
    }

    private void upgrade() throws IOException, InterruptedException {
        guide.open("upgrade.md");
        // FreshHostsIT, ComposeReadmeIT and RabbitIT have the products that these need.
        guide.skip("rota upgrade chat");
        guide.skip("rota upgrade --all");
        guide.skip("rota upgrade queue");
        guide.skip("rota rollouts finalize");
        guide.set("--package ejabberd=24.12-3~bpo12+1", "--file $DEMO/artifacts/sample-1.2.tar.gz");
        guide.set("--to 24.12", "--to 1.2 --stable 0s");
        guide.set("ejabberd 24.12", "sample 1.2");
        guide.set("ejabberd DIRECTORY", "sample " + Scene.repository().resolve("deploy/sample/notes"));
        guide.set("chat", "shop");
        guide.example("rota releases add", 0);
        guide.example("rota releases import", 0);
        for (String command : List.of("plan", "apply", "rollouts watch", "logs", "why", "rollouts report", "doctor")) {
            guide.example("rota " + command, 0);
        }
        assertRuns("1.2");
    }

    /** The dates are moved, so that the window is closed and the freeze lies ahead whenever this runs. */
    private void windows() throws IOException, InterruptedException {
        guide.open("windows.md");
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        String weekday = DateTimeFormatter.ofPattern("EEE", Locale.ENGLISH).format(today.plusDays(4));
        guide.set("--weekly sun", "--weekly " + weekday.toLowerCase(Locale.ROOT));
        guide.run(0, "rota releases add sample 2.0 --file $DEMO/artifacts/sample-2.0.tar.gz");
        guide.example("rota windows add", 0);
        guide.example("rota plan", 0);
        guide.example("rota apply", 0);
        guide.run(0, "rota rollouts abort shop");

        int year = today.getYear() + 1;
        guide.set("2027-12-21 --to 2028-01-03", year + "-12-21 --to " + (year + 1) + "-01-03");
        guide.example("rota freezes add", 0);
        guide.example("rota freezes add", 0);
        guide.example("rota freezes remove", 0);
        guide.example("rota hold --all", 0);
        guide.example("rota hold --release", 0);

        for (String file : List.of("maintenance.ics", "holidays.ics")) {
            Files.writeString(directory.resolve(file), CALENDAR.formatted(year));
        }
        guide.set(
                "https://calendar.example.org/ops.ics",
                directory.resolve("holidays.ics").toUri());
        guide.example("rota windows import", 0);
        guide.example("rota freezes import", 0);
        guide.example("curl", 0);
        assertThat(guide.run(0, "rota freezes")).contains("inventory").doesNotContain("end-of-year");
    }

    private void census() throws IOException, InterruptedException {
        guide.open("census.md");
        guide.example("rota restart", 0);
        // EjabberdCensusIT provokes this hold.
        guide.skip("rota why chat");
    }

    private void reload() throws IOException, InterruptedException {
        guide.open("reload.md");
        SampleModules.write(directory.resolve("modules"), "Greeter", "hullo", "hello");
        guide.set("rota reload shop", "rota reload shop --stable 0s");
        guide.example("rota reload shop --from modules", 0);

        guide.set("shop-7", reloadOneNode("howdy") + " --yes");
        assertThat(guide.example("rota nodes modules", 0)).contains("Greeter");
        guide.example("rota rollback", 0);
        guide.set("shop-7", reloadOneNode("salut"));
        guide.run(0, "rota apply --wait " + planIn(guide.example("rota reload shop --from", 0)));
        guide.run(0, "rota doctor");

        guide.run(0, "for file in $DEMO/n?/current/modules/Greeter.class; do cp modules/Greeter.class $file; done");
        assertThat(guide.example("rota reload shop", 0)).contains("Greeter");
    }

    /** Returns the id of the rollout. */
    private String reloadOneNode(String greeting) throws IOException, InterruptedException {
        SampleModules.write(directory.resolve(greeting), "Greeter", "hullo", greeting);
        return TranscriptsIT.find(
                "rollout (shop-\\d+)",
                guide.run(0, "rota reload shop --nodes n1 --stable 0s --apply --from " + greeting));
    }

    private void console() throws IOException, InterruptedException {
        guide.open("console.md");
        guide.set("chat", "shop");
        // ConsoleIT follows this link.
        guide.skip("rota console");
        guide.example("rota rollouts report", 0);
        assertThat(directory.resolve("shop.html")).content().contains("Greeter");
    }

    private void teams() throws IOException, InterruptedException {
        guide.open("teams.md");
        guide.run(0, "for name in wiki blog; do rota nodes add $name $name --recipe sample; done");
        String join = TranscriptsIT.find("(?m)^(rota join .*)", guide.example("rota tokens create", 0));
        guide.run(0, join + " --identity web");
        guide.set("rota restart", "rota --identity web restart");
        guide.example("rota restart", DENIED);
    }

    private void recipe() throws IOException, InterruptedException {
        guide.open("write-a-recipe.md");
        guide.example("rota recipes new", 0);
        guide.example("rota recipes lint", 0);
        Files.copy(Scene.repository().resolve("deploy/doc/examples/rabbitmq.yaml"), directory.resolve("rabbitmq.yaml"));
        assertThat(guide.example("rota-agent try", 0)).contains("rabbitmq-upgrade");
        // This one asks RabbitMQ, not Rota.
        guide.skip("curl");
    }

    private void install() throws IOException, InterruptedException {
        guide.open("install.md");
        // FreshHostsIT installs with tokens.
        for (String start : List.of(
                "apt-get", "rota-coordinator init", "rota tokens", "rota nodes", "rota doctor", "rota-agent join")) {
            guide.skip(start);
        }
        guide.set("/var/lib/rota", "data");
        guide.set("~/.config/rota/identity", "ops");
        guide.example("rota-coordinator init --data", 0);
        guide.example("rota-coordinator issue agent", 0);
        guide.example("rota-coordinator issue operator", 0);
        assertThat(directory.resolve("n1/key.pem")).exists();
        assertThat(directory.resolve("ops/key.pem")).exists();
    }

    private void assertRuns(String version) throws IOException, InterruptedException {
        assertThat(guide.run(0, "rota nodes").lines().skip(1))
                .hasSize(3)
                .allMatch(line -> line.contains(" " + version + " "));
    }

    private static String planIn(String output) {
        return TranscriptsIT.find("(?m)^plan (\\w+)", output);
    }
}
