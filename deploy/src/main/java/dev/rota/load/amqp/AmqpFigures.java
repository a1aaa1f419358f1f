package dev.rota.load.amqp;

/**
 * The message counts of an AMQP load.
 *
 * @param queues the number of quorum queues
 * @param confirmed messages that the broker confirmed
 * @param received confirmed messages that were consumed
 * @param repeated messages delivered more than once, as happens after a lost connection
 * @param reconnects how often a client failed over to another node
 * @param refused messages that no node confirmed in time, although all were tried
 * @param maxGapMs the longest time without a confirm on a queue
 */
public record AmqpFigures(
        int queues, long confirmed, long received, long repeated, long reconnects, long refused, long maxGapMs) {
    /** Confirmed messages that were never delivered. */
    public long lost() {
        return confirmed - received;
    }
}
