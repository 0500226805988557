/** Parameters and checks that the actions of most engines share. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kit.action;
