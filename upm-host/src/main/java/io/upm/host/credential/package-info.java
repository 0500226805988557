/** Decodes passwords from users' Secrets. */
@org.jspecify.annotations.NullMarked
package io.upm.host.credential;
