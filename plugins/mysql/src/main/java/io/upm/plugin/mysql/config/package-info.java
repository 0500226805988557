/** Parameters, sizing and {@code my.cnf}. Nothing here has side effects. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.config;
