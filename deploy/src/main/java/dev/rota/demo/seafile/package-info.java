/** Seafile on its stand-in: a cluster with a real database, upgraded by the real product's recipe. */
@NullMarked
package dev.rota.demo.seafile;

import org.jspecify.annotations.NullMarked;
