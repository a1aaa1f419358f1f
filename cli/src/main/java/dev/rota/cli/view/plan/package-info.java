/** Renders plans. */
@NullMarked
package dev.rota.cli.view.plan;

import org.jspecify.annotations.NullMarked;
