/** Parameters, and the files that are rendered from them. */
@NullMarked
package io.upm.plugin.kafka.config;

import org.jspecify.annotations.NullMarked;
