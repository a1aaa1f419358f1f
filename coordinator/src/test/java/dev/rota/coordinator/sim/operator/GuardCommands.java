package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.Client.ADMIN;

import com.google.protobuf.ByteString;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.operator.v1.AddFreezeRequest;
import dev.rota.wire.operator.v1.AddReleaseRequest;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.ApprovePlanRequest;
import dev.rota.wire.operator.v1.CancelRehearsalRequest;
import dev.rota.wire.operator.v1.CheckReleasesRequest;
import dev.rota.wire.operator.v1.FetchReleaseRequest;
import dev.rota.wire.operator.v1.GetRehearsalRequest;
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.ImportNotesRequest;
import dev.rota.wire.operator.v1.NoteFile;
import dev.rota.wire.operator.v1.NotesHeader;
import dev.rota.wire.operator.v1.OverrideRehearsalRequest;
import dev.rota.wire.operator.v1.RecordReviewRequest;
import dev.rota.wire.operator.v1.Rehearsal;
import dev.rota.wire.operator.v1.RejectPlanRequest;
import dev.rota.wire.operator.v1.ReleaseAllRequest;
import dev.rota.wire.operator.v1.ReleaseHeader;
import dev.rota.wire.operator.v1.RemoveFromCalendarRequest;
import dev.rota.wire.operator.v1.RemoveReleaseRequest;
import dev.rota.wire.operator.v1.RevokeIdentityRequest;
import dev.rota.wire.operator.v1.StartRehearsalRequest;
import dev.rota.wire.operator.v1.WithdrawReleaseRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The commands that set or meet a {@link Requirements requirement}: the catalogue, reviews, rehearsals, approvals and the calendar. */
final class GuardCommands {

    private static final int WINDOW_OPENS_IN_S = 60;

    private final OperatorWorld world;
    private final Client client;
    private final Requirements requirements;
    /** The number of the second operator. A revoked one is succeeded by the next. */
    private int approver = 1;

    GuardCommands(OperatorWorld world, Client client) {
        this.world = world;
        this.client = client;
        this.requirements = world.requirements();
    }

    void run(Arguments a) throws Refusal {
        switch (a.at(1) + " " + a.at(2)) {
            case "releases add" -> addRelease(a.at(4));
            case "releases check" ->
                world.source()
                        .checked(client.call(
                                        "CheckReleases",
                                        (s, id) -> s.sources().check(ADMIN, CheckReleasesRequest.getDefaultInstance()))
                                .getClusters(0));
            case "releases fetch" -> fetch(a.at(3), a.at(4));
            case "releases import" -> importNotes(a.has("silent"));
            case "releases withdraw" -> {
                var q = WithdrawReleaseRequest.newBuilder()
                        .setProduct(world.product())
                        .setVersion(a.at(4))
                        .setReason("broken");
                try {
                    client.call(
                            "WithdrawRelease",
                            (s, id) -> s.api()
                                    .releases()
                                    .withdraw(ADMIN, q.setRequestId(id).build()));
                } catch (Refusal no) {
                    world.source().notWithdrawn(a.at(4), no);
                    throw no;
                }
                world.source().withdrawn(a.at(4), true);
                requirements.impose(Requirements.withdrawn(a.at(4)));
            }
            case "releases remove" -> {
                var q = RemoveReleaseRequest.newBuilder()
                        .setProduct(world.product())
                        .setVersion(a.at(4));
                client.call(
                        "RemoveRelease",
                        (s, id) -> s.api()
                                .releases()
                                .remove(ADMIN, q.setRequestId(id).build()));
                requirements.impose(Requirements.withdrawn(a.at(4)));
            }
            case "releases review" -> review(a.value("--from"), a.at(4), a.has("--full-stop"));
            case "identities revoke" -> {
                var q = RevokeIdentityRequest.newBuilder()
                        .setName(a.has("author") ? ScriptCommands.AUTHOR.name() : "bob" + approver++)
                        .setKind("operator")
                        .setReason("left");
                client.call(
                        "RevokeIdentity",
                        (s, id) ->
                                s.identities().revoke(ADMIN, q.setRequestId(id).build()));
                requirements.impose(Requirements.revoked(q.getName()));
            }
            case "freezes add" -> {
                AddFreezeRequest.Builder q = AddFreezeRequest.newBuilder().setReplace(true);
                q.getFreezeBuilder()
                        .setName("sale")
                        .setReason("sale")
                        .setTo(TimeCodec.timestamp(world.schedule().now().plus(Duration.ofDays(2))));
                client.call(
                        "AddFreeze",
                        (s, id) -> s.api()
                                .calendar()
                                .addFreeze(ADMIN, q.setRequestId(id).build()));
                requirements.impose(Requirements.FREEZE);
            }
            case "freezes remove" -> {
                var q = RemoveFromCalendarRequest.newBuilder().setName("sale");
                requirements.lift(Requirements.FREEZE);
                client.call(
                        "RemoveFreeze",
                        (s, id) -> s.api()
                                .calendar()
                                .removeFreeze(ADMIN, q.setRequestId(id).build()));
            }
            case "hold --all" -> {
                var q = HoldAllRequest.newBuilder().setReason("incident");
                client.call(
                        "HoldAll",
                        (s, id) -> s.api()
                                .calendar()
                                .holdAll(ADMIN, q.setRequestId(id).build()));
                requirements.impose(Requirements.HOLD);
            }
            case "hold --release" -> {
                requirements.lift(Requirements.HOLD);
                client.call(
                        "ReleaseAll",
                        (s, id) -> s.api()
                                .calendar()
                                .releaseAll(
                                        ADMIN,
                                        ReleaseAllRequest.newBuilder()
                                                .setRequestId(id)
                                                .build()));
            }
            case "windows add" -> addWindow(a.has("--short"), a.has("--replace"));
            case "windows remove" -> {
                var q = RemoveFromCalendarRequest.newBuilder().setName("night");
                client.call(
                        "RemoveWindow",
                        (s, id) -> s.api()
                                .calendar()
                                .removeWindow(ADMIN, q.setRequestId(id).build()));
            }
            case "rehearse cancel" -> {
                var q = CancelRehearsalRequest.newBuilder().setSubject(a.at(3));
                client.call(
                        "CancelRehearsal",
                        (s, id) ->
                                s.rehearsals().cancel(ADMIN, q.setRequestId(id).build()));
            }
            case "rehearse override" -> {
                var q = OverrideRehearsalRequest.newBuilder()
                        .setSubject(a.at(3))
                        .setReason("understood");
                requirements.lift("rehearsal");
                client.call(
                        "OverrideRehearsal",
                        (s, id) -> s.rehearsals()
                                .override(ADMIN, q.setRequestId(id).build()));
            }
            default -> {
                if (!a.at(1).equals("rehearse") || a.at(2).equals("show")) {
                    throw Commands.unknown(a);
                }
                rehearse(a.at(2), a.has("--wait"));
            }
        }
    }

