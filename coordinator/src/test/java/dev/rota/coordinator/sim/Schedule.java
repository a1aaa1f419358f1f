package dev.rota.coordinator.sim;

import dev.rota.coordinator.fixture.Situation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;

/** Virtual time: what is due next happens next, in an order that depends on nothing but the seed. */
public final class Schedule {
    private record Item(long atMs, long number, Runnable what) {}

    private final PriorityQueue<Item> items =
            new PriorityQueue<>(Comparator.comparingLong(Item::atMs).thenComparingLong(Item::number));
    private final Random random;
    private long nowMs;
    private long numbers;

    Schedule(long seed) {
        random = new Random(seed);
    }

    public void in(long delayMs, Runnable what) {
        items.add(new Item(nowMs + delayMs, numbers++, what));
    }

    /** Lets the next thing happen; false when there is none. */
    public boolean step() {
        Item next = items.poll();
        if (next == null) {
            return false;
        }
        nowMs = next.atMs();
        next.what().run();
        return true;
    }

    /** Leaves out a time in which nothing happens but what happens all the time; what is due later is due when it was. */
    public void skip(long untilMs) {
        long by = untilMs - nowMs;
        List<Item> all = new ArrayList<>(items);
        items.clear();
        all.forEach(i -> items.add(i.atMs() < untilMs ? new Item(i.atMs() + by, i.number(), i.what()) : i));
        nowMs = untilMs;
    }

    public long nowMs() {
        return nowMs;
    }

    public Instant now() {
        return Situation.T0.plusMillis(nowMs);
    }

    /** A number from 0 up to, not including, the bound. */
    public int random(int bound) {
        return random.nextInt(bound);
    }

    /** True about {@code percent} times out of a hundred. */
    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }
}
