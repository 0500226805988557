/** Creates and drops the declared databases and users of applications. */
@NullMarked
package io.upm.plugin.mysql.provision;

import org.jspecify.annotations.NullMarked;
