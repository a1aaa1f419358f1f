/** Terminal layout: tables, wrapping, colours and units. */
@NullMarked
package dev.rota.cli.view.layout;

import org.jspecify.annotations.NullMarked;
