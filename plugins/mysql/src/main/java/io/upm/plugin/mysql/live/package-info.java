/** Applies the option file to a running server, and detects drift from it. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.live;
