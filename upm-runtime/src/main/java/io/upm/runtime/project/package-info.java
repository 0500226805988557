/**
 * Reconciles Projects: a namespace, a ServiceAccount, an AES key and an optional CA. These outlive
 * the Project, because encrypted data can't be read without the key.
 */
@NullMarked
package io.upm.runtime.project;

import org.jspecify.annotations.NullMarked;
