package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.backup.CloneUnit;
import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Nodes;
import java.util.List;
import java.util.Map;

/**
 * A unit that can't start after an upgrade was reverted, because the later version has converted
 * its data. It is re-cloned from the primary. The action replaces nothing unless the clone has
 * every transaction in the unit's binary logs.
 *
 * @param dataId identifies its data directory
 * @param version the version of its image
 */
public record ConvertedUnit(String name, String dataId, String version) {
  /** Returns the units whose agents report such data. */
  public static List<ConvertedUnit> among(Nodes nodes) {
    return nodes.all().stream()
        .flatMap(node ->
            node
                .fact(MysqlHealthFacts.CONVERTED_DATA)
                .map(id ->
                    new ConvertedUnit(
                        node.name(), id, node.fact(MysqlHealthFacts.VERSION).orElse("")))
                .stream())
        .toList();
  }

  /** Returns the call that re-clones it, or a wait if the primary's version doesn't allow that. */
  public Decision recloneFrom(String primary, MysqlServerState state) {
    String donorVersion = state.identity().version();
    if (!CloneUnit.isCompatible(donorVersion, version)) {
      return Decision.WaitFor.forUser(
          "%s can start. Its data are too new for MySQL %s, and it can't be re-cloned from %s, which runs %s"
              .formatted(name, version, primary, donorVersion),
          "set spec.version to the version that converted its data, or to " + donorVersion);
    }
    return new Decision.Call(
        name,
        CloneUnit.NAME,
        Map.of("donor", primary, "overwrite", "true", "diverged", "true", "converted", "true"),
        "revert-%08x".formatted((dataId + primary).hashCode()),
        "the data of %s are too new for MySQL %s".formatted(name, version));
  }
}
