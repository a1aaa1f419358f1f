/** Tries an upgrade on an isolated copy of the node. */
@NullMarked
package dev.rota.agent.job.rehearsal;

import org.jspecify.annotations.NullMarked;
