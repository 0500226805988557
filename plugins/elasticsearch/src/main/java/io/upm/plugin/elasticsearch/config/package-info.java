/** Parameters, the settings that a node starts with, and its files. */
@NullMarked
package io.upm.plugin.elasticsearch.config;

import org.jspecify.annotations.NullMarked;
