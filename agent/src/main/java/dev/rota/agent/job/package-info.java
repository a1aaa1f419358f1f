/** Validates and runs steps, each at most once, and reports their results. */
@NullMarked
package dev.rota.agent.job;

import org.jspecify.annotations.NullMarked;
