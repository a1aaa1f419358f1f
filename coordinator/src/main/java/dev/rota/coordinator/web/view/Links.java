package dev.rota.coordinator.web.view;

import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.ReleaseReview;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The console's paths. */
public final class Links {
    private Links() {}

    public static String cluster(String name) {
        return "/clusters/" + encode(name);
    }

    /** The cluster's remedies, or the confirmation of the one with that name. */
    public static String recovery(String cluster, String remedy) {
        return with(cluster(cluster) + "/recover", "choose", remedy);
    }

    public static String plan(String id) {
        return "/plans/" + encode(id);
    }

    public static String rollout(String id) {
        return "/rollouts/" + encode(id);
    }

    public static String run(String id) {
        return "/runs/" + encode(id);
    }

    /** The text of a standing script, or of a run's script. */
    public static String script(String nameOrRun) {
        return with("/scripts", "show", nameOrRun);
    }

    public static String node(String rollout, String node) {
        return with(rollout(rollout), "node", node) + "#steps";
    }

    /** {@code plan} is where the verdict leads back to; it may be empty. */
    public static String review(ReleaseReview review, String plan) {
        return with(
                "/reviews/" + encode(review.getProduct()),
                "from",
                review.getFrom(),
                "to",
                review.getTo(),
                "assume",
                String.join(" ", review.getAssumeList()),
                "plan",
                plan);
    }

    public static String note(String product, Citation c) {
        return with(
                        "/notes/" + encode(product),
                        "file",
                        c.getFile(),
                        "first",
                        "" + c.getFirstLine(),
                        "last",
                        "" + c.getLastLine())
                + "#cited";
    }

    /** The page that a notification is about. An underscore is encoded, because Markdown would need it escaped. */
    public static String about(Notification n) {
        String path = switch (n.kind()) {
            case FREEZE_ADDED, FREEZE_REMOVED -> "/calendar";
            case RELEASE -> "/releases";
            default -> n.clusters().size() == 1 ? cluster(n.clusters().first()) : "/";
        };
        return (n.rollout().isEmpty() ? path : rollout(n.rollout())).replace("_", "%5F");
    }

    /** Appends names and values to the query, leaving out empty values. */
    public static String with(String path, String... parameters) {
        StringBuilder link = new StringBuilder(path);
        for (int i = 0; i < parameters.length; i += 2) {
            if (!parameters[i + 1].isEmpty()) {
                link.append(link.indexOf("?") < 0 ? '?' : '&')
                        .append(parameters[i])
                        .append('=')
                        .append(encode(parameters[i + 1]));
            }
        }
        return link.toString();
    }

    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
