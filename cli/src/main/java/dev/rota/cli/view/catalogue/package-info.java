/** Renders releases, release notes and recipes. */
@NullMarked
package dev.rota.cli.view.catalogue;

import org.jspecify.annotations.NullMarked;
