/** Actions that the agent runs on its local server. */
@NullMarked
package io.upm.plugin.mysql.action;

import org.jspecify.annotations.NullMarked;
