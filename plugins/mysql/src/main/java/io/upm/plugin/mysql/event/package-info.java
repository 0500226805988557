/** Keeps scheduled events running when another server becomes the source. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.event;
