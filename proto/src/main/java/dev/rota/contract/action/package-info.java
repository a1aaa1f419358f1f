/** What a recipe can do and ask on a node: phases, actions, conditions and queries. */
@NullMarked
package dev.rota.contract.action;

import org.jspecify.annotations.NullMarked;
