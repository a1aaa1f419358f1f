/** Nextcloud on its stand-in: several app servers with a real database, upgraded by the real product's recipe. */
@NullMarked
package dev.rota.demo.nextcloud;

import org.jspecify.annotations.NullMarked;
