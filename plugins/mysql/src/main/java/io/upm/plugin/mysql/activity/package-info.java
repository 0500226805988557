/** Shows and ends what clients are doing. */
@NullMarked
package io.upm.plugin.mysql.activity;

import org.jspecify.annotations.NullMarked;
