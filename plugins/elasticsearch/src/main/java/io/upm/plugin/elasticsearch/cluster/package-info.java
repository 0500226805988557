/** The topology kind ElasticsearchCluster. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.elasticsearch.cluster;
