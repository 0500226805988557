/**
 * The training run that produces the AOT cache in the runtime's image. Images are built without a
 * cluster, so {@code TrainingServer} stands in for the API server.
 */
@NullMarked
package io.upm.runtime.train;

import org.jspecify.annotations.NullMarked;
