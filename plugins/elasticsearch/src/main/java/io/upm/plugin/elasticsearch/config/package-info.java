/** Parameters, and the settings that a node starts with. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.elasticsearch.config;
