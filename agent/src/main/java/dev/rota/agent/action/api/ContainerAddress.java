package dev.rota.agent.action.api;

import dev.rota.agent.exec.CommandRunner;
import dev.rota.contract.action.Work;
import dev.rota.contract.recipe.Compose;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Resolves the host name {@code container} in a Compose service's requests. The address changes when the container is recreated. */
public final class ContainerAddress {
    private static final Pattern URL = Pattern.compile("(https?://)container([:/].*|)");
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private ContainerAddress() {}

    /** Substitutes the container's current address. Returns requests to other hosts unchanged. */
    public static Work.Http resolve(Work.Http request, StepContext context) throws IOException {
        Matcher url = URL.matcher(request.url());
        if (!context.isComposeService() || !url.matches()) {
            return request;
        }
        try {
            Work.Run query = Compose.command(List.of("address")).expand(context.values());
            CommandRunner.Result found = CommandRunner.run(context.commandLine(query), LIMIT);
            if (found.exit() != 0) {
                throw new ConnectException(
                        FailureLine.of(found.output()).orElse("the container engine does not answer"));
            }
            return new Work.Http(
                    request.method(),
                    url.group(1) + found.output().strip() + url.group(2),
                    request.body(),
                    request.headers(),
                    request.status(),
                    request.expect(),
                    request.reject());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException("interrupted").initCause(e);
        }
    }
}
