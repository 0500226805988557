package io.upm.testkit.scenario;

import java.util.Optional;
import java.util.stream.Stream;

/** Names the parts of an adapter without which a scenario doesn't apply. */
enum Prerequisite {
  REPLICATION,
  BACKUPS,
  DECLARATION,
  ADMINISTRATOR,
  BREAKING_PARAMETERS,
  TLS,
  WEAKENINGS,
  LOAD,
  FILE_DAMAGE,
  PARAMETERS,
  AWKWARD_DATA,
  UPGRADE,
  BYSTANDERS;

  /** Returns the adapter's reason for the first prerequisite that it lacks. */
  static Optional<String> skipReason(Scenario scenario, EngineAdapter engine) {
    return Stream.of(scenario.needs())
        .flatMap(need -> need.in(engine).skipReason().stream())
        .findFirst();
  }

  private Applicability<?> in(EngineAdapter engine) {
    return switch (this) {
      case REPLICATION -> engine.replication();
      case BACKUPS -> engine.backupAction();
      case DECLARATION -> engine.declaration();
      case ADMINISTRATOR -> engine.administrator();
      case BREAKING_PARAMETERS -> engine.breakingParameters();
      case TLS -> engine.tlsHandshake();
      case WEAKENINGS -> engine.durabilityWeakenings();
      case LOAD -> engine.heavyLoad();
      case FILE_DAMAGE -> engine.fileDamage();
      case AWKWARD_DATA -> engine.awkwardData();
      case UPGRADE -> engine.upgrade();
      case BYSTANDERS -> engine.bystanders();
      case PARAMETERS -> engine.parameterSamples();
    };
  }
}
