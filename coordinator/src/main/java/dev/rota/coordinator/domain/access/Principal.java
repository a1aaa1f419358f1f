package dev.rota.coordinator.domain.access;

import dev.rota.contract.text.Labelled;

/** The holder of certificates. An agent and an operator may have the same name. */
public record Principal(Kind kind, String name) {
    /** Stands for every operator in a revocation, including those that Rota does not know. */
    public static final Principal ALL_OPERATORS = operator("*");

    public static Principal operator(String name) {
        return new Principal(Kind.OPERATOR, name);
    }

    /** The type of certificate holder. */
    public enum Kind implements Labelled {
        AGENT,
        OPERATOR,
        COORDINATOR
    }

    /** The key in the maps of {@link Access}. */
    public String key() {
        return kind.label() + "/" + name;
    }

    @Override
    public String toString() {
        return kind.label() + " " + name;
    }
}
