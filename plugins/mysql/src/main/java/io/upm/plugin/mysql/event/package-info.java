/** Keeps scheduled events running when another server becomes the source. */
@NullMarked
package io.upm.plugin.mysql.event;

import org.jspecify.annotations.NullMarked;
