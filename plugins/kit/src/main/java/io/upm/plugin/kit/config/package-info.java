/** Templates, validation and comparison of configuration files. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kit.config;
