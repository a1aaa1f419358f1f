/** Commands that join hosts and operators, and revoke them. */
@NullMarked
package dev.rota.cli.command.access;

import org.jspecify.annotations.NullMarked;
