/** Data that another series wrote, or an image that sorts otherwise. */
@NullMarked
package io.upm.plugin.postgresql.upgrade;

import org.jspecify.annotations.NullMarked;
