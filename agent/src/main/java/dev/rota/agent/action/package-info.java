/** Runs recipe actions: dispatch by kind of work, dry runs, and the command, service, HTTP and wait actions. */
@NullMarked
package dev.rota.agent.action;

import org.jspecify.annotations.NullMarked;
