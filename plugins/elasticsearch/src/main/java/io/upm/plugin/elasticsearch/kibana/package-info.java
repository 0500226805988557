/** Kibana as a UnitSet. */
@NullMarked
package io.upm.plugin.elasticsearch.kibana;

import org.jspecify.annotations.NullMarked;
