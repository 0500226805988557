package io.upm.testkit.scenario;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the scenarios in a cluster that has UPM and the engine's plugin. A test class extends this
 * class and implements {@link EngineAdapter}.
 *
 * <p>The variable {@code UPM_KUBECONFIG} must name the cluster, so that an IDE never runs the suite
 * in somebody's default cluster. {@code UPM_CONTEXT} may name a context. The suite changes only a
 * new namespace of its own. The system property {@code upm.scenarios}, such as {@code 4,8b},
 * selects scenarios.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(ScenarioExtension.class)
public abstract class ScenarioSuite
    implements EngineAdapter,
        BackupScenarios,
        DeclarationScenarios,
        PasswordScenarios,
        ConfigurationScenarios,
        FailoverScenarios,
        AdviceScenarios,
        ScalingScenarios,
        CopyScenarios,
        CaScenarios,
        RestoredNamespaceScenarios,
        UpgradeScenarios,
        OverlapScenarios {

  /**
   * Returns the bucket for backups. By default {@code UPM_SCENARIO_BUCKET} names a properties file
   * with its fields.
   */
  protected BackupBucket bucket() throws IOException {
    String file = System.getenv("UPM_SCENARIO_BUCKET");
    if (file == null) {
      throw new IllegalStateException(
          "The backup scenarios need a bucket. Set UPM_SCENARIO_BUCKET to a properties file with endpoint, bucket, accessKey and secretKey.");
    }
    return BackupBucket.read(Path.of(file));
  }

  /**
   * Returns two storage classes, between which the walk moves the volumes. By default {@code
   * UPM_WALK_STORAGE_CLASSES} names them. Without two, the walk replaces no volumes.
   */
  protected List<String> storageClasses() {
    return Stream.of(
            System.getenv().getOrDefault("UPM_WALK_STORAGE_CLASSES", "").split("[,\\s]+", -1))
        .filter(name -> !name.isEmpty())
        .distinct()
        .toList();
  }

  /**
   * Returns folders that are searched for {@code upm} and {@code kubectl} before the {@code PATH}.
   */
  protected List<Path> toolDirectories() {
    return List.of();
  }

  /**
   * Runs {@code upm status}. The scenarios poll it, so a subclass may avoid the cost of a new
   * process.
   */
  protected CommandResult status(ScenarioSet set) {
    return set.upm("status", set.name());
  }

  /**
   * Runs a {@code upm} command that overlaps with another. A subclass may avoid the start of a new
   * process, which blurs the time between them.
   */
  protected CommandResult operate(ScenarioSet set, String... arguments) {
    return set.upm(arguments);
  }
}
