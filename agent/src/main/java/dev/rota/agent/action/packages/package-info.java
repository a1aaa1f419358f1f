/** Stages, installs and rolls back apt and dnf packages. */
@NullMarked
package dev.rota.agent.action.packages;

import org.jspecify.annotations.NullMarked;
