/** The product's configuration files: their last good copy, their validation, and whether they are in effect. */
@NullMarked
package dev.rota.agent.action.configuration;

import org.jspecify.annotations.NullMarked;
