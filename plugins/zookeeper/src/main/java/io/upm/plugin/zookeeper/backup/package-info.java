/** Backs up to an object store, and restores from it. */
@NullMarked
package io.upm.plugin.zookeeper.backup;

import org.jspecify.annotations.NullMarked;
