/** Runs the user's SQL on the data of a new UnitSet. */
@NullMarked
package io.upm.plugin.mysql.bootstrap;

import org.jspecify.annotations.NullMarked;
