/** Network settings for processes that outlive the Pods they connect to. */
@NullMarked
package io.upm.host.net;

import org.jspecify.annotations.NullMarked;
