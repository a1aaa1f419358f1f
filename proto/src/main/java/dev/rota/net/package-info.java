/** HTTP proxy settings and TLS credentials, shared by the agent, the coordinator and the CLI. */
@NullMarked
package dev.rota.net;

import org.jspecify.annotations.NullMarked;
