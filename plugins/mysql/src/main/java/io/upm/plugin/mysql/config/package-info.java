/** Parameters, sizing and {@code my.cnf}. Nothing here has side effects. */
@NullMarked
package io.upm.plugin.mysql.config;

import org.jspecify.annotations.NullMarked;
