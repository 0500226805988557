/** What the agents record about backups and archived logs. */
@NullMarked
package io.upm.records.catalog;

import org.jspecify.annotations.NullMarked;
