/** Plans and carries out the runs of workflows. */
@NullMarked
package io.upm.hub.workflows.run;

import org.jspecify.annotations.NullMarked;
