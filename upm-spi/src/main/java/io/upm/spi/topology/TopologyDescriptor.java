package io.upm.spi.topology;

import java.util.List;
import java.util.Objects;

/**
 * The resource kind of a topology, from which its CRD is generated.
 *
 * <p>The command line tool serves every kind, by fields of its spec that have a meaning. A command
 * whose field a kind doesn't have is refused for it. Nodes are items of a list, each with its
 * {@code name}; further:
 *
 * <ul>
 *   <li>{@code source}, a node as those in the list: the one that is preferred for writes and isn't
 *       in the list. {@code upm switchover} exchanges the two. It may be called {@code primary}.
 *   <li>{@code primary}, where all nodes are in the list: name of the preferred one. {@code upm
 *       switchover} sets it, and {@code promotion} with it.
 *   <li>{@code promotion: {to, epoch, acceptDataLoss}}: has that node take the writes, if the epoch
 *       is still the one in status. Written by {@code upm promote}.
 *   <li>{@code isolated} of a node in the list: {@code upm fence}.
 * </ul>
 *
 * @param kind such as {@code MysqlReplication}
 * @param plural such as {@code mysqlreplications}
 * @param shortName such as {@code mr}
 * @param spec record of {@code spec}; Jackson and Jakarta Validation annotations become its schema
 * @param labelPrefix prefix of the labels on Pods: {@code <prefix>.name} and {@code
 *     <prefix>.readonly}
 * @param roles roles that a node can have, as in status
 * @param columns printer columns beside READY and AGE
 */
public record TopologyDescriptor<S extends Record>(
    String kind,
    String plural,
    String shortName,
    Class<S> spec,
    String labelPrefix,
    List<String> roles,
    List<Column> columns) {

  /** A printer column: heading and JSON path. */
  public record Column(String name, String jsonPath) {}

  public TopologyDescriptor {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(plural, "plural");
    Objects.requireNonNull(shortName, "shortName");
    Objects.requireNonNull(spec, "spec");
    Objects.requireNonNull(labelPrefix, "labelPrefix");
    roles = List.copyOf(roles);
    columns = List.copyOf(columns);
  }
}
