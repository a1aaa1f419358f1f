package dev.rota.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.agent.v1.Observation;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class IdleObservationTest {
    private long nanos;
    private final IdleObservation idle = new IdleObservation(() -> nanos);
    private Optional<String> fingerprint = Optional.of("a");
    private Observation product = Observation.newBuilder().setHealthy(true).build();
    private Runnable meanwhile = () -> {};
    private int real;

    @Test
    void aHealthyObservationIsRepeatedUntilSomethingChangesOrItIsOld() throws InterruptedException, ExecutionException {
        assertThat(realOfTwo()).isEqualTo(1);
        assertThat(realOfTwo()).isZero();
        fingerprint = Optional.of("b");
        assertThat(realOfTwo()).isEqualTo(1);
        idle.forget();
        assertThat(realOfTwo()).isEqualTo(1);
        nanos += IdleObservation.MAX_AGE.toNanos();
        assertThat(realOfTwo()).isEqualTo(1);
    }

    @Test
    void nothingDoubtfulIsRepeated() throws InterruptedException, ExecutionException {
        fingerprint = Optional.empty();
        assertThat(realOfTwo()).isEqualTo(2);
        fingerprint = Optional.of("a");
        product = product.toBuilder().addProblems("version: timed out").build();
        assertThat(realOfTwo()).isEqualTo(2);
        product = Observation.getDefaultInstance();
        assertThat(realOfTwo()).isEqualTo(2);
    }

    @Test
    void anObservationThatOverlapsAStepIsNotKept() throws InterruptedException, ExecutionException {
        meanwhile = idle::forget;

        assertThat(realOfTwo()).isEqualTo(2);
    }

    @Test
    void anObservationThatOverlapsAChangeIsNotKeptForTheEarlierState() throws InterruptedException, ExecutionException {
        meanwhile = () -> fingerprint = Optional.of("b");
        observe();
        fingerprint = Optional.of("a");
        observe();

        assertThat(real).isEqualTo(2);
    }

    private int realOfTwo() throws InterruptedException, ExecutionException {
        real = 0;
        observe();
        observe();
        return real;
    }

    private void observe() throws InterruptedException, ExecutionException {
        Observation seen = idle.get(() -> fingerprint, () -> {
            real++;
            meanwhile.run();
            return product;
        });
        assertThat(seen).isEqualTo(product);
    }
}
