/** Certificates, the keystore, users and roles. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.elasticsearch.security;
