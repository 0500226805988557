/**
 * Utilities that plugins share: certificates, parameter tables and files. The hosts don't use them.
 */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kit;
