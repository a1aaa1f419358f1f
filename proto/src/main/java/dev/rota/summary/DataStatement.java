package dev.rota.summary;

import dev.rota.wire.operator.v1.DataPlace;
import dev.rota.wire.operator.v1.Plan;
import java.util.List;
import java.util.stream.Stream;

/** Says where a plan's application keeps its data, and what becomes of each place. */
public final class DataStatement {
    private DataStatement() {}

    /** One sentence for each kind of place that the plan has, and one on the sizes. */
    public static List<String> of(Plan plan) {
        return Stream.of(
                        sentence(
                                "a rollback replaces the content of ",
                                Stream.concat(plan.getReplacedMountsList().stream(), described(plan, "restored"))),
                        sentence("left alone: ", described(plan, "left")),
                        sentence("not the application's, and never touched: ", described(plan, "foreign")),
                        sentence("not covered by the backup: ", described(plan, "uncovered")),
                        sentence("dropped by a turn: ", described(plan, "transient")),
                        String.join("; ", plan.getRoomList()))
                .filter(sentence -> !sentence.isEmpty())
                .toList();
    }

    /** The names of the places that prevent a rollback from the backup. */
    static List<String> unaccepted(Plan plan) {
        return places(plan, "uncovered")
                .filter(place -> !place.getAccepted())
                .map(DataPlace::getName)
                .toList();
    }

    private static String sentence(String start, Stream<String> places) {
        String all = String.join(", ", places.toList());
        return all.isEmpty() ? "" : start + all;
    }

    private static Stream<String> described(Plan plan, String state) {
        return places(plan, state).map(place -> {
            List<String> notes = Stream.of(place.getDetail(), place.getAccepted() ? "accepted" : "")
                    .filter(note -> !note.isEmpty())
                    .toList();
            return place.getName() + (notes.isEmpty() ? "" : " (" + String.join("; ", notes) + ")");
        });
    }

    private static Stream<DataPlace> places(Plan plan, String state) {
        return plan.getDataList().stream().filter(place -> place.getState().equals(state));
    }
}
