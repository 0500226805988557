/**
 * Manages an {@code ElasticsearchCluster}: bootstrap, node drain, safe restarts, and recovery from
 * a lost quorum.
 */
@NullMarked
package io.upm.plugin.elasticsearch.cluster;

import org.jspecify.annotations.NullMarked;
