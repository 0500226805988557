/** The topology kinds that plugins declare, and their CRDs. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.topology.catalog;
