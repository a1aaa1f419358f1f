package dev.rota.agent.secret;

import dev.rota.internal.census.Census;
import dev.rota.internal.census.CensusItem;
import dev.rota.secret.Redactor;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.ConfigurationReport;
import dev.rota.wire.agent.v1.Heartbeat;
import dev.rota.wire.agent.v1.Module;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes secrets from the agent's messages. Text for people loses all of them. Names, versions and digests, which the
 * coordinator compares, lose only distinctive ones. Ids and codes contain nothing from a recipe or product, and are kept.
 */
public final class MessageRedactor {
    /** The facts of a step that the coordinator acts on. */
    private static final Pattern STEP_FACT =
            Pattern.compile("(backup|configuration|migration|module|patch)\\..*|replaced\\.\\d+\\.(path|bytes|until)");

    /** A survey's value that hazards and release notes may be matched against. */
    private static final Pattern WORDS = Pattern.compile("[\\w.,+-]*");

    private final Redactor secrets;

    public MessageRedactor(Redactor secrets) {
        this.secrets = secrets;
    }

    /** The message as it may be sent. */
    public AgentMessage redact(AgentMessage message) {
        if (secrets.isEmpty()) {
            return message;
        }
        AgentMessage.Builder b = message.toBuilder();
        return switch (message.getBodyCase()) {
            case OBSERVATION -> b.setObservation(redact(b.getObservation())).build();
            case PROGRESS -> b.setProgress(redact(b.getProgress())).build();
            case RESULT -> b.setResult(redact(b.getResult())).build();
            case BACKUPS -> b.setBackups(redact(b.getBackups())).build();
            case MODULES -> b.setModules(redact(b.getModules())).build();
            case REHEARSAL_PROGRESS ->
                b.setRehearsalProgress(b.getRehearsalProgress().toBuilder()
                                .setAction(secrets.text(b.getRehearsalProgress().getAction())))
                        .build();
            case REHEARSAL_RESULT ->
                b.setRehearsalResult(redact(b.getRehearsalResult())).build();
            case TEST_ACCOUNT ->
                b.setTestAccount(b.getTestAccount().toBuilder()
                                .setAccount(secrets.name(b.getTestAccount().getAccount()))
                                .setError(secrets.text(b.getTestAccount().getError())))
                        .build();
            case REPLACED_DATA ->
                b.setReplacedData(b.getReplacedData().toBuilder()
                                .clearLines()
                                .addAllLines(texts(message.getReplacedData().getLinesList()))
                                .setError(secrets.text(b.getReplacedData().getError())))
                        .build();
            case HEARTBEAT ->
                message.toBuilder().setHeartbeat(redact(message.getHeartbeat())).build();
            case HELLO, BODY_NOT_SET -> message;
        };
    }

    /** The result as it may be stored, logged and sent. */
    public StepResult redact(StepResult r) {
        if (secrets.isEmpty()) {
            return r;
        }
        return r.toBuilder()
                .setMessage(secrets.text(r.getMessage()))
                .setOutputTail(secrets.tail(r.getOutputTail()))
                .setFailedAction(secrets.text(r.getFailedAction()))
                .clearFacts()
                .putAllFacts(entries(r.getFactsMap(), (key, value) -> value(value, STEP_FACT, key)))
                .build();
    }

    private RehearsalResult redact(RehearsalResult r) {
        RehearsalResult.Builder b = r.toBuilder();
        b.getHopsBuilderList().stream()
                .flatMap(hop -> hop.getSchemaChangesBuilderList().stream())
                .forEach(change -> change.setStore(secrets.name(change.getStore()))
                        .setObject(secrets.name(change.getObject()))
                        .setChange(secrets.name(change.getChange())));
        b.getHopsBuilderList().stream()
                .flatMap(hop -> Stream.of(hop.getTogetherBuilder(), hop.getRollbackBuilder(), hop.getIntactBuilder()))
                .forEach(answer ->
                        answer.setVerdict(secrets.name(answer.getVerdict())).setCause(secrets.text(answer.getCause())));
        return b.setMessage(secrets.text(r.getMessage()))
                .setOutputTail(secrets.tail(r.getOutputTail()))
                .clearLeftOut()
                .addAllLeftOut(r.getLeftOutList().stream().map(secrets::text).toList())
                .build();
    }

    private StepProgress redact(StepProgress p) {
        StepProgress.Builder b =
                p.toBuilder().setAction(secrets.text(p.getAction())).setOutput(secrets.text(p.getOutput()));
        if (p.hasBytes()) {
            b.setBytes(p.getBytes().toBuilder()
                    .setActivity(secrets.text(p.getBytes().getActivity())));
        }
        return b.build();
    }

