/** Reads a recipe's phases, actions, conditions and queries, and checks their templates. */
@NullMarked
package dev.rota.contract.loader.action;

import org.jspecify.annotations.NullMarked;
