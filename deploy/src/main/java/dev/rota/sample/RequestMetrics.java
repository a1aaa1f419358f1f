package dev.rota.sample;

import java.util.concurrent.atomic.AtomicLong;

/** Counts the requests of clients since the node started, for Prometheus. */
final class RequestMetrics {
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();

    /** Counts a request and returns its number, from 1. */
    long request() {
        return requests.incrementAndGet();
    }

    void error() {
        errors.incrementAndGet();
    }

    /** The counters in the text exposition format. */
    String text() {
        return """
                # HELP sample_requests_total Requests for keys.
                # TYPE sample_requests_total counter
                sample_requests_total %s
                # HELP sample_request_errors_total Requests for keys that ended with a server error.
                # TYPE sample_request_errors_total counter
                sample_request_errors_total %s
                """.formatted(requests.get(), errors.get());
    }
}
