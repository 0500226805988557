/** Parses binary log files without a running server. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.binlog;
