/** Checks an upgrade before a server is stopped for it. */
@NullMarked
package io.upm.plugin.mysql.upgrade;

import org.jspecify.annotations.NullMarked;
