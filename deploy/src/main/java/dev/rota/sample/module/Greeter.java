package dev.rota.sample.module;

import dev.rota.sample.Extension;

/** A module that greets, with a mistake that a reload corrects. */
public final class Greeter implements Extension {
    private long greeted;

    public Greeter() {}

    @Override
    public String answer(String question) {
        greeted++;
        return "hullo " + question + ", number " + greeted;
    }
}
