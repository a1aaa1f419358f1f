package dev.rota.sample;

/** A module: a class that can be reloaded while the node runs. Its fields are copied to the next version, which must have the same ones. */
public interface Extension {
    /** Responds to a client's request; never blank. */
    String answer(String question);
}
