/**
 * The contract between UPM and an engine plugin.
 *
 * <p>A plugin knows one database and nothing about Kubernetes. Its host knows Kubernetes and
 * nothing about the database. Everything that crosses the boundary is a record, an enum, a sealed
 * interface or a JDK type. A plugin leaves no thread running after it is closed, registers no
 * driver and keeps no static state. Everything with a lifecycle comes from the host ({@link
 * io.upm.spi.RuntimeContext}, {@link io.upm.spi.instance.AgentContext}).
 */
@NullMarked
package io.upm.spi;

import org.jspecify.annotations.NullMarked;