    private Observation redact(Observation o) {
        Observation.Builder b = o.toBuilder()
                .setMember(secrets.name(o.getMember()))
                .setMaster(secrets.name(o.getMaster()))
                .setRole(secrets.name(o.getRole()))
                .setShard(secrets.name(o.getShard()))
                .clearStopCauses()
                .addAllStopCauses(names(o.getStopCausesList()))
                .setRunningVersion(secrets.name(o.getRunningVersion()))
                .setInstalledVersion(secrets.name(o.getInstalledVersion()))
                .setDataVersion(secrets.name(o.getDataVersion()))
                .setArtifactSha256(secrets.name(o.getArtifactSha256()))
                .setUnhealthyReason(secrets.text(o.getUnhealthyReason()))
                .setSurveyError(secrets.text(o.getSurveyError()))
                .setRollbackObstacle(secrets.text(o.getRollbackObstacle()))
                .clearMembers()
                .addAllMembers(names(o.getMembersList()))
                .clearVoters()
                .addAllVoters(names(o.getVotersList()))
                .clearStaleModules()
                .addAllStaleModules(names(o.getStaleModulesList()))
                .clearRollbackVersions()
                .addAllRollbackVersions(names(o.getRollbackVersionsList()))
                .clearProblems()
                .addAllProblems(texts(o.getProblemsList()))
                .clearLog()
                .addAllLog(texts(o.getLogList()))
                .clearWarnings()
                .addAllWarnings(texts(o.getWarningsList()))
                .clearReplicas()
                .putAllReplicas(entries(o.getReplicasMap(), (key, value) -> secrets.name(value)))
                .clearFacts()
                .putAllFacts(entries(o.getFactsMap(), (key, value) -> value(value, WORDS, value)));
        if (o.hasSmoke()) {
            b.getSmokeBuilder()
                    .clearTests()
                    .addAllTests(names(o.getSmoke().getTestsList()))
                    .clearFailedChecks()
                    .addAllFailedChecks(texts(o.getSmoke().getFailedChecksList()))
                    .clearFailures()
                    .putAllFailures(entries(o.getSmoke().getFailuresMap(), (test, cause) -> secrets.text(cause)));
        }
        if (o.hasConfiguration()) {
            ConfigurationReport c = o.getConfiguration();
            b.getConfigurationBuilder()
                    .setDigest(secrets.name(c.getDigest()))
                    .setActivation(secrets.name(c.getActivation()))
                    .setUndoableRollout(secrets.name(c.getUndoableRollout()))
                    .setError(secrets.text(c.getError()))
                    .clearFiles()
                    .putAllFiles(entries(c.getFilesMap(), (path, digest) -> secrets.name(digest)))
                    .clearChanges()
                    .putAllChanges(entries(c.getChangesMap(), (path, change) -> secrets.name(change)))
                    .clearPending()
                    .addAllPending(texts(c.getPendingList()))
                    .clearProblems()
                    .addAllProblems(texts(c.getProblemsList()))
                    .clearExpiries()
                    .addAllExpiries(texts(c.getExpiriesList()));
        }
        b.clearCensus();
        o.getCensusMap().forEach((title, lines) -> {
            Census census = Census.parse(lines);
            b.putCensus(
                    secrets.name(title),
                    census.with(census.stream().map(i -> new CensusItem(secrets.name(i.name()), i.marks(), i.value())))
                            .text());
        });
        if (o.hasBackups()) {
            b.getBackupsBuilder()
                    .getMountsBuilderList()
                    .forEach(m -> m.setName(secrets.name(m.getName())).setSize(secrets.name(m.getSize())));
        }
        if (o.hasNotStopped()) {
            b.setNotStopped(secrets.text(o.getNotStopped()));
        }
        if (o.hasStopObjection()) {
            b.setStopObjection(secrets.text(o.getStopObjection()));
        }
        b.getHotFixesBuilderList()
                .forEach(fix -> fix.setName(secrets.name(fix.getName())).setDigest(secrets.name(fix.getDigest())));
        b.getPlacesBuilderList()
                .forEach(place -> place.setState(secrets.name(place.getState()))
                        .setName(secrets.name(place.getName()))
                        .setDetail(secrets.name(place.getDetail())));
        b.getAddOnsBuilderList()
                .forEach(addOn ->
                        addOn.setName(secrets.name(addOn.getName())).setNewest(secrets.name(addOn.getNewest())));
        if (b.hasSmoke()) {
            b.getSmokeBuilder()
                    .getErrorsBuilderList()
                    .forEach(error -> error.setKind(secrets.name(error.getKind()))
                            .setRollout(secrets.name(error.getRollout()))
                            .setText(secrets.text(error.getText())));
        }
        return b.build();
    }

