/** The architectures, formats, names and manifests of a release's files. */
@NullMarked
package dev.rota.contract.artifact;

import org.jspecify.annotations.NullMarked;
