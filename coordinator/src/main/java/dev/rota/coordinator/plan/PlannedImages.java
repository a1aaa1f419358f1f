package dev.rota.coordinator.plan;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.internal.release.ImageNames;
import dev.rota.internal.release.ImageTag;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records in a plan which images it replaces, and by which. They are entries of the basis, so the journal's format is unchanged.
 *
 * @param running by node
 * @param offered the images in the catalogue, by the digest of their artifact
 */
public record PlannedImages(SortedMap<String, Running> running, Map<String, List<String>> offered) {
    private static final String KEY = "the images from ";

    /** {@code image} has its digest if that is known. {@code moving} has the image of each service that changes with it. */
    public record Running(String image, SortedMap<String, String> moving) {}

    /** {@code service} is empty for the node's own. {@code to} is empty for an image that the node has kept. */
    public record Change(String node, String service, String from, String to) {}

    public static List<Change> of(Plan plan) {
        return plan.basis()
                .getOrDefault(key(plan), "")
                .lines()
                .map(line -> line.split("\\|", -1))
                .map(fields -> new Change(fields[0], fields[1], fields[2], fields[3]))
                .toList();
    }

    /** Whether an entry of the basis is one of these. It only describes the plan, and does not make it stale. */
    public static boolean isEntry(String key) {
        return key.startsWith(KEY);
    }

    public Planner recording(Planner planner) {
        return (in, request) -> {
            PlanResult result = planner.plan(in, request);
            return result instanceof PlanResult.Planned planned
                    ? new PlanResult.Planned(recorded(planned.plan()))
                    : result;
        };
    }

    private Plan recorded(Plan plan) {
        List<String> images = offered.getOrDefault(
                plan.hops().get(plan.hops().size() - 1).artifact().sha256(), List.of());
        boolean upgrade = plan.operation() instanceof Operation.Upgrade;
        if (upgrade && images.isEmpty()) {
            return plan;
        }
        List<String> lines = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (Plan.Member member : plan.members()) {
            Running now = running.get(member.node());
            if (now == null
                    || member.version().equals(plan.to())
                    || !plan.options().selection().includes(member.node())) {
                continue;
            }
            String to = images.stream()
                    .filter(image -> sameRepository(image, now.image()))
                    .findFirst()
                    .orElse(images.isEmpty() ? "" : images.get(0));
            lines.add(String.join("|", member.node(), "", now.image(), to));
            now.moving()
                    .forEach((service, image) ->
                            lines.add(String.join("|", member.node(), service, image, moved(image, now.image(), to))));
            ImageTag before = ImageTag.in(now.image());
            ImageTag after = ImageTag.in(to);
            if (upgrade && isChannel(before, member.version()) && !before.equals(after)) {
                warnings.add(
                        "this upgrade leaves the channel " + before.text() + ": the Compose files will name the tag "
                                + after.text() + ", and 'docker compose pull' will follow that");
            }
        }
        if (lines.isEmpty()) {
            return plan;
        }
        SortedMap<String, String> basis = new TreeMap<>(plan.basis());
        basis.put(key(plan), String.join("\n", lines));
        return plan.withBasis(basis).withWarnings(warnings.stream().distinct().toList());
    }

    /** A tag of two numbers is a channel if the release that runs under it has more. */
    private static boolean isChannel(ImageTag tag, Version release) {
        return !tag.isExact()
                && (tag.isChannel(List.of())
                        || (tag.covers(release) && release.parts().size() > 2));
    }

    /** What becomes of another service's image when the node's own changes. Only the node finds its digest. */
    private static String moved(String image, String from, String to) {
        if (to.isEmpty() || (sameRepository(image, from) && ImageTag.in(image).equals(ImageTag.in(from)))) {
            return to;
        }
        return ImageNames.untagged(image) + ":"
                + ImageTag.in(image)
                        .text()
                        .replace(ImageTag.in(from).text(), ImageTag.in(to).text());
    }

    private static boolean sameRepository(String one, String other) {
        return ImageNames.repository(one).equals(ImageNames.repository(other));
    }

    /** Names the versions, because a plan that is derived from this one inherits its basis. */
    private static String key(Plan plan) {
        return KEY + plan.from() + " to " + plan.to();
    }
}
