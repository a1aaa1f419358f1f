package dev.rota.coordinator.grpc.agent;

import com.google.protobuf.Timestamp;
import dev.rota.contract.protocol.ClusterLimits;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RolloutNumbers;
import dev.rota.coordinator.security.Names;
import dev.rota.internal.CommandDefinition;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.ConfigurationReport;
import dev.rota.wire.agent.v1.DataPlace;
import dev.rota.wire.agent.v1.Drill;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import dev.rota.wire.agent.v1.RepositoryCheck;
import dev.rota.wire.agent.v1.Room;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Enforces the wire contract's limits on agent messages. Lengths are in characters. */
final class AgentMessageLimits {
    private static final int NAME = 255;
    private static final int WORD = 128;
    private static final int TITLE = 1000;
    private static final int VALUE = 4096;
    private static final int SENTENCE = 2000;
    // RFC 3339 years 0001 to 9999, as google.protobuf.Timestamp demands
    private static final long MIN_SECONDS = -62_135_596_800L;
    private static final long MAX_SECONDS = 253_402_300_799L;
    private static final int NANOS_PER_SECOND = 1_000_000_000;

    private @Nullable String problem;

    private AgentMessageLimits() {}

    /** The first limit that the message violates, if any. */
    static Optional<String> check(AgentMessage message) {
        AgentMessageLimits bounds = new AgentMessageLimits();
        switch (message.getBodyCase()) {
            case HELLO -> bounds.hello(message.getHello());
            case OBSERVATION -> bounds.observation(message.getObservation());
            case PROGRESS -> bounds.progress(message.getProgress());
            case RESULT -> bounds.result(message.getResult());
            case BACKUPS -> bounds.backups(message.getBackups());
            case MODULES -> bounds.modules(message.getModules());
            case TEST_ACCOUNT -> {
                bounds.text("test_account.account", message.getTestAccount().getAccount(), NAME);
                bounds.text("test_account.error", message.getTestAccount().getError(), SENTENCE);
            }
            case REPLACED_DATA -> {
                bounds.texts("replaced_data.lines", message.getReplacedData().getLinesList(), 20, SENTENCE);
                bounds.text("replaced_data.error", message.getReplacedData().getError(), SENTENCE);
            }
            case HEARTBEAT -> {
                bounds.time("heartbeat.at", message.getHeartbeat().getAt());
                bounds.text(
                        "heartbeat.other_coordinators_unreachable",
                        message.getHeartbeat().getOtherCoordinatorsUnreachable(),
                        SENTENCE);
            }
            case REHEARSAL_PROGRESS, REHEARSAL_RESULT -> {
                // The receiver truncates them: a refused result would be sent again on every reconnect.
            }
            case BODY_NOT_SET -> bounds.refuse("the message is empty or of an unknown type");
        }
        return Optional.ofNullable(bounds.problem);
    }

    private void hello(Hello hello) {
        text("hello.node", hello.getNode(), NAME);
        text("hello.agent_version", hello.getAgentVersion(), WORD);
        text("hello.recipe", hello.getRecipe(), WORD);
        text("hello.recipe_digest", hello.getRecipeDigest(), WORD);
        count("hello.recipe_revisions", hello.getRecipeRevisionsCount(), 64);
        hello.getRecipeRevisionsList().forEach(digest -> text("hello.recipe_revisions", digest, WORD));
        count("hello.commands", hello.getCommandsCount(), CommandDefinition.MAX_COMMANDS);
        hello.getCommandsList().forEach(command -> text("hello.commands.name", command.getName(), WORD));
        Set<String> revoked = hello.getRevocations().getNodesMap().keySet();
        require(revoked.stream().allMatch(Names::valid), "hello.revocations has an invalid name");
        text("hello.boot_id", hello.getBootId(), WORD);
        text("hello.instance", hello.getInstance(), WORD);
        count("hello.open_steps", hello.getOpenStepsCount(), 64);
        hello.getOpenStepsList().forEach(id -> step("hello.open_steps", true, id));
        long highest = hello.getHistory().getHighestRollout();
        require(highest >= 0 && highest < RolloutNumbers.MAX, "hello.history.highest_rollout is out of range");
        count("hello.history.steps", hello.getHistory().getStepsCount(), 256);
        hello.getHistory().getStepsList().forEach(s -> {
            step("hello.history.steps.id", s.hasId(), s.getId());
            text("hello.history.steps.token", s.getToken(), WORD);
            time("hello.history.steps.at", s.getAt());
        });
    }

