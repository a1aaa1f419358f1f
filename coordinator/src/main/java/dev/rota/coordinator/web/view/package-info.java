/** What the templates of the console show: pure functions of the service layer's responses. */
@NullMarked
package dev.rota.coordinator.web.view;

import org.jspecify.annotations.NullMarked;
