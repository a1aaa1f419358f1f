/** Operator requests about reviews of release notes. */
@NullMarked
package dev.rota.coordinator.service.review;

import org.jspecify.annotations.NullMarked;
