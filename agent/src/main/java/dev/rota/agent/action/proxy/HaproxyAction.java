package dev.rota.agent.action.proxy;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.Deadline;
import dev.rota.contract.action.ProxyState;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Changes the state of an HAProxy server or backend and waits for the effect. A server is drained when it is in
 * maintenance and has no sessions, and ready when HAProxy reports it healthy.
 */
public final class HaproxyAction implements Action<Work.Haproxy> {
    private static final Duration LOOK_EVERY = Duration.ofMillis(20);
    private static final String SERVER = "svname";
    private static final String BACKEND = "pxname";
    private static final String TOTAL_SESSIONS = "stot";

    @Override
    public ActionResult perform(Work.Haproxy work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        HaproxySocket socket = new HaproxySocket(work.socket(), task.deadline());
        Instant begun = task.context().clock().instant();
        boolean http = Work.Haproxy.isUrl(work.socket());
        if (work.page().isPresent()) {
            if (http) {
                throw new ActionFailure(
                        StepCode.BAD_REQUEST, "a page needs haproxy's admin socket, not its statistics page");
            }
            page(work, work.page().get(), socket);
        } else {
            HaproxyAdmin admin = http ? new HaproxyStatisticsPage(work.socket(), work.authorization()) : socket;
            server(work, work.server().orElse(""), admin, task.deadline());
        }
        Instant now = task.context().clock().instant();
        return new ActionResult(now, Duration.between(begun, now).toMillis(), Map.of(), "");
    }

    @Override
    public List<String> preview(Work.Haproxy work) {
        return List.of(work.describe(), "through " + HaproxyStatisticsPage.redacted(work.socket()));
    }

    /** A backend serves its maintenance page while it is listed in the map. */
    private static void page(Work.Haproxy work, String map, HaproxySocket socket) throws ActionFailure, IOException {
        boolean wanted = work.state() == ProxyState.MAINTENANCE;
        if (isIn(map, work.backend(), socket) != wanted) {
            socket.execute(
                    wanted ? "add map " + map + " " + work.backend() + " on" : "del map " + map + " " + work.backend());
        }
        if (isIn(map, work.backend(), socket) != wanted) {
            throw new ActionFailure(
                    StepCode.NOT_PROVEN,
                    "haproxy's map " + map + (wanted ? " has no " : " still has ") + work.backend());
        }
    }

    private static boolean isIn(String map, String backend, HaproxySocket socket) throws ActionFailure, IOException {
        String entries = socket.query("show map " + map);
        if (!entries.isBlank() && !entries.startsWith("0x")) {
            throw new ActionFailure(StepCode.UNEXPECTED_OUTPUT, "haproxy has no map " + map + ": " + entries.strip());
        }
        return entries.lines().anyMatch(line -> line.matches("\\S+ " + Pattern.quote(backend) + " .*"));
    }

    private static void server(Work.Haproxy work, String server, HaproxyAdmin admin, Deadline deadline)
            throws ActionFailure, IOException, InterruptedException {
        switch (work.state()) {
            case DRAIN -> drain(admin, work.backend(), server, deadline);
            case READY -> enable(admin, work.backend(), server, deadline);
            case MAINTENANCE -> {
                admin.setState(work.backend(), server, "maint");
                admin.closeSessions(work.backend(), server);
            }
            case CHECK -> {}
        }
        while (true) {
            Optional<String> missing = missing(work.state(), row(admin, work.backend(), server));
            if (missing.isEmpty()) {
                return;
            }
            if (deadline.passed()) {
                throw notProven(work.backend(), server, missing.get());
            }
            deadline.pause(LOOK_EVERY);
        }
    }

    /**
     * The state "drain" still admits sticky clients, and only "maint" moves them. But "maint" cuts open sessions under
     * {@code on-marked-down shutdown-sessions}, so it waits for an idle moment. If sticky clients keep arriving, that
     * moment may never come: they get half of the time.
     */
    private static void drain(HaproxyAdmin admin, String backend, String server, Deadline deadline)
            throws ActionFailure, IOException, InterruptedException {
        if (!status(row(admin, backend, server)).startsWith("MAINT")) {
            admin.setState(backend, server, "drain");
            Deadline grace = Deadline.in(deadline.remaining().dividedBy(2), deadline.clock());
            Map<String, String> row = row(admin, backend, server);
            String admitted = row.getOrDefault(TOTAL_SESSIONS, "");
            while (openSessions(row).isPresent()) {
                if (grace.passed() && !admitted.equals(row.getOrDefault(TOTAL_SESSIONS, ""))) {
                    break;
                }
                if (deadline.passed()) {
                    throw notProven(backend, server, openSessions(row).get());
                }
                deadline.pause(LOOK_EVERY);
                row = row(admin, backend, server);
            }
        }
        admin.setState(backend, server, "maint");
    }

    /**
     * haproxy does not check a server in maintenance, and afterwards assumes that it is healthy. The state "drain" keeps
     * new clients away until the first check has run.
     */
    private static void enable(HaproxyAdmin admin, String backend, String server, Deadline deadline)
            throws ActionFailure, IOException, InterruptedException {
        if (status(row(admin, backend, server)).equals("MAINT")) {
            admin.setState(backend, server, "drain");
            while (status(row(admin, backend, server)).startsWith("DRAIN 1/") && !deadline.passed()) {
                deadline.pause(LOOK_EVERY);
            }
        }
        admin.setState(backend, server, "ready");
    }

    private static ActionFailure notProven(String backend, String server, String problem) {
        return new ActionFailure(StepCode.NOT_PROVEN, "haproxy's server " + backend + "/" + server + " " + problem);
    }

    private static Optional<String> missing(ProxyState state, Map<String, String> row) {
        String status = status(row);
        if (state == ProxyState.READY || state == ProxyState.CHECK) {
            boolean up = status.equals("UP") || status.equals("no check");
            return up ? Optional.empty() : Optional.of("is " + status + ", expected UP");
        }
        return status.startsWith("MAINT") ? openSessions(row) : Optional.of("is " + status + ", expected MAINT");
    }

    private static String status(Map<String, String> row) {
        return row.getOrDefault("status", "");
    }

    private static Optional<String> openSessions(Map<String, String> row) {
        String sessions = row.getOrDefault("scur", "");
        return sessions.equals("0") ? Optional.empty() : Optional.of("still has " + sessions + " sessions");
    }

    /** The server's line of haproxy's statistics, by column. */
    private static Map<String, String> row(HaproxyAdmin admin, String backend, String server)
            throws ActionFailure, IOException {
        List<String> lines = admin.statistics().lines().toList();
        List<String> names = lines.isEmpty() ? List.of() : cells(lines.get(0).replaceFirst("^# ", ""));
        for (String line : lines) {
            Map<String, String> row = new HashMap<>();
            List<String> cells = cells(line);
            for (int i = 0; i < Math.min(names.size(), cells.size()); i++) {
                row.put(names.get(i), cells.get(i));
            }
            if (backend.equals(row.get(BACKEND)) && server.equals(row.get(SERVER))) {
                return row;
            }
        }
        throw new ActionFailure(StepCode.UNEXPECTED_OUTPUT, "haproxy has no server " + backend + "/" + server);
    }

    private static List<String> cells(String line) {
        return Arrays.asList(line.split(",", -1));
    }
}
