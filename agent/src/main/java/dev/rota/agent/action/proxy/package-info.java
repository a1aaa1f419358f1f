/** Drains and undrains servers in HAProxy and nginx. */
@NullMarked
package dev.rota.agent.action.proxy;

import org.jspecify.annotations.NullMarked;
