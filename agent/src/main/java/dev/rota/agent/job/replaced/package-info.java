/** What an operator can do with the data that a restore has replaced. */
@NullMarked
package dev.rota.agent.job.replaced;

import org.jspecify.annotations.NullMarked;
