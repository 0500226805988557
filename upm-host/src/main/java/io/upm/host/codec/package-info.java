/** Conversion between JSON trees and a plugin's records, with validation. */
@org.jspecify.annotations.NullMarked
package io.upm.host.codec;
