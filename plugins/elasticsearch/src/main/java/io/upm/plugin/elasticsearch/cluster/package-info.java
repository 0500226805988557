/** The topology kind ElasticsearchCluster. */
@NullMarked
package io.upm.plugin.elasticsearch.cluster;

import org.jspecify.annotations.NullMarked;
