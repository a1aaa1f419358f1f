package dev.rota.coordinator.notes;

import java.util.List;

/**
 * The verdict, findings and problems from analysing notes for one hop.
 *
 * @param findings in the order of the notes and their lines
 * @param problems why parts of the notes may be missing, for an operator
 * @param review what an operator should read, most suspicious first
 */
public record NotesReading(
        NotesVerdict verdict, List<Finding> findings, List<String> problems, List<ReviewPassage> review) {
    public NotesReading {
        findings = List.copyOf(findings);
        problems = List.copyOf(problems);
        review = List.copyOf(review);
    }
}
