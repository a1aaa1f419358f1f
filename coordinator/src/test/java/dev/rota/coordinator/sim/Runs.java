package dev.rota.coordinator.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Many runs, each alone in its thread, as many at once as there are processors. */
public final class Runs {
    private static final double NANOS_PER_SECOND = 1e9;

    /** A prime that divides none of the periods by which seeds choose their scenario and habits. */
    private static final int SAMPLE_EVERY = 11;

    private Runs() {}

    /** The seeds from 1 to this one. */
    public static List<Long> seeds(int count) {
        return LongStream.rangeClosed(1, count).boxed().toList();
    }

    /** The share of a full simulation's runs that every build makes: always the same, spread evenly. */
    static <T> List<T> sample(List<T> all) {
        return sample(all, SAMPLE_EVERY);
    }

    static <T> List<T> sample(List<T> all, int every) {
        return IntStream.iterate(0, i -> i < all.size(), i -> i + every)
                .mapToObj(all::get)
                .toList();
    }

    /** What became of each, in their order; prints how many there were and how quick they were. */
    public static <T, R> List<R> inParallel(String name, List<T> runs, Function<T, R> run) {
        ExecutorService pool = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        long start = System.nanoTime();
        try {
            List<Future<R>> pending = new ArrayList<>();
            runs.forEach(r -> pending.add(pool.submit(() -> run.apply(r))));
            List<R> results = new ArrayList<>();
            for (Future<R> p : pending) {
                results.add(p.get());
            }
            double seconds = (System.nanoTime() - start) / NANOS_PER_SECOND;
            System.out.printf(
                    "%s: %d runs in %.1f s = %.0f runs/min%n", name, runs.size(), seconds, runs.size() * 60 / seconds);
            return results;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new AssertionError(cause.getMessage(), cause);
        } finally {
            pool.shutdownNow();
        }
    }
}
