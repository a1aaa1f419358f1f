/** Renders cluster status, doctor findings, notifications and coordinators. */
@NullMarked
package dev.rota.cli.view.admin;

import org.jspecify.annotations.NullMarked;