    private void observation(Observation o) {
        time("observation.at", o.getAt());
        text("observation.member", o.getMember(), NAME);
        text("observation.master", o.getMaster(), NAME);
        text("observation.running_version", o.getRunningVersion(), WORD);
        text("observation.artifact_sha256", o.getArtifactSha256(), WORD);
        text("observation.unhealthy_reason", o.getUnhealthyReason(), SENTENCE);
        texts("observation.members", o.getMembersList(), ClusterLimits.MAX_MEMBERS, ClusterLimits.MAX_MEMBER_NAME);
        entries("observation.replicas", o.getReplicasMap(), 1000);
        texts("observation.voters", o.getVotersList(), ClusterLimits.MAX_MEMBERS, ClusterLimits.MAX_MEMBER_NAME);
        texts("observation.stop_objection", List.of(o.getStopObjection()), 1, 2_000);
        texts("observation.not_stopped", List.of(o.getNotStopped()), 1, 2_000);
        texts("observation.smoke.tests", o.getSmoke().getTestsList(), 64, NAME);
        texts("observation.smoke.failed_checks", o.getSmoke().getFailedChecksList(), 32, VALUE);
        entries("observation.smoke.failures", o.getSmoke().getFailuresMap(), 210);
        texts("observation.census", List.copyOf(o.getCensusMap().keySet()), 9, NAME);
        texts("observation.census", List.copyOf(o.getCensusMap().values()), 9, 200_000);
        texts("observation.installed_version", List.of(o.getInstalledVersion()), 1, 255);
        texts("observation.log", o.getLogList(), 10, VALUE);
        texts("observation.problems", o.getProblemsList(), 20, 500);
        texts("observation.stale_modules", o.getStaleModulesList(), 100, NAME);
        text("observation.survey_error", o.getSurveyError(), 500);
        texts("observation.facts", o.getFactsMap().keySet(), 64, NAME);
        texts("observation.facts", o.getFactsMap().values(), 64, NAME);
        texts("observation.warnings", o.getWarningsList(), 20, 500);
        text("observation.rollback_obstacle", o.getRollbackObstacle(), 500);
        texts("observation.rollback_versions", o.getRollbackVersionsList(), 64, WORD);
        texts("observation.backups", o.getBackups().getArchivesList(), 2000, VALUE);
        texts("observation.backups.damaged", o.getBackups().getDamagedList(), 20, VALUE);
        count("observation.smoke.errors", o.getSmoke().getErrorsCount(), 100);
        o.getSmoke()
                .getErrorsList()
                .forEach(e ->
                        texts("observation.smoke.errors", List.of(e.getKind(), e.getRollout(), e.getText()), 3, 500));
        count("observation.hot_fixes", o.getHotFixesCount(), 100);
        o.getHotFixesList()
                .forEach(fix -> texts("observation.hot_fixes", List.of(fix.getName(), fix.getDigest()), 2, NAME));
        count("observation.places", o.getPlacesCount(), 200);
        for (DataPlace place : o.getPlacesList()) {
            texts("observation.places", List.of(place.getState(), place.getName(), place.getDetail()), 3, NAME);
            boolean oneLine = (place.getName() + place.getDetail()).chars().noneMatch(c -> c == '\n' || c == '\r');
            require(oneLine && !place.getName().contains("|"), "observation.places has a line break, or '|' in a name");
        }
        count("observation.add_ons", o.getAddOnsCount(), 200);
        o.getAddOnsList().forEach(a -> texts("observation.add_ons", List.of(a.getName(), a.getNewest()), 2, NAME));
        ConfigurationReport c = o.getConfiguration();
        time("observation.configuration.last_good", c.getLastGood());
        for (var texts : List.of(
                c.getFilesMap().keySet(),
                c.getChangesMap().keySet(),
                c.getChangesMap().values(),
                c.getPendingList(),
                c.getProblemsList(),
                c.getExpiriesList(),
                List.of(c.getDigest(), c.getError(), c.getUndoableRollout()))) {
            texts("observation.configuration", texts, 1500, VALUE);
        }
    }

