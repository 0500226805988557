package io.upm.hub.engines.move;

import io.upm.hub.api.RequestFields;
import java.util.List;
import java.util.Locale;

/** How the data of a move reach the target. */
enum MoveMethod {
  /** The target follows the source, and then they switch over. */
  STANDBY,
  /**
   * The source stops, and then the target restores it. It is for sets that can't have a standby.
   */
  RESTORE;

  /** Reads the field {@code method}. Workflow files of 0.2.0 omit it, and restore. */
  static MoveMethod of(RequestFields fields) {
    return fields
            .choice("method", List.of(STANDBY.text(), RESTORE.text()))
            .filter(STANDBY.text()::equals)
            .isPresent()
        ? STANDBY
        : RESTORE;
  }

  String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
