/** Changes to a running node: dynamic cluster settings, and the secure settings in its keystore. */
@NullMarked
package io.upm.plugin.elasticsearch.live;

import org.jspecify.annotations.NullMarked;
