/**
 * Building blocks for topology managers, in the order in which you need them:
 *
 * <ul>
 *   <li>the spec: {@link ListedServer}, {@link AesKeyRef}, {@link ClientServices}, {@link
 *       SpecProblems};
 *   <li>deciding: {@link Survey}, {@link SourceWish}, {@link WriteQuorum}, {@link NamesFact};
 *   <li>acting: {@link ServerIdentity}, {@link GuardedStep};
 *   <li>reporting: {@link NodeReports}.
 * </ul>
 *
 * <p>Each engine defines its own order of decisions and its own safety argument.
 */
@NullMarked
package io.upm.plugin.kit.topology;

import org.jspecify.annotations.NullMarked;
