package dev.rota.coordinator.web.view;

import com.google.protobuf.Timestamp;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.web.view.TimeScale.Span;
import dev.rota.wire.operator.v1.Availability;
import dev.rota.wire.operator.v1.Hold;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.ProbePeriod;
import dev.rota.wire.operator.v1.ProbeReport;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.StepRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lays out some nodes of a rollout, and the outside probe, against time. */
public final class Timeline {
    private static final int TICKS = 4;

    private final Rollout rollout;
    private final List<NodeProgress> nodes;
    private final long end;
    private final TimeScale scale;

    public Timeline(Rollout rollout, List<NodeProgress> nodes, Instant now) {
        this.rollout = rollout;
        this.nodes = nodes;
        long start = millis(rollout.getStartedAt());
        this.end = Math.max(start, rollout.hasEndedAt() ? millis(rollout.getEndedAt()) : now.toEpochMilli());
        this.scale = new TimeScale(
                new Span(start, end),
                nodes.stream()
                        .flatMap(node -> steps(node).stream())
                        .map(this::span)
                        .toList());
    }

    public List<NodeProgress> nodes() {
        return nodes;
    }

    /** A node's steps and gates by their start, including those in progress. The message of a gate is its name. */
    public static List<StepRecord> steps(NodeProgress node) {
        List<StepRecord> steps = new ArrayList<>(node.getStepsList());
        node.getGatesList()
                .forEach(gate -> steps.add(gate.toBuilder()
                        .setPhase(gate.getMessage() + " gate")
                        .clearMessage()
                        .build()));
        if (node.hasSince()
                && steps.stream().noneMatch(step -> step.getOutcome().equals("running"))) {
            steps.add(StepRecord.newBuilder()
                    .setPhase("gate")
                    .setOutcome("running")
                    .setStartedAt(node.getSince())
                    .setMessage(node.getDetail())
                    .build());
        }
        steps.sort(Comparator.comparingLong(step -> millis(step.getStartedAt())));
        return steps;
    }

    /** Such as {@code start #2 (rollback)}. */
    public static String name(StepRecord step) {
        return step.getPhase()
                + (step.getAttempt() > 1 ? " #" + step.getAttempt() : "")
                + (step.getBack() ? " (rollback)" : "");
    }

    /** A step's message and facts, one to a line. */
    public static String details(StepRecord step) {
        return Stream.concat(
                        Stream.of(step.getMessage()),
                        new TreeMap<>(step.getFactsMap())
                                .entrySet().stream().map(fact -> fact.getKey() + ": " + fact.getValue()))
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    public List<Bar> bars(NodeProgress node) {
        List<Bar> bars = new ArrayList<>();
        for (StepRecord step : steps(node)) {
            bars.add(bar(span(step), style(step), step.getPhase(), name(step) + ", " + step.getOutcome()));
        }
        if (rollout.hasHold() && node.getState().equals("held")) {
            Hold hold = rollout.getHold();
            bars.add(bar(new Span(millis(hold.getSince()), end), "held", "held", "held, " + hold.getCode()));
        }
        return bars;
    }

    private static String style(StepRecord step) {
        boolean running = step.getOutcome().equals("running");
        if (!running && !step.getOutcome().equals("done")) {
            return "failed";
        }
        String group = switch (step.getPhase()) {
            case "drain", "leave", "stop" -> "out";
            case "install", "migrate", "restore", "reload", "expand", "contract", "finalize" -> "change";
            case "start", "join", "undrain" -> "in";
            default -> step.getPhase().endsWith("gate") || step.getPhase().equals("verify") ? "gate" : "prepare";
        };
        return (step.getBack() ? "back" : group) + (running ? " running" : "");
    }

    /** The probe's row: available until the last recorded probe, except for the periods drawn over it. */
    public List<Bar> availability() {
        ProbeReport probe = rollout.getProbe();
        Availability total = probe.getTotal();
        List<Bar> bars = new ArrayList<>();
        Span watched = new Span(millis(rollout.getStartedAt()), millis(probe.getWatchedUntil()));
        if (total.getProbes() == 0) {
            return bars;
        }
        // Journals before feature level 7 have only totals.
        if (probe.getPeriodsCount() == 0 && (total.getFailed() > 0 || total.getHoles() > 0)) {
            return List.of(bar(watched, "unwatched", "times not recorded", Formats.availability(rollout)));
        }
        bars.add(bar(watched, "up", "", "probed"));
        for (ProbePeriod period : probe.getPeriodsList()) {
            String kind = period.getKind();
            bars.add(bar(new Span(millis(period.getFrom()), millis(period.getTo())), kind, kind, kind));
        }
        return bars;
    }

    /** The periods that are not drawn to scale. */
    public List<Bar> pauses() {
        return scale.shortened().stream()
                .map(span -> bar(span, "pause", Formats.elapsed(span.millis()), "not to scale"))
                .toList();
    }

    /** The times at evenly spaced positions, from edge to edge. */
    public List<String> ticks() {
        return IntStream.rangeClosed(0, TICKS)
                .mapToObj(i -> Formats.clock(Instant.ofEpochMilli(scale.time((double) i / TICKS))))
                .toList();
    }

    private Bar bar(Span span, String style, String name, String what) {
        return new Bar(
                scale.share(span.from()),
                scale.share(span.to()),
                style,
                name,
                what + ": " + Formats.elapsed(span.millis()) + " from "
                        + Formats.clock(Instant.ofEpochMilli(span.from())));
    }

    private Span span(StepRecord step) {
        return new Span(millis(step.getStartedAt()), step.hasFinishedAt() ? millis(step.getFinishedAt()) : end);
    }

    private static long millis(Timestamp time) {
        return TimeCodec.instant(time).toEpochMilli();
    }
}
