/** The metrics of a MySQL server. */
@NullMarked
package io.upm.plugin.mysql.metric;

import org.jspecify.annotations.NullMarked;
