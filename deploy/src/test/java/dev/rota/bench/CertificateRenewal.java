package dev.rota.bench;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Processes;
import dev.rota.demo.Stage;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.e2e.EjabberdCertificates;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A new certificate on three packaged ejabberd nodes under the demo's load, activated alternately by systemctl and by Rota. */
public final class CertificateRenewal implements Benchmark {
    private static final int ROUNDS = 5;
    private static final int DAYS = 90;

    @Override
    public String name() {
        return "certificate";
    }

    @Override
    public void run(Ground ground) throws IOException, InterruptedException, Skipped {
        EjabberdUpgrades.isolated(CertificateRenewal.class, ground, "renewal");
    }

    /** Runs in the hosts' network. The arguments are the repository, the part and the work directory. */
    public static void main(String[] arguments) throws IOException, InterruptedException, Unavailable {
        Path directory = Path.of(arguments[2]);
        try (Processes processes = new Processes(directory);
                Stage stage = EjabberdUpgrades.stage(
                        new Ground(Path.of(arguments[0]), directory, processes), arguments[1], Optional.empty())) {
            stage.bringUp();
            stage.product().startLoad();
            measure(stage);
            System.out.println("  " + stage.product().stopLoad() + " "
                    + stage.product().reportExtras().get("xmpp"));
        }
    }

    private static void measure(Stage stage) throws IOException, InterruptedException {
        SystemdHosts hosts = stage.product().systemdHosts().orElseThrow();
        var certificates = new EjabberdCertificates(hosts, stage.product().nodes());
        double[] loop = new double[ROUNDS];
        double[] command = new double[ROUNDS];
        double[] rollout = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            String fingerprint = certificates.renew(DAYS);
            long begun = System.nanoTime();
            stage.rota().rota("reconfigure", "chat", "--apply", "--wait").orThrow("rota reconfigure");
            command[i] = (System.nanoTime() - begun) / 1e9;
            JsonObject ended = EjabberdUpgrades.saved(stage.rota().rollout(), "certificate");
            rollout[i] = (Json.number(ended, "productMs") + Json.number(ended, "overheadMs")) / 1000.0;
            requireServed(certificates, fingerprint);

            fingerprint = certificates.renew(DAYS);
            begun = System.nanoTime();
            for (String node : certificates.nodes()) {
                hosts.sh(node, "systemctl reload ejabberd");
            }
            loop[i] = (System.nanoTime() - begun) / 1e9;
            requireServed(certificates, fingerprint);
            print("  round " + (i + 1), loop[i], command[i], rollout[i]);
        }
        print("new certificate, medians (target: 4 times)", median(loop), median(command), median(rollout));
    }

    private static void requireServed(EjabberdCertificates certificates, String fingerprint)
            throws IOException, InterruptedException {
        for (String node : certificates.nodes()) {
            if (!certificates.served(node).equals(fingerprint)) {
                throw new IOException(node + " does not serve the new certificate");
            }
        }
    }

    private static double median(double[] seconds) {
        return Arrays.stream(seconds).sorted().toArray()[seconds.length / 2];
    }

    private static void print(String title, double loop, double command, double rollout) {
        System.out.printf(
                Locale.ROOT,
                "%s: systemctl reload %.2f s; rota reconfigure %.2f s, %.1f times; its rollout %.2f s, %.1f times; load average %.1f%n",
                title,
                loop,
                command,
                command / loop,
                rollout,
                rollout / loop,
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }
}
