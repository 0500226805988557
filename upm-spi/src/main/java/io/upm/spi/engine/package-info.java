/** The description of an engine: versions, ports, volumes, accounts and modes. */
@NullMarked
package io.upm.spi.engine;

import org.jspecify.annotations.NullMarked;
