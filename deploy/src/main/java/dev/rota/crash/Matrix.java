package dev.rota.crash;

import com.google.common.collect.Lists;
import dev.rota.demo.Points;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The matrix of phases and faults. */
final class Matrix {
    /** The phases of the sample's recipe, in order. */
    static final List<String> PHASES = List.of(
            "stage", "check", "backup", "drain", "leave", "stop", "install", "start", "join", "verify", "undrain",
            "cleanup");

    private static final int CELLS_PER_ROLLOUT = 3;
    private static final Set<String> PRODUCT_IS_DOWN = Set.of("stop", "install");
    private static final List<String> QUICK = List.of(
            "stage/leader",
            "backup/agent",
            "drain/follower",
            "leave/leader",
            "install/all",
            "start/stopped",
            "join/agent",
            "verify/product",
            "undrain/cut",
            "cleanup/leader");

    private Matrix() {}

    /** The reason why a cell is not applicable, if any. */
    static Optional<String> senseless(Cell cell) {
        return cell.deed() == Deed.PRODUCT && PRODUCT_IS_DOWN.contains(cell.phase())
                ? Optional.of("the product does not run in that phase")
                : Optional.empty();
    }

    /** All applicable cells, by fault. Consecutive cells are far apart in a rollout. */
    static List<Cell> all() {
        int apart = PHASES.size() / CELLS_PER_ROLLOUT;
        List<Cell> cells = new ArrayList<>();
        for (Deed deed : Deed.values()) {
            for (int first = 0; first < apart; first++) {
                for (int phase = first; phase < PHASES.size(); phase += apart) {
                    Cell cell = new Cell(PHASES.get(phase), deed);
                    if (senseless(cell).isEmpty()) {
                        cells.add(cell);
                    }
                }
            }
        }
        return cells;
    }

    /** Groups cells into rollouts, with one cell per node. */
    static List<List<Cell>> rollouts(List<Cell> cells) {
        return Lists.partition(cells, CELLS_PER_ROLLOUT);
    }

    /** A representative subset: every fault, and phases before, during and after a node's time out of service. */
    static List<Cell> quick() {
        return QUICK.stream().map(Matrix::cell).flatMap(Optional::stream).toList();
    }

    /** The applicable cell named {@code PHASE/DEED}, if any. */
    static Optional<Cell> cell(String text) {
        return all().stream().filter(cell -> cell.toString().equals(text)).findFirst();
    }

    /** The points of the cell's phase at which its fault can be injected. */
    static List<String> points(Cell cell) {
        if (cell.deed() == Deed.PRODUCT && cell.phase().equals("leave")) {
            return List.of(Points.BEGIN);
        }
        if (cell.deed() == Deed.PRODUCT && cell.phase().equals("start")) {
            return List.of(Points.END);
        }
        return List.of(Points.BEGIN, Points.END);
    }
}