    void approve(String planRef) throws Refusal {
        String name = "bob" + approver;
        var q = ApprovePlanRequest.newBuilder().setPlanId(planRef);
        // A waiting rollout may start before the answer arrives.
        Stream.concat(
                        world.committed().plans().keySet().stream(),
                        world.active().stream().map(r -> r.plan().id()))
                .filter(id -> id.startsWith(planRef))
                .forEach(id -> requirements.approve(id, name));
        client.call(
                "ApprovePlan",
                (s, id) -> s.approvals()
                        .approve(
                                new Identity.Operator(name, Role.OPERATOR),
                                q.setRequestId(id).build()));
    }

    void reject(String planRef) throws Refusal {
        var q = RejectPlanRequest.newBuilder().setPlanId(planRef).setReason("not this one");
        var plan = client.call(
                "RejectPlan",
                (s, id) -> s.approvals()
                        .reject(
                                new Identity.Operator("bob" + approver, Role.OPERATOR),
                                q.setRequestId(id).build()));
        requirements.impose(Requirements.rejected(plan.getId()));
        Optional.ofNullable(world.committed().plans().get(plan.getId())).ifPresent(world.source()::rejected);
    }

    private void fetch(String cluster, String version) throws Refusal {
        var q = FetchReleaseRequest.newBuilder().setCluster(cluster).setVersion(version);
        try {
            client.call("FetchRelease", (s, id) -> s.sources().fetch(ADMIN, q.build()));
        } catch (Refusal no) {
            world.source().notFetched(version, no);
            throw no;
        }
        world.source().withdrawn(version, false);
    }

    private void addRelease(String version) throws Refusal {
        byte[] bytes = ShopNode.artifact(ShopSteps.release(version));
        ReleaseHeader.Builder header = ReleaseHeader.newBuilder()
                .setProduct(world.product())
                .setVersion(version)
                .setFileName("shop.bin")
                .setSizeBytes(bytes.length)
                .setSha256(Digest.sha256(bytes));
        client.call("AddRelease", (s, id) -> {
            var upload = s.api().releases().add(ADMIN);
            upload.accept(AddReleaseRequest.newBuilder()
                    .setHeader(header.setRequestId(id))
                    .build());
            upload.accept(AddReleaseRequest.newBuilder()
                    .setData(ByteString.copyFrom(bytes))
                    .build());
            requirements.lift(Requirements.withdrawn(version));
            world.source().withdrawn(version, false);
            return upload.finish();
        });
    }

