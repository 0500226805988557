/** Decodes passwords from users' Secrets. */
@NullMarked
package io.upm.host.credential;

import org.jspecify.annotations.NullMarked;
