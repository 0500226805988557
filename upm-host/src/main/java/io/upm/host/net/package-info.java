/** Network settings for processes that outlive the Pods they connect to. */
@org.jspecify.annotations.NullMarked
package io.upm.host.net;
