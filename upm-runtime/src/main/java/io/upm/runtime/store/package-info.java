/** The encryption of backups: a store's defaults, and the guard of its keys. */
@NullMarked
package io.upm.runtime.store;

import org.jspecify.annotations.NullMarked;
