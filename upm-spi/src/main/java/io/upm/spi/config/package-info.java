/** Parameters and the pure rendering of configuration files. */
@NullMarked
package io.upm.spi.config;

import org.jspecify.annotations.NullMarked;
