package io.upm.spi.topology;

import java.util.List;
import java.util.Objects;

/**
 * Describes the custom resource of a topology, from which its CRD is generated.
 *
 * <p>The command line tool supports every kind through well-known fields of its spec. A command is
 * refused for a kind that lacks its field. Nodes are items of a list, each with its {@code name}.
 * The other fields are:
 *
 * <ul>
 *   <li>{@code source}: the preferred primary, in the same form as the nodes in the list, but not
 *       in the list. {@code upm switchover} swaps it with a listed node. It may be called {@code
 *       primary}.
 *   <li>{@code primary}, if all nodes are in the list: the name of the preferred primary. {@code
 *       upm switchover} sets it, together with {@code promotion}.
 *   <li>{@code promotion: {to, epoch, acceptDataLoss}}: promotes that node, if the epoch is still
 *       the one in the status. Written by {@code upm promote}.
 *   <li>{@code isolated} of a node in the list: set by {@code upm fence}.
 * </ul>
 *
 * @param kind such as {@code MysqlReplication}
 * @param plural such as {@code mysqlreplications}
 * @param shortName such as {@code mr}
 * @param spec the record of {@code spec}; its Jackson and Jakarta Validation annotations become the
 *     schema
 * @param labelPrefix the prefix of the Pod labels {@code <prefix>.name} and {@code
 *     <prefix>.readonly}
 * @param roles the roles that a node can have in the status
 * @param columns the printer columns in addition to READY and AGE
 */
public record TopologyDescriptor<S extends Record>(
    String kind,
    String plural,
    String shortName,
    Class<S> spec,
    String labelPrefix,
    List<String> roles,
    List<Column> columns) {

  /** A printer column, with its heading and JSON path. */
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
