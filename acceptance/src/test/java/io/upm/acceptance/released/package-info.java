/** Opens what each release has written, as far as that needs several modules and no server. */
@NullMarked
package io.upm.acceptance.released;

import org.jspecify.annotations.NullMarked;
