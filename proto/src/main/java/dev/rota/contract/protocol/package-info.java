/** The phases, codes, facts and limits that agent, coordinator and command line exchange. */
@NullMarked
package dev.rota.contract.protocol;

import org.jspecify.annotations.NullMarked;
