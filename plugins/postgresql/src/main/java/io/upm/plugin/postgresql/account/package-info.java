/** Databases and users as objects declare them. */
@NullMarked
package io.upm.plugin.postgresql.account;

import org.jspecify.annotations.NullMarked;
