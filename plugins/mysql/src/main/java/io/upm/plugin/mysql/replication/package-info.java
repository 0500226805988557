/** The topology manager for {@code MysqlReplication}, which observes, decides, acts and reports. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.replication;
