/** Parameters, sizing, and the files that the server reads. */
@NullMarked
package io.upm.plugin.postgresql.config;

import org.jspecify.annotations.NullMarked;
