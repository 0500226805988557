/** Kibana as a UnitSet. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.elasticsearch.kibana;
