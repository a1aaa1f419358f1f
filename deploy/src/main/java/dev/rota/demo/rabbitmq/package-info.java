/** A real RabbitMQ cluster to be upgraded or restarted under load. */
@NullMarked
package dev.rota.demo.rabbitmq;

import org.jspecify.annotations.NullMarked;
