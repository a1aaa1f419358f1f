/** The options of plans. {@link dev.rota.option.PlanOption} declares each of them once. */
@NullMarked
package dev.rota.option;

import org.jspecify.annotations.NullMarked;
