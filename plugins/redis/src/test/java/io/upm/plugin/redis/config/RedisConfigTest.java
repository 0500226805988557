package io.upm.plugin.redis.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.RedisInstances;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigInput;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisConfigTest {
  private static List<String> problems(RedisInstances instance, Map<String, String> parameters) {
    return new RedisConfig()
        .check(new ConfigInput(instance.build(), parameters)).stream()
            .map(Problem::sentence)
            .toList();
  }

  @Test
  void eventsAreThoseThatTheVersionKnows() {
    Map<String, String> later = Map.of("notify-keyspace-events", "KEoc");

    assertThat(problems(RedisInstances.anInstance().version("8.6.2"), later)).isEmpty();
    assertThat(problems(RedisInstances.anInstance().version("7.0.15"), later))
        .containsExactly(
            "spec.parameters.notify-keyspace-events: \"KEoc\" is not allowed: letters of K E g $ l"
                + " s h z x e t d m n A, or nothing");
  }

  /** The values are written as in the redis.conf that ships with Redis. */
  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '|',
      value = {
        "save, \"\", save \"\"",
        "notify-keyspace-events, \"\", notify-keyspace-events \"\"",
        "maxmemory, 100mb, maxmemory 104857600",
        "maxmemory-clients, 5%, maxmemory-clients \"5%\"",
        "maxmemory, 200m, maxmemory 200000000",
        "repl-backlog-size, 16k, repl-backlog-size 16384",
        "maxmemory-clients, 1g, maxmemory-clients 1073741824",
        "maxmemory-clients, 1gb, maxmemory-clients 1073741824",
        "client-output-buffer-limit, replica 256mb 64mb 60, client-output-buffer-limit replica 256mb 64mb 60"
      })
  void takesWhatIsCopiedFromAFileOfRedis(String name, String value, String line) {
    Map<String, String> copied = Map.of(name, value);

    assertThat(problems(RedisInstances.anInstance(), copied)).isEmpty();
    var instance = RedisInstances.anInstance().build();
    var normal = RedisParameters.of(instance.version()).normalize(copied);
    assertThat(new RedisConfig().render(new ConfigInput(instance, normal)).getFirst().content())
        .contains("\n" + line + "\n");
  }

  /** Agents render such values so that a running server keeps its current memory limits. */
  @Test
  void sizesThatAreNotInBytesAreReadAsByEarlierBuilds() {
    Map<String, String> written = Map.of("maxmemory", "200m", "maxmemory-clients", "100M");

    assertThat(
            new RedisConfig()
                .render(new ConfigInput(RedisInstances.anInstance().build(), written))
                .getFirst()
                .content())
        .contains("\nmaxmemory 209715200\n", "\nmaxmemory-clients 104857600\n");
  }

  @Test
  void modulesAreThoseOfTheImageOrNone() {
    assertThat(problems(withModules("image"), Map.of())).isEmpty();
    assertThat(problems(withModules("none"), Map.of())).isEmpty();
    assertThat(problems(withModules("json"), Map.of()))
        .containsExactly(
            "spec.env.REDIS_MODULES: \"json\" is not allowed: \"image\" or \"none\", or leave it"
                + " out");
  }

  @Test
  void whatIsWrittenToNoFileIsNotKept() {
    assertThat(keeps(Map.of())).isTrue();
    assertThat(keeps(Map.of("appendonly", "no", "save", "3600 1"))).isTrue();
    assertThat(keeps(Map.of("appendonly", "no"))).isFalse();
    assertThat(keeps(Map.of("appendonly", "no", "save", ""))).isFalse();
    assertThat(keeps(Map.of("appendonly", "no", "save", "\"\""))).isFalse();
  }

  private static boolean keeps(Map<String, String> parameters) {
    return new RedisConfig()
        .keepsData(new ConfigInput(RedisInstances.anInstance().build(), parameters));
  }

  private static RedisInstances withModules(String value) {
    return RedisInstances.anInstance().settings(Map.of("REDIS_MODULES", value));
  }
}
