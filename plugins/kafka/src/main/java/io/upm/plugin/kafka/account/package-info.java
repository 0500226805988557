/** UPM's own accounts, and the rotation of their passwords. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka.account;
