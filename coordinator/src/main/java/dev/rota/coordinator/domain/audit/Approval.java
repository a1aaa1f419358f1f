package dev.rota.coordinator.domain.audit;

import java.time.Instant;

/**
 * One operator's consent to the plan with a hash, or their rejection of it.
 *
 * @param recipeDigest empty for the plan itself; otherwise the consent is to continuing its rollout with this recipe
 * @param rejection the reason for a rejection; empty for a consent
 */
public record Approval(String planId, String recipeDigest, String by, Instant at, String rejection) {
    /** The key in {@link Approvals}. */
    public String key() {
        return planId + "/" + recipeDigest + "/" + by;
    }
}
