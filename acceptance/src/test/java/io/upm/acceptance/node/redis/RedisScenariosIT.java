package io.upm.acceptance.node.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.NodeScenarios;
import io.upm.acceptance.node.support.RedisLedger;
import io.upm.testkit.scenario.Applicability;
import io.upm.testkit.scenario.Bystander;
import io.upm.testkit.scenario.ScenarioSet;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/**
 * Runs the scenario suite on Redis in the mode {@code replication}. For a walk, {@code
 * UPM_WALK_EXAMPLE} may name the example with Sentinels or with Valkey.
 */
@Tag("side-by-side")
@Tag("scenarios")
@Tag("redis")
class RedisScenariosIT extends NodeScenarios {
  private static final String EXAMPLE =
      System.getenv().getOrDefault("UPM_WALK_EXAMPLE", "redis-replication.yaml");
  private static final boolean HAS_SENTINELS = EXAMPLE.equals("redis-sentinel.yaml");

  /** The connection of the declared user. Redis closes it when the user is dropped. */
  private Jedis userSession;

  @Override
  public String displayName() {
    return "Redis";
  }

  @Override
  public String manifest() throws IOException {
    return example(EXAMPLE);
  }

  @Override
  public Ledger ledger(ScenarioSet set, String address) {
    return new RedisLedger(address, set.password("default"));
  }

  @Override
  public Applicability<AwkwardData> awkwardData() {
    return Applicability.of(new RedisAwkwardData());
  }

  @Override
  public Applicability<Replication> replication() {
    return Applicability.of(new Replication("RedisReplication", 1, Leadership.CHOSEN_BY_UPM));
  }

  @Override
  public Applicability<String> backupAction() {
    return Applicability.of("backup");
  }

  @Override
  public Applicability<Declaration> declaration() {
    return Applicability.of(
        new Declaration(
            "DatabaseUser",
            Map.of(
                "secretRef",
                Map.of("name", Declaration.NAME, "key", Declaration.NAME),
                "options",
                Map.of("rules", "~shop:* +@all -@dangerous")),
            (set, unit) -> {
              closeUserSession();
              userSession = connect(set, unit);
              userSession.auth(Declaration.NAME, Declaration.PASSWORD);
            },
            (_, _) -> assertThat(userSession.aclWhoAmI()).isEqualTo(Declaration.NAME),
            asAdmin(redis -> assertThat(redis.aclDelUser(Declaration.NAME)).isOne())));
  }

  @AfterAll
  void closeUserSession() {
    if (userSession != null) {
      userSession.close();
    }
  }

  @Override
  public Applicability<Administrator> administrator() {
    return Applicability.of(
        new Administrator(
            "admin",
            asAdmin(redis -> {
              redis.aclSetUser("admin", "resetpass", ">" + Administrator.CHANGED_PASSWORD);
              redis.aclSave();
            }),
            asAdmin(Jedis::ping)));
  }

  @Override
  public Applicability<Upgrade> upgrade() {
    return Applicability.of(new Upgrade("7.0.15", "8.8.0", "7.0.99", "save", "every hour"));
  }

  @Override
  public Applicability<Map<String, String>> breakingParameters() {
    return Applicability.of(Map.of("maxclients", "1", "save", "every hour"));
  }

  @Override
  public Applicability<UnitOperation> tlsHandshake() {
    return handshakeAtPort(6380);
  }

  @Override
  public Applicability<List<Weakening>> durabilityWeakenings() {
    return Applicability.of(
        List.of(
            new Weakening(
                "appendonly",
                asAdmin(redis -> redis.configSet("appendonly", "no")),
                asAdmin(redis -> redis.configSet("appendonly", "yes")))));
  }

  /**
   * The replicas receive 30 MB, the source writes a snapshot, and a client keeps a transaction
   * open.
   */
  @Override
  public Applicability<Load> heavyLoad() {
    return Applicability.of(set -> {
      Jedis redis = connect(set, set.primary());
      redis.auth("admin", set.password("admin"));
      for (int key = 0; key < 30; key++) {
        redis.set("bulk:" + key, "x".repeat(1_000_000));
      }
      redis.bgsaveSchedule();
      redis.sendCommand(Protocol.Command.MULTI);
      return redis;
    });
  }

  /** The writer waits until a replica confirms each write. */
  @Override
  public int minimumUnitsWithData() {
    return HAS_SENTINELS ? 3 : 2;
  }

  @Override
  public Applicability<Bystanders> bystanders() {
    return Applicability.of(
        new Bystanders(
            Map.of(),
            Stream.of(RedisConsumer.values())
                .<Bystander.Starter>map(consumer -> set -> new RedisBystander(set, consumer))
                .toList()));
  }

  @Override
  public boolean replacesVolumes() {
    return !HAS_SENTINELS;
  }

  @Override
  public Applicability<FileDamage> fileDamage() {
    return Applicability.of(new FileDamage("*.incr.aof", "Bad file format"));
  }

  @Override
  public Applicability<ParameterSamples> parameterSamples() {
    Map<String, String> accepted =
        Map.of("databases", "32", "maxmemory-policy", "volatile-lru", "slowlog-max-len", "256");
    return Applicability.of(
        new ParameterSamples(
            accepted,
            asAdmin(redis -> assertThat(redis.configGet("*")).containsAllEntriesOf(accepted)),
            List.of("replicaof", "dir")));
  }

  @Override
  public void assertSafeDefaults(ScenarioSet set, String unit) {
    try (Jedis redis = connect(set, unit)) {
      assertThatThrownBy(redis::dbSize).hasMessageContaining("NOAUTH");
      redis.auth(set.password("default"));
      assertThatThrownBy(() -> redis.configSet("hz", "10")).hasMessageContaining("NOPERM");
      redis.auth("admin", set.password("admin"));
      Map<String, String> settings = redis.configGet("*");
      assertThat(Long.parseLong(settings.get("maxmemory"))).isBetween(1L, 384L << 20);
      assertThat(settings)
          .containsEntry("auto-aof-rewrite-percentage", "100")
          .containsEntry("logfile", "");
    }
  }

  private static UnitOperation asAdmin(Consumer<Jedis> commands) {
    return (set, unit) -> {
      try (Jedis redis = connect(set, unit)) {
        redis.auth("admin", set.password("admin"));
        commands.accept(redis);
      }
    };
  }

  private static Jedis connect(ScenarioSet set, String unit) {
    return new Jedis(set.address(unit), RedisLedger.PORT, TIMEOUT_MILLIS);
  }
}
