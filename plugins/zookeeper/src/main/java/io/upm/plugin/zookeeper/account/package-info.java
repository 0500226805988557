/** UPM's own SASL accounts. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.zookeeper.account;
