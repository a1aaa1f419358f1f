package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;

import com.google.gson.JsonParseException;
import dev.rota.agent.action.api.AbortMark;
import dev.rota.agent.action.compose.host.ComposeFailure;
import dev.rota.agent.action.compose.host.Printer;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.layer.FileMove;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/** The commands of the Compose script that decide something. The script starts it as a process, and the agent calls it directly. */
public final class ComposeProgram {
    private final ServiceSettings settings;
    private final Programs programs;
    private final Printer printer;

    /** A command's exit code. A time-out has none. */
    record Ending(int exit, boolean timedOut) {}

    ComposeProgram(Map<String, String> variables, Programs programs, Printer printer) {
        this.settings = new ServiceSettings(variables);
        this.programs = programs;
        this.printer = printer;
    }

    public static void main(String[] words) throws InterruptedException {
        Printer printer = new Printer(
                new PrintStream(System.out, true, StandardCharsets.UTF_8)::println,
                new PrintStream(System.err, true, StandardCharsets.UTF_8)::println);
        System.exit(new ComposeProgram(System.getenv(), Programs.ofOwnProcess(), printer)
                .run(List.of(words))
                .exit());
    }

    Ending run(List<String> words) throws InterruptedException {
        try {
            return new Ending(
                    dispatch(
                            words.isEmpty() ? "" : words.get(0),
                            words.stream().skip(1).toList()),
                    false);
        } catch (ComposeFailure failure) {
            if (failure.kind() == ComposeFailure.Kind.INTERRUPTED || Thread.interrupted()) {
                throw new InterruptedException(failure.getMessage());
            }
            if (failure.kind() != ComposeFailure.Kind.REPORTED) {
                printer.remark("error: " + failure.getMessage());
            }
            int exit = switch (failure.kind()) {
                case ABORTED -> AbortMark.EXIT_CODE;
                case ERRING -> ComposeCall.ERRING_EXIT;
                case REFUSED, FAILED, REPORTED, TIMED_OUT, INTERRUPTED -> 1;
            };
            return new Ending(exit, failure.kind() == ComposeFailure.Kind.TIMED_OUT);
        } catch (UncheckedIOException | JsonParseException | IllegalArgumentException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException(e.toString());
            }
            printer.remark("error: " + e.getMessage());
            return new Ending(1, false);
        }
    }

    private int dispatch(String command, List<String> arguments) {
        IntFunction<String> argument = index -> index < arguments.size() ? arguments.get(index) : "";
        ManagedService service = new ManagedService(settings, programs, printer);
        if (Set.of("stage", "check", "stop", "install", "start").contains(command)) {
            new ServiceStart(service).replaceRemoved();
        }
        switch (command) {
            case "one-off" -> {
                return new OneOffContainer(service).run(arguments, Optional.empty());
            }
            case "staged" -> {
                ReleaseStore store = new ReleaseStore(service);
                return new OneOffContainer(service)
                        .run(
                                arguments.stream().skip(1).toList(),
                                Optional.of(store.keptTag(
                                        store.obtain(argument.apply(0)).version())));
            }
            case "watched" -> {
                return new ServiceHealth(service).isWatched() ? 0 : 1;
            }
            case "find" -> new HostSearch(settings, programs, printer).printProduct();
            case "applications" -> new HostSearch(settings, programs, printer).printApplications();
            case "survey" -> ServiceSurvey.print(service, !argument.apply(0).isEmpty());
            case "stage" ->
                new ReleaseStaging(service)
                        .stage(argument.apply(0), argument.apply(1), argument.apply(2), argument.apply(3));
            case "check" -> new ReleaseCheck(service).check(argument.apply(0), argument.apply(1));
            case "fence" -> new RestartPolicies(service).clear(Set.of(service.name()));
            case "stop" -> new ServiceStop(service).stop(arguments.stream().findFirst());
            case "volumes" -> new ServiceMounts(service).link(false);
            case "install" -> new ReleaseInstaller(service).install(argument.apply(0));
            case "start" -> new ServiceStart(service).start(argument.apply(0));
            case FileMove.COMMAND -> new FileMove(service.layerContext()).run(service.containers(arguments));
            case "open" -> service.barrier().open();
            case "unfence" -> {
                service.barrier().open();
                new RestartPolicies(service).restore();
                service.proxies().requireSites(service.activeWithCompanions());
            }
            case "clean" -> new ReleaseStore(service).clean(argument.apply(0), argument.apply(1));
            case "targets" -> MountRestore.printTargets(service, argument.apply(0));
            case "restorable" -> MountRestore.requireRestorable(service, Path.of(argument.apply(0)));
            case "restore" -> MountRestore.restore(service, Path.of(argument.apply(0)));
            case "extract" -> {
                ReleaseStore store = new ReleaseStore(service);
                service.docker()
                        .run(
                                "cp",
                                "--quiet",
                                store.keeper(store.obtain(argument.apply(0)).version()) + ":" + argument.apply(1),
                                argument.apply(2));
            }
            default -> answer(service, command, arguments, argument);
        }
        return 0;
    }

    /** The conditions and the queries. */
    private void answer(ManagedService service, String command, List<String> arguments, IntFunction<String> argument) {
        ServiceQueries queries = new ServiceQueries(service);
        switch (command) {
            case "running" -> new ServiceHealth(service).requireWorking();
            case "alive" -> new ServiceHealth(service).requireAlive();
            case "stopped" -> new ServiceStop(service).requireStopped();
            case "version" -> queries.printVersion(argument.apply(0));
            case "details" -> queries.printImage();
            case "name" -> queries.name(argument.apply(0), argument.apply(1));
            case "moving" -> queries.printMoving();
            case "named" -> queries.printServiceNamed(argument.apply(0));
            case "census" -> queries.printCensus();
            case "services" -> service.activeServices().forEach(printer::line);
            case "databases" -> new ServiceMounts(service).printDatabasePaths();
            case "path" -> new ContainerPaths(service).print(arguments);
            case "releases" -> {
                if (arguments.isEmpty()) {
                    new ReleaseStore(service).printArtifact();
                } else {
                    new ReleaseStore(service).printAll();
                }
            }
            default -> throw refused("unknown command " + command);
        }
    }
}
