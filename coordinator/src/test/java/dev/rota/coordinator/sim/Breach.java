package dev.rota.coordinator.sim;

/** A rule was broken. */
public final class Breach extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String rule;

    public Breach(String rule, String what) {
        super(rule + ": " + what);
        this.rule = rule;
    }

    public String rule() {
        return rule;
    }
}
