/** Sessions with a MySQL server, and the values that it reports. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.client;
