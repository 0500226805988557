/** The predicted effects of a change, as clients show them. */
@org.jspecify.annotations.NullMarked
package io.upm.view.plan;
