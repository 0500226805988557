/** Declared users. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.elasticsearch.provision;
