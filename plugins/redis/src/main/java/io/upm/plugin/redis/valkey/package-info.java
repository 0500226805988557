/** What differs in Valkey, which is an edition of this plugin. */
@NullMarked
package io.upm.plugin.redis.valkey;

import org.jspecify.annotations.NullMarked;
