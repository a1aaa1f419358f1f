package dev.rota.demo;

/** Thrown if a product's prerequisite is missing on this machine. The message names it and says how to get it. */
public final class Unavailable extends Exception {

    public Unavailable(String message) {
        super(message);
    }
}
