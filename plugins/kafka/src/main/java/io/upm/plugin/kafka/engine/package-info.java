/** Beside each server: its volumes, start, probe, logins and live parameters. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka.engine;
