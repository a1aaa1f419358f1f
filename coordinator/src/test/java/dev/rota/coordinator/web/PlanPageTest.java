package dev.rota.coordinator.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.rota.coordinator.web.view.Action;
import dev.rota.coordinator.web.view.Excerpts;
import dev.rota.coordinator.web.view.Frame;
import dev.rota.coordinator.web.view.PlanActions;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Plan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;

class PlanPageTest {
    /** The fields of an answer that those for a plan do not have. */
    private static final Set<String> NOT_IN_PLANS = Set.of("remedy", "run_control");

    /** These have pages or commands of their own, so a plan's page only has to show that they exist. */
    private static final Set<String> SUMMARIZED = Set.of("rehearsal", "review");

    /** The fields that {@code rota plan show --explain} does not print either, or that repeat another field. */
    private static final Set<String> NOT_SHOWN = Set.of("""
            artifact_sha256 strategy rejoins pauses_before reasons.code reasons.decided reasons.sentence reasons.cited.file reasons.cited.first_line
            reasons.cited.kind reasons.cited.last_line reasons.cited.quote
            dropped_fixes.module dropped_fixes.node review_required basis.value scope.exclude scope.nodes
            batches.metric_gates batches.observe_ms batches.watches hops.rehearsable images.node
            binding.forecast.cluster binding.forecast.plan_id binding.forecast.rollout oversight.already_broken.code oversight.already_broken.node
            hops.reasons.cited.kind hops.undo.cited.kind manual.cited.kind manual.cited.quote manual.only.key manual.only.value sql.cited.kind sql.cited.quote
            requirements.answers.command requirements.answers.effect requirements.answers.name requirements.answers.subject requirements.refuses_apply""".split("\\s+", -1));

    /** A new field of the plan fails this test until the page shows it, or it is listed above. */
    @Test
    void everyFactOfAPlanIsOnItsPage() {
        Set<String> missing = new TreeSet<>();
        variants(filled().addRejoins("n2").build(), "", (path, changed) -> missing.add(path));
        for (Plan plan : samples()) {
            String shown = text(plan);
            variants(plan, "", (path, changed) -> {
                if (missing.contains(path) && !text((Plan) changed).equals(shown)) {
                    missing.remove(path);
                }
            });
        }

        assertThat(missing).containsExactlyInAnyOrderElementsOf(NOT_SHOWN);
    }

    @Test
    void whatWeakensAPlanIsInItsSummary() {
        Plan.Builder plan = filled().putAssumed("ldap", "no");
        plan.getGateBuilder().setStableMs(0);
        plan.getBindingBuilder().setAtClose("rollback");
        plan.addLimitsBuilder().setName("health gate, stable").setValue("0s").setSource("option");

        assertThat(page(plan.build(), "ann", true).select("#summary").text())
                .contains("ldap=no", "healthy for 0s", "health gate, stable: 0s", "the node is rolled back");
    }

    @Test
    void aStepThatWouldBeRefusedHasNoButton() {
        Plan.Builder open = filled().setCreatedBy("ann");
        assertThat(page(open.build(), "bob", false).select("#next button").eachText())
                .doesNotContain("Reject…");
        open.getApprovalBuilder().clearRejectedBy();
        Plan plan = open.build();

        assertThat(page(plan, "Ann", false).select("#next button").eachText()).containsExactly("Reject…");
        assertThat(page(plan, "bob", true).select("#next button").eachText())
                .containsExactly("Approve", "Rehearse", "Reject…");
    }

    @Test
    void anAnswerLinksToItsSubject() {
        Plan.Builder plan = Plan.newBuilder().setId("p1");
        plan.addReviewBuilder().setProduct("shop").setFrom("1").setTo("2");
        plan.addReviewBuilder().setProduct("shop").setFrom("2").setTo("3");
        Explanation.Builder why = Explanation.newBuilder();
        why.addAnswersBuilder().setName("why").setSubject("chat-7");
        why.addAnswersBuilder().setName("review").setSubject("3");

        assertThat(new PlanActions(plan.build(), why.build(), false, "ann", false).all())
                .extracting(Action::href)
                .containsExactly("/rollouts/chat-7", "/reviews/shop?from=2&to=3&plan=p1");
    }

