/** Shows and records reviews of release notes, and enforces them on plans. */
@NullMarked
package dev.rota.coordinator.runtime.review;

import org.jspecify.annotations.NullMarked;
