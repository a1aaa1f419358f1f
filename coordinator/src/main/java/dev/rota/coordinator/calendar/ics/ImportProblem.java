package dev.rota.coordinator.calendar.ics;

/**
 * An error that prevents a calendar import.
 *
 * @param line of the file, from 1
 * @param title of the event; empty if it has none or the error concerns no event
 * @param sentence the error message
 */
public record ImportProblem(int line, String title, String sentence) {}
