/** Parameters, and the settings that a node starts with. */
@NullMarked
package io.upm.plugin.elasticsearch.config;

import org.jspecify.annotations.NullMarked;
