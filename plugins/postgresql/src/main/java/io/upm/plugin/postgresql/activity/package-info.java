/** Shows and ends what clients are doing. */
@NullMarked
package io.upm.plugin.postgresql.activity;

import org.jspecify.annotations.NullMarked;
