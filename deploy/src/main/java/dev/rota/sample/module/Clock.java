package dev.rota.sample.module;

import dev.rota.sample.Extension;

/** A module that reports a day of the year. */
public final class Clock implements Extension {
    public Clock() {}

    @Override
    public String answer(String question) {
        return "day " + question;
    }
}
