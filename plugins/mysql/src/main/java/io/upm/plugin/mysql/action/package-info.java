/** Actions that the agent runs on its local server. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.action;
