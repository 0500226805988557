/** Declared topics and users. */
@NullMarked
package io.upm.plugin.kafka.provision;

import org.jspecify.annotations.NullMarked;
