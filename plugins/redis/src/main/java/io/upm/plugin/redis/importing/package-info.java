/** Imports a running server or an RDB file. DESIGN.md explains how. */
@NullMarked
package io.upm.plugin.redis.importing;

import org.jspecify.annotations.NullMarked;
