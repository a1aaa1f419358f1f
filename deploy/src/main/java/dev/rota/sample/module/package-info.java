/** The sample product's modules. A release has one class file for each, which running nodes can reload. */
@NullMarked
package dev.rota.sample.module;

import org.jspecify.annotations.NullMarked;
