/** Provisioning of declared databases and users. */
@NullMarked
package io.upm.plugin.postgresql.account;

import org.jspecify.annotations.NullMarked;
