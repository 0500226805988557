/**
 * Utilities that plugins share: certificates, parameter tables and files. The hosts don't use them.
 */
@NullMarked
package io.upm.plugin.kit;

import org.jspecify.annotations.NullMarked;
