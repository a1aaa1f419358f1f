/**
 * Migration of journal formats 1 to 6. They store inputs, so only the engine that wrote them knows what they mean. The sub-packages
 * are that engine, reduced to what replay reaches. They use no other code of Rota, and a test pins their source.
 */
@NullMarked
package dev.rota.coordinator.legacy;

import org.jspecify.annotations.NullMarked;
