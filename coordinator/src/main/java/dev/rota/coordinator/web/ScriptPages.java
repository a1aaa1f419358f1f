package dev.rota.coordinator.web;

import dev.rota.contract.yaml.ConfigException;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.web.view.Links;
import dev.rota.coordinator.web.view.LogTail;
import dev.rota.script.ScriptFile;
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
import dev.rota.wire.operator.v1.StandingControl;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.http.HttpStatus;

/** Checks and starts scripts, and follows and controls their runs. */
final class ScriptPages {
    private static final Map<String, RunControl> RUN_CONTROLS = Map.of(
            "confirm",
            RunControl.RUN_CONTROL_CONFIRM,
            "retry",
            RunControl.RUN_CONTROL_RETRY,
            "abort",
            RunControl.RUN_CONTROL_ABORT);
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
        return page(visit, "", ScriptAnswer.getDefaultInstance());
    }

    /** Only the button that runs the script starts it. A script with errors of its own is checked for the others. */
    Reply submit(Visit visit) throws Refusal {
        String text = visit.text("script");
        ScriptFile file;
        try {
            file = ScriptFile.parse(text);
        } catch (ConfigException e) {
            return page(
                    visit,
                    text,
                    ScriptAnswer.newBuilder()
                            .addProblems(ScriptFile.problem(String.valueOf(e.getMessage())))
                            .build());
        }
        boolean check = !visit.field("do").equals("run") || !file.problems().isEmpty();
        ScriptAnswer answer = visit.change(
                "RunScript",
                api.scripts()::run,
                RunScriptRequest.newBuilder()
                        .setRequestId(Visit.requestId())
                        .setScript(file.script())
                        .setCheck(check)
                        .build());
        if (answer.hasRun() || answer.hasStanding()) {
            return Reply.redirect(answer.hasRun() ? Links.run(answer.getRun().getId()) : "/scripts");
        }
        return page(visit, text, file.placed(answer));
    }

    private Reply page(Visit visit, String text, ScriptAnswer answer) throws Refusal {
        Reply page = visit.page(
                "scripts",
                Map.of(
                        "runs",
                        visit.read(api.scripts()::list, ListRunsRequest.getDefaultInstance()),
                        "text",
                        text,
                        "answer",
                        answer));
        return answer.getProblemsCount() > 0 ? page.withStatus(HttpStatus.BAD_REQUEST_400) : page;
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
