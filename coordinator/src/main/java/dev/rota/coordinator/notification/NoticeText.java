package dev.rota.coordinator.notification;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a notification may say about a failure. A node's message can quote the product's log, with secrets that the agent does not know
 * and with users' data, and a notification goes to third parties. So it has the code instead, and its command shows the rest.
 */
public final class NoticeText {
    /** The codes whose sentences quote nothing from a product: Rota writes them, or a command of the operator does. */
    private static final Set<String> WITHOUT_PRODUCT_TEXT = Stream.<Enum<?>>of(
                    HoldCode.AGENT_SILENT,
                    HoldCode.BACKUP_UNVERIFIED,
                    HoldCode.BLOCKED,
                    HoldCode.BUDGET_EXCEEDED,
                    HoldCode.METRICS_FAILED,
                    HoldCode.WINDOW_CLOSED,
                    DiagnosticCode.COMMAND_FAILED,
                    DiagnosticCode.COMMAND_UNKNOWN,
                    DiagnosticCode.HOT_FIX_DROPPED,
                    DiagnosticCode.INTERNAL,
                    DiagnosticCode.MANUAL_STEP,
                    DiagnosticCode.UNDO_FAILED,
                    RefusalCode.APPROVAL_REQUIRED,
                    RefusalCode.BAD_ARTIFACT,
                    RefusalCode.CLUSTER_BUSY,
                    RefusalCode.NEVER_FITS,
                    RefusalCode.NO_RELEASE,
                    RefusalCode.POLICY_BLOCKED,
                    RefusalCode.REHEARSAL_REQUIRED,
                    RefusalCode.RELEASE_EXISTS,
                    RefusalCode.RELEASE_REPLACED,
                    RefusalCode.RELEASE_WITHDRAWN,
                    RefusalCode.REVIEW_REQUIRED,
                    RefusalCode.WINDOW_SCOPE)
            .map(Enum::name)
            .collect(Collectors.toUnmodifiableSet());

    private NoticeText() {}

    /** The sentence if its code rules out that it quotes a product, and otherwise the code. */
    public static String cause(String code, String sentence) {
        if (WITHOUT_PRODUCT_TEXT.contains(code)) {
            return sentence;
        }
        return code.isEmpty() ? "it was refused" : "the cause is " + code;
    }

    static String of(RolloutStatus.Held hold) {
        if (WITHOUT_PRODUCT_TEXT.contains(hold.code())) {
            return hold.sentence();
        }
        String step = "the " + hold.phase().label() + " step" + (hold.node().isEmpty() ? "" : " of " + hold.node());
        return hold.is(HoldCode.STEP_FAILED) ? step + " failed" : step + " is held with " + hold.code();
    }
}
