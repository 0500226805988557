/** The authentication of the manifests in a bucket. */
@NullMarked
package io.upm.records.manifest;

import org.jspecify.annotations.NullMarked;
