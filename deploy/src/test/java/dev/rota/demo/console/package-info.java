/** Tests of the demo output. */
@NullMarked
package dev.rota.demo.console;

import org.jspecify.annotations.NullMarked;
