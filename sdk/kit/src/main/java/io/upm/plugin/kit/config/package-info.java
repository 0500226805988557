/** Templates, validation and comparison of configuration files. */
@NullMarked
package io.upm.plugin.kit.config;

import org.jspecify.annotations.NullMarked;
