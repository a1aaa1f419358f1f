package dev.rota.coordinator.web;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.Optional;

/**
 * Bounds the responses that are being rendered or are not read yet, and with them the console's memory. The limits are per operator, so
 * that one stalled client locks nobody else out. Thread-safe.
 */
final class ResponseLimits {
    /** A browser opens six connections. */
    static final int PAGES_PER_OPERATOR = 12;

    /** A report or log has megabytes. */
    static final int DOWNLOADS = 3;

    private final Multiset<String> pages = HashMultiset.create();
    private final Multiset<String> downloads = HashMultiset.create();

    /** Returns what to run once the response is sent or has failed; empty if it must not be started. */
    synchronized Optional<Runnable> admit(String operator, boolean download) {
        boolean full = download
                ? downloads.contains(operator) || downloads.size() >= DOWNLOADS
                : pages.count(operator) >= PAGES_PER_OPERATOR;
        if (full) {
            return Optional.empty();
        }
        Multiset<String> open = download ? downloads : pages;
        open.add(operator);
        return Optional.of(() -> release(open, operator));
    }

    private synchronized void release(Multiset<String> open, String operator) {
        open.remove(operator);
    }
}
