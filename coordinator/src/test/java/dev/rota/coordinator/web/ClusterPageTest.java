package dev.rota.coordinator.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.service.console.ConsoleQueries.Offers;
import dev.rota.coordinator.web.view.Frame;
import dev.rota.coordinator.web.view.Slice;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.ClusterReleases;
import dev.rota.wire.operator.v1.Window;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;

class ClusterPageTest {
    @Test
    void eachOptionHasAFieldOfItsKind() {
        assertThat(page("", true).select("[data-option]").stream().map(ClusterPageTest::describe))
                .containsExactly(
                        "Release: id=\"fetched\" name=\"to\" required [1.3]",
                        "Release: name=\"to\" required [(Choose), 1.2, 1.1]",
                        "Mode: name=\"mode\" [(From the evidence), soft, full-stop]",
                        "On failure: name=\"on-failure\" [(Default), hold, rollback-node, rollback-all]",
                        "Window: name=\"in-window\" [(Default), sunday]",
                        "Canaries: name=\"canary\" type=\"number\" min=\"1\" max=\"50\" placeholder=\"Default\"",
                        "Nodes at a time: name=\"max-unavailable\" type=\"number\" min=\"1\" max=\"1000\" placeholder=\"Default\"",
                        "Healthy for: name=\"stable\" placeholder=\"Default, or such as 30s\"",
                        "Reason to try a rolled-back release: name=\"again\" maxlength=\"500\"",
                        "Pause after the canaries: name=\"pause-after\" type=\"checkbox\" value=\"canary\"",
                        "Allow a downgrade: name=\"allow-downgrade\" type=\"checkbox\"",
                        "Modules, separated by commas: name=\"modules\" placeholder=\"All that have changed\"",
                        "New files: name=\"from\" [(Those on the nodes), 1.2, 1.1]");
    }

    /** The label, the attributes and the choices. The choice that leaves the option out is in parentheses. */
    private static String describe(Element field) {
        List<String> choices = field.children().stream()
                .map(choice -> choice.hasAttr("value") ? "(" + choice.text() + ")" : choice.text())
                .toList();
        String label = field.parents().get(0).ownText();
        return label + ":" + field.removeAttr("data-option").attributes() + (choices.isEmpty() ? "" : " " + choices);
    }

    @Test
    void aRolloutDisablesTheFormsButKeepsTheirFields() {
        Document busy = page("chat-1", true);

        assertThat(busy.select("[data-option]")).hasSameSizeAs(page("", true).select("[data-option]"));
        assertThat(busy.select("[data-live] button[disabled]").eachAttr("id"))
                .containsExactly("fetch", "create-plan", "plan-reload");
        assertThat(busy.select("[data-live] input[data-option]")).isEmpty();
    }

    @Test
    void aReconfigurationIsOfferedOnlyIfTheRecipeHasOne() {
        assertThat(page("", true).select("#do-reconfigure")).hasSize(1);
        assertThat(page("", false).select("#do-reconfigure")).isEmpty();
    }

    private static Document page(String activeRollout, boolean reconfigurable) {
        Cluster cluster = Cluster.newBuilder()
                .setName("chat")
                .setNodes(3)
                .setActiveRollout(activeRollout)
                .build();
        return Jsoup.parse(Templates.render(
                "cluster",
                Map.of(
                        "frame", new Frame("ann", "operator", true, false, "", "c1", Map.of(), "/", Instant.EPOCH),
                        "cluster", cluster,
                        "nodes", Slice.of(List.of(), 1, 1),
                        "filter", "",
                        "releases", List.of("1.1", "1.2"),
                        "source",
                                ClusterReleases.newBuilder().addAvailable("1.3").build(),
                        "offers", new Offers(true, reconfigurable, true, true),
                        "windows", List.of(Window.newBuilder().setName("sunday").build()),
                        "plans", List.of())));
    }
}
