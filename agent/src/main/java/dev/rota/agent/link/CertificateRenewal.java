package dev.rota.agent.link;

import dev.rota.enrollment.IdentityFiles;
import dev.rota.enrollment.LeaderCalls;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.wire.enrollment.v1.RenewCertificateRequest;
import dev.rota.wire.enrollment.v1.RenewalGrpc;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renews the agent's certificate in the last third of its lifetime. The link uses the new one from its next connection on. */
public final class CertificateRenewal implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(5);
    private static final Duration INTERVAL = Duration.ofHours(1);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(20);

    private final Supplier<IdentityFiles> identity;
    private final Supplier<List<String>> coordinators;
    private final Function<IdentityFiles, TlsChannels> connector;
    private final Clock clock;

    public CertificateRenewal(
            Supplier<IdentityFiles> identity,
            Supplier<List<String>> coordinators,
            Function<IdentityFiles, TlsChannels> connector,
            Clock clock) {
        this.connector = connector;
        this.identity = identity;
        this.coordinators = coordinators;
        this.clock = clock;
    }

    /** Runs until the thread is interrupted. */
    @Override
    public void run() {
        Duration retry = FIRST_RETRY;
        try {
            while (true) {
                Duration pause = INTERVAL;
                try {
                    renewIfDue();
                    retry = FIRST_RETRY;
                } catch (IOException | RuntimeException e) {
                    LOG.warn("the certificate was not renewed: {}", e.getMessage());
                    pause = retry;
                    retry = Collections.min(List.of(retry.multipliedBy(2), INTERVAL));
                }
                TimeUnit.MILLISECONDS.sleep(pause.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void renewIfDue() throws IOException, InterruptedException {
        IdentityFiles files = identity.get();
        if (!RotaCertificates.isDueForRenewal(files.leaf(), clock.instant())) {
            return;
        }
        files.requireRenewable();
        try (TlsChannels channels = connector.apply(files)) {
            files.renew(LeaderCalls.call(
                    coordinators.get(),
                    address -> channels.open(address, Runnable::run),
                    channel -> RenewalGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(CALL_LIMIT)
                            .renewCertificate(RenewCertificateRequest.getDefaultInstance())
                            .getCertificate()));
        }
        LOG.info(
                "renewed the certificate; it is valid until {}",
                files.leaf().getNotAfter().toInstant());
    }
}
