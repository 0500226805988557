/** A unit's access to the records beside its set's backups. */
@NullMarked
package io.upm.plugin.kit.folder;

import org.jspecify.annotations.NullMarked;
