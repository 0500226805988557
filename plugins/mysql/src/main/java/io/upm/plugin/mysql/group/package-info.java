/** The topology manager for {@code MysqlGroupReplication}, a group that elects its own primary. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.group;
