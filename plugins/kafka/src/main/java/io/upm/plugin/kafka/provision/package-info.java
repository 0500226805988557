/** Declared topics and users. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka.provision;
