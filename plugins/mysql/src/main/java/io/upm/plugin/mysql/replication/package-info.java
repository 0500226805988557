/** The topology manager for {@code MysqlReplication}, which observes, decides, acts and reports. */
@NullMarked
package io.upm.plugin.mysql.replication;

import org.jspecify.annotations.NullMarked;
