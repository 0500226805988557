/** Certificates, the keystore, users and roles. */
@NullMarked
package io.upm.plugin.elasticsearch.security;

import org.jspecify.annotations.NullMarked;
