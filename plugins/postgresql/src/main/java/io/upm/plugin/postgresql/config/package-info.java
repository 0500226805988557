/** Parameters, sizing, and the files that the server reads. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.config;
