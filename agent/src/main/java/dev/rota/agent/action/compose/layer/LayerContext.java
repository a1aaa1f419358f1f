package dev.rota.agent.action.compose.layer;

import dev.rota.agent.action.compose.host.Printer;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.HostMount;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What this package needs of a service.
 *
 * @param directory the project's
 * @param skipped the paths in the containers that the operator has given up
 * @param program the command line that calls the agent's Compose program for this service
 * @param containers all of the project
 */
public record LayerContext(
        Programs programs,
        ServiceRecords records,
        Printer printer,
        Path directory,
        List<String> skipped,
        List<String> program,
        Supplier<List<Container>> containers,
        Function<List<Container>, List<HostMount>> mounts) {}
