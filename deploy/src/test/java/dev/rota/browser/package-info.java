/** Drives a headless Chromium for the console's tests, its benchmark and the README's picture. */
@NullMarked
package dev.rota.browser;

import org.jspecify.annotations.NullMarked;
