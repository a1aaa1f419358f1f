package dev.rota.contract.protocol;

/** States what is known about the data after a rollback without a restore. */
public final class RollbackClaim {
    private RollbackClaim() {}

    /** The claim that a hop's rollback evidence supports, for a rollback to the release {@code old}. */
    public static String of(String evidence, String old) {
        return switch (evidence) {
            case "rehearsed" -> "it keeps the data that a rehearsal on this cluster checked";
            case "tested" -> "it keeps the data that tests of these releases checked";
            case "promised" -> "the vendor promises that " + old + " can use the changed data";
            default -> "it is unproven that " + old + " can use the changed data";
        };
    }
}
