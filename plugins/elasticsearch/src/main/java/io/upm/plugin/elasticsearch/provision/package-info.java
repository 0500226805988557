/** Declared users. */
@NullMarked
package io.upm.plugin.elasticsearch.provision;

import org.jspecify.annotations.NullMarked;
