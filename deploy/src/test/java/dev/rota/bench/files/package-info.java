/** The benchmark of products that hold many files. */
@NullMarked
package dev.rota.bench.files;

import org.jspecify.annotations.NullMarked;
