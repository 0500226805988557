/** Creates and drops the declared databases and users of applications. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.provision;
