/** Confines the processes of a rehearsal: namespaces, priority, and their removal. */
@NullMarked
package dev.rota.agent.exec.sandbox;

import org.jspecify.annotations.NullMarked;
