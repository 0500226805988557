@NullMarked
package io.upm.plugin.mysql.simulation;

import org.jspecify.annotations.NullMarked;
