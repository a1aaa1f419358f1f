package dev.rota.agent.action.compose.proxy;

import static dev.rota.agent.action.compose.host.ComposeFailure.failed;

import dev.rota.agent.action.compose.host.Docker;
import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.host.PortProbe;
import dev.rota.agent.action.compose.host.Printer;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.rule.HostMentions;
import dev.rota.agent.action.compose.rule.MountRules;
import dev.rota.agent.action.compose.rule.NginxSites;
import dev.rota.agent.action.compose.rule.ServiceKind;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The proxies that keep running while a service gets new containers, such as one nginx for all projects. They resolve the service's name
 * only when they read their configuration, and a new container may get another address.
 */
public record SharedProxies(String project, Docker docker, Programs programs, ServiceRecords records, Printer printer) {
    /** PROXY URL for each site that a proxy served from the service before the stop. */
    private static final String SITES = "proxied-sites";

    private static final Set<Integer> GATEWAY_ERRORS = Set.of(502, 504);
    private static final Pattern NGINX_MASTER = Pattern.compile("nginx: master process (\\S+)(?:.* -c (\\S+))?.*");
    private static final Duration RELOADING = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(200);

    /** The master process of nginx in a container, and the command there that prints its configuration. */
    private record Nginx(long pid, List<String> dump) {}

    private record Site(String proxy, URI url) {
        String line() {
            return proxy + " " + url;
        }
    }

    /** Records the sites that these containers serve now. */
    public void learn(List<Container> own) {
        List<Site> sites = new ArrayList<>();
        for (Container other : neighbours(own)) {
            nginx(other).flatMap(nginx -> sites(other, nginx, own)).stream()
                    .flatMap(found -> found.addresses().stream())
                    .filter(url -> works(status(other, url)))
                    .forEach(url -> sites.add(new Site(other.name(), url)));
        }
        records.store(SITES, sites, Site::line);
    }

    /** Gives the proxies the addresses of these started containers. A reload of nginx interrupts none of its other sites. */
    public void refresh(List<Container> own) {
        for (Container other : neighbours(own)) {
            Optional<Nginx> nginx = nginx(other);
            if (nginx.flatMap(found -> sites(other, found, own))
                    .filter(NginxSites::usesHosts)
                    .isPresent()) {
                reload(other, nginx.orElseThrow());
            } else if (nginx.isEmpty() && ServiceKind.of(other) == ServiceKind.PROXY && mentions(other, own)) {
                docker.run("restart", other.id());
                printer.remark("restarted the proxy " + other.name());
            }
        }
    }

    /** Fails unless each site that worked before the stop works again. */
    public void requireSites(List<Container> own) {
        for (Site site : records.rows(SITES, words -> new Site(words.get(0), URI.create(words.get(1))))) {
            docker.container(site.proxy())
                    .filter(Container::isActive)
                    .ifPresent(proxy -> require(proxy, site.url(), own));
        }
        records.remove(SITES);
    }

    private void require(Container proxy, URI url, List<Container> own) {
        OptionalInt status = status(proxy, url);
        if (!works(status)) {
            // The operator may have repaired its configuration since the start.
            nginx(proxy).ifPresent(nginx -> reload(proxy, nginx));
        }
        long end = System.nanoTime() + RELOADING.toNanos();
        while (!works(status) && System.nanoTime() - end < 0) {
            programs.pause(POLL);
            status = status(proxy, url);
        }
        // The operator may also have removed the site.
        boolean isRemoved = !works(status)
                && nginx(proxy)
                        .flatMap(nginx -> sites(proxy, nginx, own))
                        .filter(found -> !found.addresses().contains(url))
                        .isPresent();
        if (!works(status) && !isRemoved) {
            throw failed("the proxy " + proxy.name()
                    + (status.isPresent() ? " answers " + status.getAsInt() + " for " : " does not serve ") + url
                    + ", which worked before the stop; 'docker exec " + proxy.name()
                    + " nginx -t' shows whether it can load its configuration");
        }
    }

    /** The other running containers on their networks. The project's own proxies are restarted instead. */
    private List<Container> neighbours(List<Container> own) {
        return docker.containers().stream()
                .filter(other -> other.isActive()
                        && own.stream().noneMatch(mine -> mine.id().equals(other.id())))
                .filter(other -> !other.project().equals(project) || ServiceKind.of(other) != ServiceKind.PROXY)
                .filter(other -> !names(own, other).isEmpty())
                .toList();
    }

    private static Set<String> names(List<Container> own, Container seenBy) {
        return own.stream().flatMap(mine -> mine.namesSeenBy(seenBy).stream()).collect(Collectors.toSet());
    }

    /** By its process, because many proxies are images of the operator's own. */
    private static Optional<Nginx> nginx(Container container) {
        Stream<ProcessHandle> processes = ProcessHandle.of(container.state().pid()).stream()
                .flatMap(first -> Stream.concat(Stream.of(first), first.descendants()));
        for (ProcessHandle process : processes.toList()) {
            Matcher title = NGINX_MASTER.matcher(title(process));
            if (title.matches()) {
                List<String> dump = new ArrayList<>(List.of("exec", container.id(), title.group(1), "-q", "-T"));
                Optional.ofNullable(title.group(2)).ifPresent(file -> dump.addAll(List.of("-c", file)));
                return Optional.of(new Nginx(process.pid(), dump));
            }
        }
        return Optional.empty();
    }

    private static String title(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"), StandardCharsets.ISO_8859_1)
                    .replace('\0', ' ')
                    .strip();
        } catch (IOException ended) {
            return "";
        }
    }

    /** Empty if nginx rejects its configuration, which a reload would then not load either. */
    private Optional<NginxSites> sites(Container proxy, Nginx nginx, List<Container> own) {
        Programs.Answer dump = docker.attempt(nginx.dump());
        if (!dump.succeeded()) {
            printer.remark("warning: nginx in the container " + proxy.name() + " cannot load its configuration");
            return Optional.empty();
        }
        return Optional.of(new NginxSites(dump.text(), names(own, proxy)));
    }

    private void reload(Container proxy, Nginx nginx) {
        if (programs.run(List.of("sh", "-c", "kill -HUP $0", Long.toString(nginx.pid())))
                .succeeded()) {
            printer.remark("reloaded the proxy " + proxy.name());
        }
    }

    private static boolean mentions(Container proxy, List<Container> own) {
        Stream<String> files = proxy.mounts().stream()
                .map(mount -> HostFiles.real(Path.of(mount.source())))
                .filter(source -> !MountRules.isSystem(source))
                .flatMap(HostFiles::configurations)
                .flatMap(text -> HostMentions.inFile(text).stream());
        return Stream.concat(files, HostMentions.in(proxy.environment(), proxy.startCommand()).stream())
                .anyMatch(names(own, proxy)::contains);
    }

    private static OptionalInt status(Container proxy, URI url) {
        PortProbe.Scheme scheme = PortProbe.Scheme.valueOf(url.getScheme().toUpperCase(Locale.ROOT));
        return proxy.address()
                .map(address -> PortProbe.status(address, url.getPort(), scheme, url))
                .orElse(OptionalInt.empty());
    }

    /** Any other status is the service's own, such as that of its maintenance mode. */
    private static boolean works(OptionalInt status) {
        return status.isPresent() && !GATEWAY_ERRORS.contains(status.getAsInt());
    }
}
