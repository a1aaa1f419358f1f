/** Rota coordinator. */
@NullMarked
@Value.Style(jdkOnly = true, builtinContainerAttributes = false, allowedClasspathAnnotations = Override.class)
package dev.rota.coordinator;

import org.immutables.value.Value;
import org.jspecify.annotations.NullMarked;
