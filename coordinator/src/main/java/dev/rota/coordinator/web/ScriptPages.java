package dev.rota.coordinator.web;

import com.google.common.collect.Maps;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.web.view.Links;
import dev.rota.coordinator.web.view.LogTail;
import dev.rota.script.ScriptFile;
import dev.rota.summary.RunSummary;
import dev.rota.wire.operator.v1.ControlRunRequest;
import dev.rota.wire.operator.v1.ControlStandingScriptRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.GetRunRequest;
import dev.rota.wire.operator.v1.ListRunsRequest;
import dev.rota.wire.operator.v1.ReadLogsRequest;
import dev.rota.wire.operator.v1.Run;
import dev.rota.wire.operator.v1.RunControl;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptProblem;
import dev.rota.wire.operator.v1.StandingControl;
import dev.rota.wire.operator.v1.StandingScript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.http.HttpStatus;

/** Checks and starts scripts, and follows and controls their runs. */
final class ScriptPages {
    private static final Map<String, RunControl> RUN_CONTROLS = Maps.uniqueIndex(
            List.of(RunControl.RUN_CONTROL_CONFIRM, RunControl.RUN_CONTROL_RETRY, RunControl.RUN_CONTROL_ABORT),
            RunSummary::verb);
    private static final Map<String, StandingControl> STANDING_CONTROLS = Map.of(
            "pause",
            StandingControl.STANDING_CONTROL_PAUSE,
            "resume",
            StandingControl.STANDING_CONTROL_RESUME,
            "remove",
            StandingControl.STANDING_CONTROL_REMOVE);

    private final OperatorApi api;

    ScriptPages(ConsoleServices services) {
        this.api = services.api();
    }

    Reply list(Visit visit) throws Refusal {
        return page(visit, ScriptAnswer.getDefaultInstance(), Optional.empty());
    }

    /** Whatever is wrong with a script, the answer is the form with its text. */
    Reply submit(Visit visit) throws Refusal {
        try {
            return submit(visit, ScriptFile.parse(visit.text("script")));
        } catch (ConfigException e) {
            return refused(visit, ScriptFile.problem(String.valueOf(e.getMessage())));
        } catch (Refusal no) {
            if (no.kind() == Refusal.Kind.UNAVAILABLE) {
                throw no;
            }
            ScriptProblem problem = ScriptProblem.newBuilder()
                    .setSentence(String.valueOf(no.getMessage()))
                    .build();
            return refused(visit, problem).withStatus(ConsoleHandler.status(no));
        }
    }

    /** A script with errors of its own is checked for the others. Another operator's script is replaced only after a page has said so. */
    private Reply submit(Visit visit, ScriptFile file) throws Refusal {
        Optional<StandingScript> replaced = standing(visit, file.script().getName())
                .filter(old -> file.script().getRepeat()
                        && !old.getBy().equals(visit.operator().name()));
        boolean starts = visit.field("do").equals("run")
                && file.problems().isEmpty()
                && replaced.stream().allMatch(old -> visit.hasSeen(old.getSubmittedAt()));
        ScriptAnswer answer = visit.change(
                "RunScript",
                api.scripts()::run,
                RunScriptRequest.newBuilder()
                        .setRequestId(Visit.requestId())
                        .setScript(file.script())
                        .setCheck(!starts)
                        .build());
        if (answer.hasRun() || answer.hasStanding()) {
            return Reply.redirect(answer.hasRun() ? Links.run(answer.getRun().getId()) : "/scripts");
        }
        return page(visit, file.placed(answer), replaced);
    }

    private Reply refused(Visit visit, ScriptProblem problem) throws Refusal {
        return page(visit, ScriptAnswer.newBuilder().addProblems(problem).build(), Optional.empty());
    }

    private Reply page(Visit visit, ScriptAnswer answer, Optional<StandingScript> replaced) throws Refusal {
        ListRunsRequest.Builder q = ListRunsRequest.newBuilder();
        if (!visit.field("show").isEmpty()) {
            q.setTextOf(visit.field("show"));
        }
        Reply page = visit.page(
                "scripts",
                Map.of(
                        "runs", visit.read(api.scripts()::list, q.build()),
                        "shown", q.getTextOf(),
                        "text", visit.text("script"),
                        "answer", answer,
                        "replaced", replaced));
        return answer.getProblemsCount() > 0 ? page.withStatus(HttpStatus.BAD_REQUEST_400) : page;
    }

    private Optional<StandingScript> standing(Visit visit, String name) throws Refusal {
        return visit
                .read(
                        api.scripts()::list,
                        ListRunsRequest.newBuilder().setName(name).build())
                .getStandingList()
                .stream()
                .filter(script -> script.getName().equals(name))
                .findFirst();
    }

    Reply show(Visit visit) throws Refusal {
        Run run = run(visit);
        if (!run.getId().equals(visit.segment(1))) { // A script's name would later stand for another run.
            return Reply.redirect(Links.run(run.getId()));
        }
        LogTail log = new LogTail();
        var unused = Exchange.await(api.streams()
                .logs(
                        visit.operator(),
                        ReadLogsRequest.newBuilder().setRun(run.getId()).build(),
                        log::add)
                .completion());
        Explanation why = visit.read(
                api.status()::explainAtOnce,
                ExplainRequest.newBuilder().setSubject(run.getId()).build());
        return visit.page("run", Map.of("run", run, "why", why, "seen", holdId(run), "log", log));
    }

    Reply control(Visit visit) throws Refusal {
        RunControl control = chosen(visit, RUN_CONTROLS);
        // A page can stay open for hours. Its confirmation must not be applied to a later step.
        if (control != RunControl.RUN_CONTROL_ABORT && !holdId(run(visit)).equals(visit.field("seen"))) {
            throw new Refusal(
                    Refusal.Kind.REFUSED, "the run has changed since this page was shown, so nothing was done");
        }
        Run run = visit.change(
                "ControlRun",
                api.scripts()::control,
                ControlRunRequest.newBuilder()
                        .setRequestId(Visit.requestId())
                        .setRun(visit.segment(1))
                        .setControl(control)
                        .build());
        return Reply.redirect(Links.run(run.getId()));
    }

    Reply controlStanding(Visit visit) throws Refusal {
        visit.requireSeen(
                "script " + visit.segment(1), standing(visit, visit.segment(1)).map(StandingScript::getSubmittedAt));
        var unused = visit.change(
                "ControlStandingScript",
                api.scripts()::controlStanding,
                ControlStandingScriptRequest.newBuilder()
                        .setRequestId(Visit.requestId())
                        .setName(visit.segment(1))
                        .setControl(chosen(visit, STANDING_CONTROLS))
                        .build());
        return Reply.redirect("/scripts");
    }

    private static <T> T chosen(Visit visit, Map<String, T> controls) throws Refusal {
        return Optional.ofNullable(controls.get(visit.field("do")))
                .orElseThrow(() -> Requests.usage("the form names no action"));
    }

    private static String holdId(Run run) {
        return run.getStepsDone() + "-" + run.getHold().getSince().getSeconds() + "-"
                + run.getHold().getSince().getNanos();
    }

    private Run run(Visit visit) throws Refusal {
        return visit.read(
                api.scripts()::get,
                GetRunRequest.newBuilder().setRun(visit.segment(1)).build());
    }
}
