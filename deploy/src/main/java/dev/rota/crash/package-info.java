/** Kills, suspends and partitions each component of Rota in every phase of an upgrade, and checks the outcome. */
@NullMarked
package dev.rota.crash;

import org.jspecify.annotations.NullMarked;
