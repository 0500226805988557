/** Parameters, and the files that are rendered from them. */
@NullMarked
package io.upm.plugin.zookeeper.config;

import org.jspecify.annotations.NullMarked;
