/** What plugins report about dropped tables and their recovery. */
@NullMarked
package io.upm.records.recovery;

import org.jspecify.annotations.NullMarked;
