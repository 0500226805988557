/** Building a Unit's Pod. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.unit.pod;
