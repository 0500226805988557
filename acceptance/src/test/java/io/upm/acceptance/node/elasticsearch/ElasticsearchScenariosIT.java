package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.acceptance.node.support.ElasticsearchLedger;
import io.upm.acceptance.node.support.ElasticsearchSession;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.NodeScenarios;
import io.upm.testkit.scenario.Applicability;
import io.upm.testkit.scenario.ScenarioSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Runs the scenario suite on Elasticsearch. */
@Tag("side-by-side")
@Tag("scenarios")
@Tag("elasticsearch")
class ElasticsearchScenariosIT extends NodeScenarios {
  private static final String ADMIN = "elastic";
  private static final String USER = "/_security/user/" + Declaration.NAME;

  @Override
  public String displayName() {
    return "Elasticsearch";
  }

  @Override
  public String manifest() {
    return ElasticsearchSet.example();
  }

  @Override
  public Ledger ledger(ScenarioSet set, String address) {
    return new ElasticsearchLedger(login(set, address));
  }

  @Override
  public Applicability<AwkwardData> awkwardData() {
    return Applicability.of(
        new AwkwardData() {
          @Override
          public void create(ScenarioSet set) {
            ElasticsearchAwkwardData.create(login(set, set.readWriteAddress()));
          }

          @Override
          public List<String> fingerprint(ScenarioSet set) {
            // A yellow cluster is Ready, but the next lost volume may have a shard's only copy.
            login(set, set.readWriteAddress()).send("GET /_cluster/health?wait_for_status=green");
            return ElasticsearchAwkwardData.fingerprint(login(set, set.readWriteAddress()));
          }
        });
  }

  @Override
  public Applicability<Replication> replication() {
    return Applicability.of(
        new Replication(ElasticsearchSet.KIND, 1, Leadership.ELECTED_BY_ENGINE));
  }

  @Override
  public Applicability<String> backupAction() {
    return Applicability.notApplicable(
        "These scenarios encrypt their backups, which snapshots don't support. `ElasticsearchSnapshotsIT` runs their other steps.");
  }

  @Override
  public Applicability<Declaration> declaration() {
    return Applicability.of(
        new Declaration(
            "DatabaseUser",
            Map.of(
                "secretRef",
                Map.of("name", Declaration.NAME, "key", Declaration.NAME),
                "grants",
                List.of(Map.of("database", "shop-*", "privileges", List.of("all")))),
            request("PUT " + USER + " {'roles': ['upm-user-shop'], 'full_name': 'kept'}"),
            (set, unit) ->
                assertThat(
                        login(set, set.address(unit))
                            .as(Declaration.NAME, Declaration.PASSWORD)
                            .send("GET /_security/_authenticate")
                            .path("full_name")
                            .asText())
                    .isEqualTo("kept"),
            request("DELETE " + USER)));
  }

  @Override
  public Applicability<Administrator> administrator() {
    return Applicability.of(
        new Administrator(
            ADMIN,
            request(
                "PUT /_security/user/elastic {'password': '%s', 'roles': ['superuser']}"
                    .formatted(Administrator.CHANGED_PASSWORD)),
            request("GET /_security/_authenticate")));
  }

  @Override
  public Applicability<Upgrade> upgrade() {
    return Applicability.of(
        new Upgrade("8.19.21", "9.5.3", "8.19.99", "cluster.no_such_setting", "1"));
  }

  @Override
  public Applicability<Map<String, String>> breakingParameters() {
    return Applicability.of(
        Map.of(
            "xpack.security.enabled",
            "false",
            "indices.memory.index_buffer_size",
            "much",
            "cluster.no_such_setting",
            "1"));
  }

  @Override
  public Applicability<UnitOperation> tlsHandshake() {
    return handshakeAtPort(ElasticsearchSession.PORT);
  }

  @Override
  public Applicability<List<Weakening>> durabilityWeakenings() {
    return Applicability.of(
        List.of(
            new Weakening(
                "index.number_of_replicas",
                request("PUT /alone {'settings': {'number_of_replicas': 0}}"),
                request("PUT /alone/_settings {'number_of_replicas': 1}")),
            new Weakening(
                "index.translog.durability",
                request("PUT /ledger/_settings {'translog.durability': 'async'}"),
                (set, unit) -> {
                  send(set, unit, "PUT /ledger/_settings {'translog.durability': 'request'}");
                  send(set, unit, "DELETE /alone?ignore_unavailable=true");
                })));
  }

  /** An open scroll pins the index's segments, and 20 MB are only in the translog. */
  @Override
  public Applicability<Load> heavyLoad() {
    return Applicability.of(set -> {
      var login = login(set, set.readWriteAddress());
      login.send("DELETE /bulky?ignore_unavailable=true");
      login.send(
          "PUT /bulky?wait_for_active_shards=all {'settings': {'auto_expand_replicas': '0-2'}, 'mappings': {'enabled': false}}");
      for (int bulk = 0; bulk < 5; bulk++) {
        assertThat(
                login
                    .send(
                        "POST /bulky/_bulk "
                            + "{'index': {}}\n{'text': '%s'}\n"
                                .formatted("x".repeat(40_000))
                                .repeat(100))
                    .path("errors")
                    .asBoolean())
            .isFalse();
      }
      login.send("POST /ledger/_search?scroll=10m&size=1");
      return () -> {};
    });
  }

  @Override
  public Applicability<FileDamage> fileDamage() {
    return Applicability.of(new FileDamage("segments_*", "segments_"));
  }

  @Override
  public Applicability<ParameterSamples> parameterSamples() {
    return Applicability.of(
        new ParameterSamples(
            Map.of("indices.queries.cache.size", "7%", "search.default_keep_alive", "7m"),
            (set, unit) -> {
              JsonNode settings =
                  send(
                      set, unit, "GET /_cluster/settings?include_defaults=true&flat_settings=true");
              assertThat(settings.at("/defaults/indices.queries.cache.size").asText())
                  .isEqualTo("7%");
              assertThat(settings.at("/persistent/search.default_keep_alive").asText())
                  .isEqualTo("7m");
            },
            List.of("cluster.initial_master_nodes", "path.data")));
  }

  @Override
  public void assertSafeDefaults(ScenarioSet set, String unit) {
    assertThatThrownBy(
            () -> login(set, set.address(unit)).as(ADMIN, "changeme").send("GET /_cluster/health"))
        .hasMessageContaining("401");
    assertThatThrownBy(() -> send(set, unit, "DELETE /nothing*")).hasMessageContaining("Wildcard");
    assertThat(send(set, unit, "GET /_nodes/_local/jvm").findValue("input_arguments").toString())
        .contains("-Xmx512m")
        .doesNotContain("HeapDumpOnOutOfMemoryError", "gc.log");
  }

  private static UnitOperation request(String request) {
    return (set, unit) -> send(set, unit, request);
  }

  private static JsonNode send(ScenarioSet set, String unit, String request) {
    return login(set, set.address(unit)).send(request);
  }

  /** The set of scenario 5b has the suite's own certificate. */
  private static ElasticsearchSession.Login login(ScenarioSet set, String address) {
    var login =
        set.name().startsWith("secure")
            ? new ElasticsearchSession.Login(
                "engine", address, set.secretValue("tls", "ca.crt"), "")
            : new ElasticsearchSession.Login(
                set.name(), address, set.secretValue(set.name() + "-ca-cert", "ca.crt"));
    return login.as(ADMIN, set.password(ADMIN));
  }
}
