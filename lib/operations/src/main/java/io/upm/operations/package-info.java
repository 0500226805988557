/**
 * What clients of UPM read from the Kubernetes API, and the status that they show. Nothing in this
 * module runs plugin code.
 */
@NullMarked
package io.upm.operations;

import org.jspecify.annotations.NullMarked;