    /** Some facts apply only to certain plans. */
    private static List<Plan> samples() {
        Plan.Builder simple =
                filled().clearGroups().clearNeighbours().clearPath().setRestores("");
        simple.setOkToStop(false)
                .setRollbackObstacle("")
                .getApprovalBuilder()
                .setApproved(false)
                .clearRejectedBy();
        simple.getOversightBuilder().clearUntested();
        simple.getDataBuilder(0).setState("uncovered");
        simple.getBatchesBuilder(0).setReversibility("reversible");
        simple.getHopsBuilder(0).setSoftEvidence("tested").setRollbackEvidence("tested");
        simple.getOversightBuilder().getMetricGatesBuilder(0).setAfter("canaries");
        simple.getOrderBuilder(0).setWhy("canary");
        simple.getFailureBuilder().setThen("rollback-node");
        simple.getBindingBuilder().setAtClose("hold");
        simple.getRequirementsBuilder(0).setState("open");
        Plan.Builder roles = filled().setRestores("").setRollbackOf("").setRollbackObstacle("");
        roles.addHops(roles.getHops(0)).addBatches(roles.getBatches(0)).addPausesBefore(0);
        roles.getBatchesBuilder(0).setReversibility("with-restore");
        roles.clearHosts().clearModules().setFinalization("deferred");
        roles.getOrderBuilder(0).setBatch(0);
        roles.getManualBuilder(0).setWhen("after");
        roles.getGroupsBuilder(0).addNodes("n2");
        Plan patch = filled().setOperation("patch").clearHosts().clearModules().build();
        return List.of(
                filled().build(),
                filled().addRejoins("n2").build(),
                patch,
                simple.setRollbackOf("").build(),
                roles.build());
    }

    /** A soft upgrade with a value in every field. */
    private static Plan.Builder filled() {
        Plan.Builder plan = (Plan.Builder) fill(Plan.newBuilder());
        plan.addBatches(plan.getBatches(0).toBuilder().setTitle("second"));
        plan.addBatches(plan.getBatches(0).toBuilder().setTitle("third"));
        plan.getHopsBuilder(0).setMode("soft").setFirstBatch(0);
        return plan.clearRejoins().setMode("soft").setOperation("upgrade");
    }

    private static Message.Builder fill(Message.Builder b) {
        for (FieldDescriptor f : b.getDescriptorForType().getFields()) {
            if (NOT_IN_PLANS.contains(f.getName())) {
                continue;
            }
            Object value = f.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    ? fill(b.newBuilderForField(f)).build()
                    : other(f.getDefaultValue() instanceof List<?> ? zero(f) : f.getDefaultValue());
            if (f.getName().equals("last_line")) {
                b.setField(f, 5);
            } else if (f.isRepeated()) {
                b.addRepeatedField(f, value);
            } else {
                b.setField(f, value);
            }
        }
        return b;
    }

    private static Object zero(FieldDescriptor repeated) {
        return repeated.getJavaType() == FieldDescriptor.JavaType.STRING ? "" : 0;
    }

    private static Object other(Object value) {
        if (value instanceof Integer i) {
            return i == 1 ? 0 : i + 1;
        } else if (value instanceof Long l) {
            return l + 600_000;
        } else if (value instanceof Boolean b) {
            return !b;
        }
        return "x" + value;
    }

    /** Passes on one copy of the message for each of its fields, with that field changed. */
    private static void variants(Message m, String prefix, BiConsumer<String, Message> to) {
        for (FieldDescriptor f : m.getDescriptorForType().getFields()) {
            String path = prefix + f.getName();
            if (NOT_IN_PLANS.contains(f.getName()) || (f.isRepeated() && m.getRepeatedFieldCount(f) == 0)) {
                continue;
            }
            Object value = f.isRepeated() ? m.getRepeatedField(f, 0) : m.getField(f);
            if (SUMMARIZED.contains(path)) {
                to.accept(path, m.toBuilder().clearField(f).build());
            } else if (value instanceof Message inner) {
                variants(inner, path + ".", (name, changed) -> to.accept(name, with(m, f, changed)));
            } else if (!f.getName().equals("nanos")) {
                to.accept(path, with(m, f, other(value)));
            }
        }
    }

    private static Message with(Message m, FieldDescriptor f, Object value) {
        if (!f.isRepeated()) {
            return m.toBuilder().setField(f, value).build();
        }
        List<Object> all = new ArrayList<>((List<?>) m.getField(f));
        all.set(0, value);
        return m.toBuilder().setField(f, all).build();
    }

    private static String text(Plan plan) {
        return page(plan, "ann", true).select("main").text();
    }

    private static Document page(Plan plan, String user, boolean rehearsable) {
        Explanation.Builder b = Explanation.newBuilder().setState("planned");
        b.addAnswersBuilder().setName("approve");
        Explanation why = b.build();
        return Jsoup.parse(Templates.render(
                "plan",
                Map.of(
                        "frame",
                        new Frame(user, "operator", true, false, "", "c1", Map.of(), "/", Instant.EPOCH),
                        "plan",
                        plan,
                        "why",
                        why,
                        "next",
                        new PlanActions(plan, why, rehearsable, user, false),
                        "notes",
                        new Excerpts("shop", Map.of()),
                        "notesChanged",
                        false)));
    }
}
