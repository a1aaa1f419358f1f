/**
 * Stores large directory trees as an index and one object for each file's content, so that a backup and a restore handle only what has
 * changed.
 */
@NullMarked
package dev.rota.agent.store;

import org.jspecify.annotations.NullMarked;
