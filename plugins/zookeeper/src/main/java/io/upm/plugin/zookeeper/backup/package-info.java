/** Backs up to an object store, and restores from it. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.zookeeper.backup;
