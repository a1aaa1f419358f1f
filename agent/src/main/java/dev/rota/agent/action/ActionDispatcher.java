package dev.rota.agent.action;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.archive.ArchiveAction;
import dev.rota.agent.action.archive.RestoreAction;
import dev.rota.agent.action.packages.PackageAction;
import dev.rota.agent.action.proxy.HaproxyAction;
import dev.rota.agent.action.proxy.NginxAction;
import dev.rota.agent.action.release.CopyAction;
import dev.rota.agent.action.release.DigestCache;
import dev.rota.agent.action.release.FetchAction;
import dev.rota.agent.action.release.FetchedArtifact;
import dev.rota.agent.action.release.LinkAction;
import dev.rota.agent.action.release.RemoveAction;
import dev.rota.agent.action.release.UnpackAction;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.template.Values;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Routes each kind of recipe work to its action. */
public final class ActionDispatcher {
    private static final String ARTIFACT_FILE = "${" + Values.ARTIFACT_FILE + "}";

    private final DigestCache verified = new DigestCache();
    private final FetchAction fetch = new FetchAction(verified);
    private final UnpackAction unpack = new UnpackAction(verified);
    private final Dispatch dispatch = new Dispatch();

    /** Performs the work; see {@link Action#perform}. */
    public ActionResult perform(Work work, ActionTask task) throws ActionFailure, IOException, InterruptedException {
        return action(work).perform(work, task);
    }

    /**
     * Prefetches the task's artifact, and unpacks it if the recipe's {@code stage} phase would.
     *
     * @throws ActionFailure if that fails, which is harmless because the step tries again
     */
    public void prepare(ActionTask task) throws ActionFailure, IOException, InterruptedException {
        var unused = fetch.perform(new Work.Fetch(), task);
        Optional<PhaseSpec> stage =
                Optional.ofNullable(task.context().recipe().phases().get(Phase.STAGE));
        FetchedArtifact fetched = new FetchedArtifact(task.context().artifact().orElseThrow(), task.context());
        if (stage.isPresent()
                && !task.context().isComposeService()
                && !fetched.holdsPackages()
                && !fetched.isExecutable()
                && stage.get().actions().stream()
                        .anyMatch(a ->
                                a.work() instanceof Work.Unpack u && u.from().equals(ARTIFACT_FILE))) {
            unpack.prepare(task.context());
        }
    }

    /** Whether work started before an agent restart can be resumed; see {@link Action#canResume}. */
    public boolean canResume(Work work, ActionTask task, boolean sameBoot) throws IOException {
        return action(work).canResume(work, task, sameBoot);
    }

    /** Whether the work records its progress for a restarted agent; see {@link Action#leavesTraces}. */
    public boolean leavesTraces(Work work) {
        return action(work).leavesTraces();
    }

    /** The product's latest log output, or empty if it cannot be read; see {@link Action#evidence}. */
    public String evidence(Work work) {
        try {
            return action(work).evidence(work);
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** Describes expanded work for a dry run, see {@link Action#preview}. */
    List<String> preview(Work work) {
        return action(work).preview(work);
    }

    /** Safe: the return types in {@link Dispatch} tie each kind of work to its action. */
    @SuppressWarnings("unchecked")
    private <W extends Work> Action<W> action(W work) {
        return (Action<W>) work.accept(dispatch);
    }

    private final class Dispatch implements Work.Visitor<Action<?>> {
        @Override
        public Action<Work.Run> visit(Work.Run work) {
            return new RunAction();
        }

        @Override
        public Action<Work.Fetch> visit(Work.Fetch work) {
            return fetch;
        }

        @Override
        public Action<Work.Unpack> visit(Work.Unpack work) {
            return unpack;
        }

        @Override
        public Action<Work.Packages> visit(Work.Packages work) {
            return new PackageAction(fetch);
        }

        @Override
        public Action<Work.Link> visit(Work.Link work) {
            return new LinkAction();
        }

        @Override
        public Action<Work.Copy> visit(Work.Copy work) {
            return new CopyAction();
        }

        @Override
        public Action<Work.Archive> visit(Work.Archive work) {
            return new ArchiveAction();
        }

        @Override
        public Action<Work.Restore> visit(Work.Restore work) {
            return new RestoreAction();
        }

        @Override
        public Action<Work.Remove> visit(Work.Remove work) {
            return new RemoveAction();
        }

        @Override
        public Action<Work.Service> visit(Work.Service work) {
            return new ServiceAction();
        }

        @Override
        public Action<Work.Haproxy> visit(Work.Haproxy work) {
            return new HaproxyAction();
        }

        @Override
        public Action<Work.Nginx> visit(Work.Nginx work) {
            return new NginxAction();
        }

        @Override
        public Action<Work.Http> visit(Work.Http work) {
            return new HttpAction();
        }

        @Override
        public Action<Work.Wait> visit(Work.Wait work) {
            return new WaitAction();
        }
    }
}
