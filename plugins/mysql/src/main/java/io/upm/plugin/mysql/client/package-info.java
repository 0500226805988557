/** Sessions with a MySQL server, and the values that it reports. */
@NullMarked
package io.upm.plugin.mysql.client;

import org.jspecify.annotations.NullMarked;
