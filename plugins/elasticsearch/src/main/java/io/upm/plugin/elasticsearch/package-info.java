/** The plugins for Elasticsearch, OpenSearch and Kibana. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.elasticsearch;
