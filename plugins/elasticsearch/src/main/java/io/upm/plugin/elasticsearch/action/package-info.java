/** Actions that the topology manager runs on a node: admission, and recovery from a lost quorum. */
@NullMarked
package io.upm.plugin.elasticsearch.action;

import org.jspecify.annotations.NullMarked;
