/**
 * The custom resources of the API group {@code upm.syntropycloud.io}, such as UnitSet and Unit. The
 * CRDs in {@code /crds} are generated from these types.
 */
@NullMarked
package io.upm.api;

import org.jspecify.annotations.NullMarked;
