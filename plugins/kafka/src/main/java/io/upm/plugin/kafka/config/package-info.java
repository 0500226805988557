/** Parameters, and the files that are rendered from them. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka.config;
