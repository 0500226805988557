/** The description of an engine: versions, ports, volumes, accounts and modes. */
@org.jspecify.annotations.NullMarked
package io.upm.spi.engine;
