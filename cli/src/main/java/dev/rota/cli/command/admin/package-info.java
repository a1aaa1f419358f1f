/** Commands for cluster status, the doctor, notifications and coordinators. */
@NullMarked
package dev.rota.cli.command.admin;

import org.jspecify.annotations.NullMarked;
