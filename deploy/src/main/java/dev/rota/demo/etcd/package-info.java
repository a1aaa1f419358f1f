/** A real etcd cluster to be upgraded under writes. */
@NullMarked
package dev.rota.demo.etcd;

import org.jspecify.annotations.NullMarked;
