/** Message broker clients that count lost and duplicated messages. */
@NullMarked
package dev.rota.load.amqp;

import org.jspecify.annotations.NullMarked;
