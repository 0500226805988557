/** The metrics of a MySQL server. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.metric;
