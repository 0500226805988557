/** Conversion between JSON trees and a plugin's records, with validation. */
@NullMarked
package io.upm.host.codec;

import org.jspecify.annotations.NullMarked;
