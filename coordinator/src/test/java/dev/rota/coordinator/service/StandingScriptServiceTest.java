package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.script.ScriptFile;
import dev.rota.wire.operator.v1.AddFreezeRequest;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.ListRunsRequest;
import dev.rota.wire.operator.v1.Opening;
import dev.rota.wire.operator.v1.PreviewWindowsRequest;
import dev.rota.wire.operator.v1.PreviewedOpening;
import dev.rota.wire.operator.v1.RemoveFromCalendarRequest;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptProblem;
import dev.rota.wire.operator.v1.StandingScript;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operators are told about the next run and the text of a standing script. Its window opens hourly from 13:00 UTC on. */
class StandingScriptServiceTest {
    private static final String HOURLY = """
            name: hourly
            in-window: sales
            repeat: true
            steps:
              - restart: {cluster: chat}
            """;

    private ShopCalls calls;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        calls = new ShopCalls(directory);
        calls.add(ShopCalls.hourly("sales", Duration.ofMinutes(35)));
        assertThat(submit().getStanding().getNext()).isEqualTo(at("13:00"));
    }

    @AfterEach
    void stop() {
        calls.close();
    }

    private ScriptAnswer submit() {
        return calls.stub()
                .runScript(RunScriptRequest.newBuilder()
                        .setRequestId(calls.id())
                        .setScript(ScriptFile.parse(HOURLY).script())
                        .build());
    }

    private static Timestamp at(String time) {
        return TimeCodec.timestamp(Instant.parse("2027-03-01T" + time + ":00Z"));
    }

    private Freeze freeze(String until, String... clusters) {
        AddFreezeRequest.Builder q = AddFreezeRequest.newBuilder().setRequestId(calls.id());
        q.getFreezeBuilder().setReason("r").setTo(at(until)).getScopeBuilder().addAllClusters(List.of(clusters));
        return calls.stub().addFreeze(q.build());
    }

    private StandingScript script() {
        return calls.stub().listRuns(ListRunsRequest.getDefaultInstance()).getStanding(0);
    }

    private Opening nextOpening() {
        return calls.stub()
                .getCalendar(GetCalendarRequest.getDefaultInstance())
                .getWindows(0)
                .getNext(0);
    }

    @Test
    void whatAFreezeCoversIsNeitherTheNextOpeningNorTheNextRun() {
        freeze("14:10");

        assertThat(nextOpening().getFrom()).isEqualTo(at("14:10"));
        assertThat(script().getNext()).isEqualTo(at("14:10"));
    }

    @Test
    void aFreezeOfOneClusterMovesItsScriptButNotAWindowOfAll() {
        freeze("13:50", "chat");

        assertThat(nextOpening().getFrom()).isEqualTo(at("13:00"));
        assertThat(script().getNext()).isEqualTo(at("14:00"));
        assertThat(calls.stub()
                        .previewWindows(
                                PreviewWindowsRequest.newBuilder().setCount(2).build())
                        .getOpeningsList())
                .extracting(PreviewedOpening::getScriptsCount)
                .containsExactly(0, 1);
    }

    @Test
    void aNewFreezeDoesNotGetTheNameOfOneThatWasJustRemoved() {
        String first = freeze("14:00").getName();
        calls.stub()
                .removeFreeze(RemoveFromCalendarRequest.newBuilder()
                        .setRequestId(calls.id())
                        .setName(first)
                        .build());

        assertThat(freeze("15:00").getName()).isNotEqualTo(first);
    }

    @Test
    void itsTextIsReturnedOnRequest() {
        assertThat(calls.stub()
                        .listRuns(
                                ListRunsRequest.newBuilder().setTextOf("hourly").build())
                        .getText())
                .isEqualTo(HOURLY);
        assertThat(ShopCalls.refusal(() -> calls.stub()
                        .listRuns(
                                ListRunsRequest.newBuilder().setTextOf("daily").build())))
                .startsWith("NO_RUN");
    }

    @Test
    void onlyAnotherOperatorIsWarnedOfReplacingIt() {
        assertThat(submit().getWarningsList()).isEmpty();

        calls.caller(new Identity.Operator("bob", Role.OPERATOR));

        assertThat(submit().getWarningsList())
                .extracting(ScriptProblem::getSentence)
                .containsExactly("this replaces the standing script that ada submitted at 2027-03-01T12:00:00Z");
    }
}
