/** UPM's own accounts, and the rotation of their passwords. */
@NullMarked
package io.upm.plugin.kafka.account;

import org.jspecify.annotations.NullMarked;
