/** The plugins for Elasticsearch, OpenSearch and Kibana. */
@NullMarked
package io.upm.plugin.elasticsearch;

import org.jspecify.annotations.NullMarked;
