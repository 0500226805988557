package io.upm.plugin.postgresql.archive;

import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.records.catalog.OmittedRows;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a handover to another set from losing what the WAL doesn't contain: the rows of unlogged
 * tables, and logical slots with their unread changes. It also works on a stopped server.
 */
public final class HandoverGuard {
  private HandoverGuard() {}

  /** Returns why a handover must wait; empty if there are no such data, or they are given up. */
  public static Optional<String> obstacle(Instance instance) {
    var losses = new LinkedHashMap<String, String>();
    if (new UnloggedRows().existIn(instance)) {
      losses.put(
          OmittedRows.Kind.UNLOGGED.word(),
          "Unlogged tables have rows, which the other set would lack. Run ALTER TABLE … SET LOGGED or TRUNCATE for them.");
    }
    List<String> slots = SavedSlots.readFrom(PostgresLayout.of(instance).data()).logical();
    if (!slots.isEmpty()) {
      losses.put(
          SavedSlots.OMIT_KIND,
          "The other set would lack the logical slots %s, and their unread changes. Let their consumers finish, and drop the slots."
              .formatted(String.join(", ", slots)));
    }
    String kinds = String.join(",", losses.keySet());
    losses.keySet().removeIf(kind -> StandbyCodec.omits(instance.settings(), kind));
    return losses.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s To go on without them, run: kubectl annotate unitset %s -n %s --overwrite upm.io/omit=%s"
                .formatted(
                    String.join(" ", losses.values()),
                    instance.identity().set(),
                    instance.identity().namespace(),
                    kinds));
  }

  /**
   * @throws PluginException of kind USER if there is an {@link #obstacle}
   */
  public static void requireNoObstacle(Instance instance) {
    obstacle(instance)
        .ifPresent(message -> {
          throw PluginException.user(message);
        });
  }
}
