/**
 * The custom resources of the API group {@code upm.syntropycloud.io}, such as UnitSet and Unit. The
 * CRDs in {@code /crds} are generated from these types.
 */
@org.jspecify.annotations.NullMarked
package io.upm.api;