    private BackupList redact(BackupList list) {
        BackupList.Builder b = list.toBuilder();
        if (list.hasRoom()) {
            b.getRoomBuilder()
                    .setNeeds(secrets.text(list.getRoom().getNeeds()))
                    .setShortage(secrets.text(list.getRoom().getShortage()))
                    .setUnknown(secrets.text(list.getRoom().getUnknown()));
        }
        if (list.hasCheck()) {
            b.getCheckBuilder().setDamage(secrets.text(list.getCheck().getDamage()));
        }
        b.getDrillsBuilderList().forEach(drill -> drill.setSentence(secrets.text(drill.getSentence())));
        return b.clearBackups()
                .addAllBackups(list.getBackupsList().stream().map(this::redact).toList())
                .clearReplaced()
                .addAllReplaced(
                        list.getReplacedList().stream().map(this::redact).toList())
                .clearProblems()
                .addAllProblems(texts(list.getProblemsList()))
                .clearCopies()
                .addAllCopies(list.getCopiesList().stream()
                        .map(copy -> copy.toBuilder()
                                .setBackup(redact(copy.getBackup()))
                                .build())
                        .toList())
                .setRepositoryProblem(secrets.text(list.getRepositoryProblem()))
                .setCopyFailure(secrets.text(list.getCopyFailure()))
                .build();
    }

    private Backup redact(Backup backup) {
        return backup.toBuilder()
                .setVersion(secrets.name(backup.getVersion()))
                .setPath(secrets.name(backup.getPath()))
                .setProblem(secrets.text(backup.getProblem()))
                .setBeyond(secrets.text(backup.getBeyond()))
                .build();
    }

    private ReleaseOrigin redact(ReleaseOrigin origin) {
        ReleaseOrigin.Builder b = origin.toBuilder()
                .setArchitecture(secrets.name(origin.getArchitecture()))
                .setImagePulled(secrets.name(origin.getImagePulled()))
                .setImageCreated(secrets.name(origin.getImageCreated()))
                .clearImageDigests()
                .clearMovingImages()
                .clearPackageVersions();
        origin.getImageDigestsList().forEach(digest -> b.addImageDigests(secrets.name(digest)));
        origin.getMovingImagesMap()
                .forEach((service, image) -> b.putMovingImages(secrets.name(service), secrets.name(image)));
        origin.getPackageVersionsMap()
                .forEach((release, version) -> b.putPackageVersions(secrets.name(release), secrets.name(version)));
        if (origin.hasImage()) {
            b.setImage(secrets.name(origin.getImage()));
        } else if (origin.hasPackageName()) {
            b.setPackageName(secrets.name(origin.getPackageName()));
        }
        return b.build();
    }

    private ModuleList redact(ModuleList list) {
        ModuleList.Builder b = list.toBuilder();
        if (list.hasOrigin()) {
            b.setOrigin(redact(list.getOrigin()));
        }
        return b.clearModules()
                .addAllModules(list.getModulesList().stream().map(this::redact).toList())
                .clearProblems()
                .addAllProblems(texts(list.getProblemsList()))
                .build();
    }

    private Module redact(Module m) {
        return m.toBuilder()
                .setName(secrets.name(m.getName()))
                .setLoaded(secrets.name(m.getLoaded()))
                .setInstalled(secrets.name(m.getInstalled()))
                .setOffered(secrets.name(m.getOffered()))
                .setChange(secrets.name(m.getChange()))
                .setOwner(secrets.name(m.getOwner()))
                .setDetail(secrets.text(m.getDetail()))
                .build();
    }

    /** Treats a value as a name if {@code subject} matches, and otherwise as text. */
    private String value(String value, Pattern names, String subject) {
        return names.matcher(subject).matches() ? secrets.name(value) : secrets.text(value);
    }

    private List<String> names(List<String> names) {
        return names.stream().map(secrets::name).toList();
    }

    private List<String> texts(List<String> texts) {
        return texts.stream().map(secrets::text).toList();
    }

    private Map<String, String> entries(Map<String, String> entries, BinaryOperator<String> values) {
        Map<String, String> redacted = new TreeMap<>();
        entries.forEach((key, value) -> redacted.put(secrets.name(key), values.apply(key, value)));
        return redacted;
    }

    private Heartbeat redact(Heartbeat beat) {
        return beat.getOtherCoordinatorsUnreachable().isEmpty()
                ? beat
                : beat.toBuilder()
                        .setOtherCoordinatorsUnreachable(secrets.text(beat.getOtherCoordinatorsUnreachable()))
                        .build();
    }
}
