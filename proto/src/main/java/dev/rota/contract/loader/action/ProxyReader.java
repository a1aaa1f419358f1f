package dev.rota.contract.loader.action;

import dev.rota.contract.action.ProxyState;
import dev.rota.contract.action.Work;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads a proxy action. */
final class ProxyReader {
    private final TemplateCheck templates;

    ProxyReader(TemplateCheck templates) {
        this.templates = templates;
    }

    Work read(YamlNode node) {
        YamlMap map = node.map();
        if (map.has("haproxy") == map.has("nginx")) {
            map.problem("a proxy is either haproxy: SOCKET or nginx: FILE");
            return new Work.Wait();
        }
        if (map.has("server") == map.has("page")) {
            map.problem(
                    "expected either server, to take one out of the proxy, or page, to show one instead of the service");
        }
        Optional<String> server = map.get("server").map(templates::word);
        Optional<String> page = map.get("page").map(templates::path);
        ProxyState state = state(map.require("do"), page.isPresent(), map.has("haproxy"));
        if (map.has("haproxy")) {
            map.allowOnly("haproxy", "backend", "server", "page", "do", "authorization");
            if (page.isPresent() && Work.Haproxy.isUrl(map.require("haproxy").string())) {
                map.problem("a page needs haproxy's admin socket; the statistics page cannot change a map");
            }
            return new Work.Haproxy(
                    socket(map.require("haproxy")),
                    templates.word(map.require("backend")),
                    server,
                    page,
                    state,
                    map.get("authorization").map(templates::text).orElse(""));
        }
        map.allowOnly("nginx", "server", "page", "do", "program");
        return new Work.Nginx(
                templates.path(map.require("nginx")),
                server,
                page,
                map.get("program").map(templates::words).orElse(List.of("nginx")),
                state);
    }

    /** A maintenance page is either shown or not, so it has no drain state. */
    private static ProxyState state(YamlNode node, boolean page, boolean haproxy) {
        String word = page
                ? node.oneOf("maintenance", "ready")
                : haproxy
                        ? node.oneOf("drain", "ready", "maintenance", "check")
                        : node.oneOf("drain", "ready", "maintenance");
        return ProxyState.valueOf(word.toUpperCase(Locale.ROOT));
    }

    private String socket(YamlNode node) {
        String socket = node.string();
        return socket.startsWith("/") || socket.startsWith("${") || Work.Haproxy.isUrl(socket)
                ? templates.word(node)
                : templates.address(node);
    }
}