    /** Imports notes that forbid a soft upgrade from 1.0 to 2.0. */
    private void importNotes(boolean silent) throws Refusal {
        if (silent) {
            requirements.silentNotes("3.0");
        }
        ByteString text = ByteString.copyFromUtf8(silent ? "# 3.0\n\nFaster.\n" : """
                # Upgrade to shop 2.0

                A rolling upgrade is not supported. All nodes must be stopped.

                The nodes use a new protocol, and the format of the session table is different.
                """);
        NoteFile file = NoteFile.newBuilder()
                .setPath(silent ? "3.0.md" : "2.0.md")
                .setSizeBytes(text.size())
                .setSha256(Digest.sha256(text.toByteArray()))
                .build();
        client.call("ImportNotes", (s, id) -> {
            var upload = s.api().releases().importNotes(ADMIN);
            upload.accept(ImportNotesRequest.newBuilder()
                    .setHeader(NotesHeader.newBuilder().setRequestId(id).setProduct(world.product()))
                    .build());
            upload.accept(ImportNotesRequest.newBuilder().setNote(file).build());
            upload.accept(ImportNotesRequest.newBuilder().setData(text).build());
            return upload.finish();
        });
        if (!silent) {
            requirements.impose(Requirements.banned("1.0", "2.0"));
        }
    }

    private void review(String from, String to, boolean ban) throws Refusal {
        var q = RecordReviewRequest.newBuilder()
                .setProduct(world.product())
                .setFrom(from)
                .setVersion(to)
                .setVerdict(ban ? "full-stop" : "accept")
                .setReason("read");
        requirements.review(to);
        if (!ban) {
            requirements.lift(Requirements.banned(from, to));
        }
        client.call(
                "RecordReview",
                (s, id) -> s.reviews().record(ADMIN, q.setRequestId(id).build()));
        if (ban) {
            requirements.impose(Requirements.banned(from, to));
        }
    }

    /** Adds a window that opens soon and stays open for the rest of the run. */
    /** A short window opens every six minutes, for five. */
    private void addWindow(boolean brief, boolean replace) throws Refusal {
        Instant now = world.schedule().now();
        Instant opens = now.plusSeconds(WINDOW_OPENS_IN_S).truncatedTo(ChronoUnit.MINUTES);
        AddWindowRequest.Builder q = AddWindowRequest.newBuilder().setReplace(replace);
        q.getWindowBuilder()
                .setName("night")
                .setZone("UTC")
                .setStart(LocalDateTime.ofInstant(opens, ZoneOffset.UTC).toString())
                .setDurationMs(Duration.ofDays(2).toMillis());
        if (brief) {
            q.getWindowBuilder().setDurationMs(Duration.ofMinutes(5).toMillis());
            IntStream.range(1, 30)
                    .forEach(i -> q.getWindowBuilder()
                            .addDates(LocalDateTime.ofInstant(opens, ZoneOffset.UTC)
                                    .plusMinutes(6L * i)
                                    .toString()));
        }
        long opensMs = world.schedule().nowMs() + Duration.between(now, opens).toMillis();
        client.call(
                "AddWindow",
                (s, id) ->
                        s.api().calendar().addWindow(ADMIN, q.setRequestId(id).build()));
        requirements.windowOpens(opensMs);
    }

    private void rehearse(String plan, boolean wait) throws Refusal {
        var q = StartRehearsalRequest.newBuilder().setPlanId(plan);
        requirements.lift("rehearsal");
        Rehearsal started = client.call(
                "StartRehearsal",
                (s, id) -> s.rehearsals().start(ADMIN, q.setRequestId(id).build()));
        if (wait) {
            world.sleep(6_000);
            var get =
                    GetRehearsalRequest.newBuilder().setSubject(started.getId()).build();
            Rehearsal report =
                    client.call("GetRehearsal", (s, id) -> s.rehearsals().get(ADMIN, get));
            if (report.getState().equals("failed")) {
                requirements.impose(Requirements.failedRehearsal(
                        report.getHops(0).getFrom(), report.getHops(0).getTo()));
            }
            for (var hop : report.getHopsList()) {
                Map.of("together", hop.getTogether(), "rollback", hop.getRollback())
                        .forEach((question, answer) -> {
                            if (answer.getVerdict().equals("no")) {
                                requirements.impose(Requirements.disproved(question, hop.getFrom(), hop.getTo()));
                            }
                        });
            }
        }
    }
}
