/** The topology manager for {@code MysqlGroupReplication}, a group that elects its own primary. */
@NullMarked
package io.upm.plugin.mysql.group;

import org.jspecify.annotations.NullMarked;
