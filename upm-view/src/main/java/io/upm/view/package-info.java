/**
 * What clients of UPM read from the Kubernetes API, and the status that they show. Nothing in this
 * module runs plugin code.
 */
@org.jspecify.annotations.NullMarked
package io.upm.view;
