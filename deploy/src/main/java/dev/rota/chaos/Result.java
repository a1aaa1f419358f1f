package dev.rota.chaos;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of a hazard.
 *
 * @param outcome held, rolled back, skipped or violated
 * @param code the hold's code, {@link #BACK}, or the reason for skipping
 * @param sentence the message of {@code rota why}
 * @param answer the commands that finished the rollout
 * @param servingThroughout whether enough nodes served in every sample, and none without data
 * @param dataComplete whether every account, message and vCard is on every node
 * @param finished whether the rollout finished and the cluster has all its members
 * @param wrong the violations
 */
record Result(
        Hazard hazard,
        String outcome,
        String code,
        String sentence,
        List<String> answer,
        boolean servingThroughout,
        boolean dataComplete,
        boolean finished,
        long millis,
        List<String> wrong,
        Map<String, Long> evidence) {

    /** The code for a node that the plan's policy rolled back. */
    static final String BACK = "ROLLED_BACK";

    static final String HELD = "held";
    static final String ROLLED_BACK = "rolled back";
    static final String SKIPPED = "skipped";
    static final String VIOLATED = "violated";

    static Result skipped(Hazard hazard, String why) {
        return new Result(hazard, SKIPPED, why, "", List.of(), false, false, false, 0, List.of(), Map.of());
    }

    static Result failed(Hazard hazard, String why, long millis) {
        return new Result(hazard, VIOLATED, "", "", List.of(), false, false, false, millis, List.of(why), Map.of());
    }

    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("case", hazard.name());
        fields.put("about", hazard.about());
        fields.put("outcome", outcome);
        fields.put("code", code);
        fields.put("node", hazard.expected().node());
        fields.put("phase", hazard.expected().phase());
        fields.put("sentence", sentence);
        if (hazard.expected().serving() > 0) {
            fields.put("servingThroughout", servingThroughout);
        }
        fields.put("dataComplete", dataComplete);
        fields.put("answer", answer);
        fields.put("finished", finished);
        fields.put("ms", millis);
        fields.put("wrong", wrong);
        fields.put("evidence", evidence);
        return fields;
    }
}
