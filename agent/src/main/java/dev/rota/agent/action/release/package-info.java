/** Fetches, unpacks, links, copies and removes release files. */
@NullMarked
package dev.rota.agent.action.release;

import org.jspecify.annotations.NullMarked;
