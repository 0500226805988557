package io.upm.operations.backup;

import io.upm.api.EngineSpec;
import io.upm.api.EngineTraits;
import io.upm.spi.action.RecoveryActions;
import java.util.Optional;

/**
 * How an engine recovers, as far as that changes what users are offered and told.
 *
 * @param databaseTerm its word for a database, such as topic
 * @param isDirect whether its own units read the archive. It then has neither tables nor a
 *     temporary set
 */
public record RecoveryStyle(String databaseTerm, boolean isDirect) {
  public static final RecoveryStyle TABLES = new RecoveryStyle("database", /* isDirect= */ false);

  public static RecoveryStyle of(EngineSpec engine) {
    return new RecoveryStyle(
        Optional.ofNullable(engine.traits())
            .map(EngineTraits::databaseTerm)
            .orElse(TABLES.databaseTerm()),
        engine.hasAction(RecoveryActions.DOWNLOAD));
  }

  /** Returns the option of {@code upm recover} that names a database. */
  public String option() {
    return databaseTerm.equals("topic") ? "--topic" : "--database";
  }
}
