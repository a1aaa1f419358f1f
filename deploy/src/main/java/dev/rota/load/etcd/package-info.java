/** Clients of an etcd cluster. */
@NullMarked
package dev.rota.load.etcd;

import org.jspecify.annotations.NullMarked;
