/**
 * What a plugin can do besides running its engine. It returns its capabilities from {@link
 * io.upm.spi.EnginePlugin#capabilities}, and the test kit has a contract for each.
 */
@NullMarked
package io.upm.spi.capability;

import org.jspecify.annotations.NullMarked;
