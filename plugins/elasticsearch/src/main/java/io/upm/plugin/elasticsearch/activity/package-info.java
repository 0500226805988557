/** Shows and ends what clients are doing. */
@NullMarked
package io.upm.plugin.elasticsearch.activity;

import org.jspecify.annotations.NullMarked;
