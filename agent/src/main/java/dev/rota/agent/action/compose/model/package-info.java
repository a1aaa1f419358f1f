/** What Docker and Compose say about a host, read from their JSON. Images supply much of it, so none of it is trusted. */
@NullMarked
package dev.rota.agent.action.compose.model;

import org.jspecify.annotations.NullMarked;