    private void backups(BackupList list) {
        count("backups.backups", list.getBackupsCount(), 200);
        texts("backups.problems", list.getProblemsList(), 20, 500);
        count("backups.replaced", list.getReplacedCount(), 200);
        Room room = list.getRoom();
        texts("backups.room", List.of(room.getNeeds(), room.getShortage(), room.getUnknown()), 3, 2000);
        count("backups.copies", list.getCopiesCount(), 200);
        texts("backups.copy_problems", List.of(list.getRepositoryProblem(), list.getCopyFailure()), 2, SENTENCE);
        RepositoryCheck check = list.getCheck();
        texts("backups.check", List.of(check.getRepository(), check.getDamage(), list.getLostCopy()), 3, SENTENCE);
        time("backups.check", check.getAt());
        time("backups.check", check.getDamagedSince());
        count("backups.drills", list.getDrillsCount(), 2);
        for (Drill drill : list.getDrillsList()) {
            texts("backups.drills", List.of(drill.getOutcome(), drill.getBackup(), drill.getSentence()), 3, SENTENCE);
            time("backups.drills", drill.getAt());
            time("backups.drills", drill.getBackupAt());
        }
        list.getCopiesList()
                .forEach(copy -> texts("backups.copies", List.of(copy.getSnapshot(), copy.getHolder()), 2, WORD));
        Stream.of(
                        list.getBackupsList().stream(),
                        list.getReplacedList().stream(),
                        list.getCopiesList().stream().map(copy -> copy.getBackup()))
                .flatMap(backups -> backups)
                .forEach(b -> {
                    time("backups.keep_until", b.getKeepUntil());
                    time("backups.at", b.getAt());
                    texts("backups", List.of(b.getRollout(), b.getHop(), b.getVersion(), b.getSha256()), 4, WORD);
                    text("backups.node", b.getNode(), NAME);
                    text("backups.path", b.getPath(), VALUE);
                    text("backups.problem", b.getProblem(), VALUE);
                    text("backups.beyond", b.getBeyond(), SENTENCE);
                });
    }

    private void modules(ModuleList list) {
        ReleaseOrigin origin = list.getOrigin();
        texts("modules.origin", List.of(origin.getArchitecture(), origin.getPackageName(), origin.getImage()), 3, NAME);
        texts("modules.origin", List.copyOf(origin.getPackageVersionsMap().values()), 500, NAME);
        text("modules.code", list.getCode(), WORD);
        count("modules.modules", list.getModulesCount(), 2000);
        texts("modules.problems", list.getProblemsList(), 20, 500);
        list.getModulesList().forEach(m -> {
            texts("modules", List.of(m.getName(), m.getOwner()), 2, NAME);
            texts("modules", List.of(m.getLoaded(), m.getInstalled(), m.getOffered(), m.getChange()), 4, NAME);
            text("modules.detail", m.getDetail(), 1000);
        });
    }

    private void progress(StepProgress p) {
        step("progress.id", p.hasId(), p.getId());
        text("progress.action", p.getAction(), TITLE);
        text("progress.bytes.activity", p.getBytes().getActivity(), 200);
        text("progress.output", p.getOutput(), 8192);
    }

    private void result(StepResult r) {
        step("result.id", r.hasId(), r.getId());
        boolean known =
                r.getOutcome() != StepOutcome.STEP_OUTCOME_UNSPECIFIED && r.getOutcome() != StepOutcome.UNRECOGNIZED;
        require(known, "result.outcome is missing or unknown");
        text("result.token", r.getToken(), WORD);
        text("result.code", r.getCode(), WORD);
        text("result.message", r.getMessage(), SENTENCE);
        text("result.output_tail", r.getOutputTail(), 32_768);
        text("result.failed_action", r.getFailedAction(), TITLE);
        time("result.started_at", r.getStartedAt());
        time("result.finished_at", r.getFinishedAt());
        entries("result.facts", r.getFactsMap(), 700);
    }

    private void step(String field, boolean present, StepId id) {
        require(present && !id.getRolloutId().isEmpty(), field + " is missing");
        text(field + ".rollout_id", id.getRolloutId(), WORD);
        text(field + ".node", id.getNode(), NAME);
        require(Phase.of(id.getPhase()).isPresent(), field + ".phase is not a valid phase");
        require(id.getAttempt() > 0, field + ".attempt is not positive");
    }

    private void texts(String field, Collection<String> values, int maxCount, int maxLength) {
        count(field, values.size(), maxCount);
        values.forEach(value -> text(field, value, maxLength));
    }

    private void entries(String field, Map<String, String> values, int maxCount) {
        count(field, values.size(), maxCount);
        values.forEach((key, value) -> {
            text(field, key, NAME);
            text(field, value, VALUE);
        });
    }

    private void text(String field, String value, int max) {
        if (value.length() > max) {
            refuse(field + " has " + value.length() + " characters, at most " + max + " are allowed");
        }
    }

    private void count(String field, int count, int max) {
        if (count > max) {
            refuse(field + " has " + count + " entries, at most " + max + " are allowed");
        }
    }

    private void time(String field, Timestamp time) {
        boolean valid = time.getSeconds() >= MIN_SECONDS
                && time.getSeconds() <= MAX_SECONDS
                && time.getNanos() >= 0
                && time.getNanos() < NANOS_PER_SECOND;
        require(valid, field + " is not a valid timestamp");
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            refuse(otherwise);
        }
    }

    private void refuse(String why) {
        if (problem == null) {
            problem = why;
        }
    }
}
