package dev.rota.contract.action;

import dev.rota.contract.template.Template;

/**
 * Queries the product and extracts the result with the named groups of a regular expression.
 *
 * @param source a {@link Work.Run} or a {@link Work.Http}
 * @param pattern matched in multi-line mode, after {@link Template#expandPattern}; with {@code each} false: found once, group
 *     {@code version}; with {@code each} true: found repeatedly, groups {@code member}, or {@code name} and {@code value}
 */
public record Query(Work source, String pattern, boolean each) {}
