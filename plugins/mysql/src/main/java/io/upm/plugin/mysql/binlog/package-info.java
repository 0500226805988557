/** Parses binary log files without a running server. */
@NullMarked
package io.upm.plugin.mysql.binlog;

import org.jspecify.annotations.NullMarked;
