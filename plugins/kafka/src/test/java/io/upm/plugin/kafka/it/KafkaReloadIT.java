package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.host.archive.PluginArchive;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.spi.Password;
import io.upm.spi.action.AgentAction;
import io.upm.spi.activity.ActivityTable;
import io.upm.spi.activity.EngineActivity;
import io.upm.testkit.IdleAgent;
import io.upm.testkit.PackageContract;
import io.upm.testkit.Reloads;
import io.upm.testkit.engine.BenchContext;
import io.upm.testkit.engine.LocalImages;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The packaged plugin leaks nothing after its admin client has worked with SCRAM and TLS. The
 * test's own clients have registered Kafka's security provider, as another plugin could.
 */
class KafkaReloadIT {
  @Test
  void leavesNothingBehind(@TempDir Path work) throws Exception {
    PluginArchive archive = PluginArchive.read(Path.of(System.getProperty(PackageContract.ZIP)));
    String image = new LocalImages("kafka").all().getLast();
    try (var broker = new SingleBroker(image, Map.of(KafkaSettings.NODE_TLS, "true"))) {
      broker.declareTopic("orders", 1);
      broker.write("orders", 0, 5);
      try (var consumer = broker.superuser().with("group.id", "audit").consumer()) {
        consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(2)));
      }
      Provider[] providers = Security.getProviders();

      Reloads.leaveNothing(archive, work, plugin -> use(plugin, broker.unit));

      assertThat(Security.getProviders()).containsExactly(providers);
    }
  }

  private static void use(LoadedPlugin plugin, KafkaUnit unit) {
    var agent =
        new IdleAgent(user -> Optional.ofNullable(unit.passwords.get(user)).map(Password::of));
    List<ActivityTable> tables =
        plugin
            .hold("lifecycle", loaded -> loaded.lifecycle(agent))
            .call(
                "activity",
                lifecycle ->
                    lifecycle
                        .activity()
                        .orElseThrow()
                        .tables(
                            unit.instance(), EngineActivity.Literals.SHOWN, Duration.ofMinutes(1)));
    assertThat(tables.getFirst().rows())
        .map(ActivityTable.Row::cells)
        .containsExactly(List.of("audit", "orders", "3", "no consumers"));
    plugin.run(
        "action",
        loaded -> {
          AgentAction<?> applyTopic =
              loaded.actions(agent).stream()
                  .filter(action -> action.descriptor().name().equals("apply-database"))
                  .findFirst()
                  .orElseThrow();
          assertThat(setRetention(plugin, applyTopic, unit)).contains("up to date");
        });
  }

  private static <P extends Record> String setRetention(
      LoadedPlugin plugin, AgentAction<P> applyTopic, KafkaUnit unit) {
    Map<String, Object> topic =
        Map.of("name", "orders", "options", Map.of("retention.ms", "86400000"));
    P parameters =
        plugin.codec().read(applyTopic.descriptor().parameters(), topic, "spec").orThrow();
    return applyTopic
        .run(parameters, new BenchContext(unit.instance(), unit.passwords, unit.box))
        .message();
  }
}
