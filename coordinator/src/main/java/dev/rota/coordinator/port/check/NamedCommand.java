package dev.rota.coordinator.port.check;

import java.time.Duration;

/**
 * A configured command that scripts can run by name. Operators cannot submit commands themselves.
 *
 * @param timeout the time after which the command is killed
 * @param repeatable whether it may be run again when its outcome is unknown
 */
public record NamedCommand(Check.Run run, Duration timeout, boolean repeatable) {}
