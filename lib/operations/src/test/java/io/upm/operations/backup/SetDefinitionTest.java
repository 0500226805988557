package io.upm.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.DatabaseUser;
import io.upm.api.UnitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SetDefinitionTest {
  private static final String STORED =
      SetDefinition.of(
              Serialization.unmarshal(
                  """
                  metadata: {name: db}
                  spec:
                    type: acme
                    units: 3
                    parameters: {cache: 1G, login_plugin: sha2_password, init_sql: hidden, ldap: "bind password=hidden", rules: "ldap ldapbindpasswd=hidden"}
                    env: [{name: NO_PROXY, value: local}, {name: HTTPS_PROXY, value: "http://me:hidden@proxy"}, {name: AWS_SECRET_ACCESS_KEY, value: hidden}, {name: ARCH_MODE, value: pair}]
                    extraVolume:
                      - {volumeMountPath: /a, volume: {name: words, configMap: {name: words}}}
                      - {volumeMountPath: /b, volume: {name: shared, persistentVolumeClaim: {claimName: shared}}}
                  """,
                  UnitSet.class),
              List.of(
                  Serialization.unmarshal(
                      "metadata: {name: app}\nspec: {unitSet: db, secretRef: {name: production, key: app}}",
                      DatabaseUser.class)))
          .storedForm();

  private final SetDefinition definition = SetDefinition.parse(STORED).orElseThrow();

  @Test
  void storesNoPasswordAndNamesWhatItOmits() {
    assertThat(STORED).doesNotContain("hidden").contains("sha2_password");
    assertThat(definition.omissions().orElseThrow())
        .contains("init_sql", "ldap", "HTTPS_PROXY", "AWS_SECRET_ACCESS_KEY");
  }

  @Test
  void aCopySharesNeitherDataNorPasswordsWithTheOriginal() {
    assertThat(definition.specFor("copy").toString())
        .contains("1G", "NO_PROXY", "words")
        .doesNotContain("units", "ARCH_MODE", "shared");
    assertThat(definition.declaredFor("shop", "copy").toString())
        .contains("copy-app", "\"name\":\"app\"")
        .doesNotContain("production");
  }

  @Test
  void hundredsOfDeclarationsFitAndLoseTheirPasswords() {
    List<DatabaseUser> users =
        IntStream.range(0, 600)
            .mapToObj(at ->
                Serialization.unmarshal(
                    """
                    metadata: {name: tenant-%d}
                    spec: {unitSet: db, options: {token: hidden}, grants: [{database: tenant_%1$d, privileges: [SELECT, INSERT]}]}
                    """
                        .formatted(at),
                    DatabaseUser.class))
            .toList();
    UnitSet set =
        Serialization.unmarshal("metadata: {name: db}\nspec: {type: acme}", UnitSet.class);

    String stored = SetDefinition.of(set, users).storedForm();

    assertThat(stored).hasSizeLessThan(12_000);
    List<ObjectNode> restored = SetDefinition.parse(stored).orElseThrow().declaredFor("shop", "db");
    assertThat(restored).hasSize(600);
    assertThat(restored.toString()).contains("tenant_599").doesNotContain("hidden");
  }

  @Test
  void theLargestSpecLosesOnlyItsLongValues() {
    UnitSet set =
        Serialization.unmarshal(
            "metadata: {name: db}\nspec: {type: acme, parameters: {motd: %s, limit: '7'}}"
                .formatted("x ".repeat(60_000)),
            UnitSet.class);

    SetDefinition stored =
        SetDefinition.parse(SetDefinition.of(set, List.of()).storedForm()).orElseThrow();

    assertThat(stored.specFor("db").path("parameters").toString()).isEqualTo("{\"limit\":\"7\"}");
    assertThat(stored.omissions().orElseThrow()).contains("motd");
  }

  @Test
  void aDamagedListOfDeclarationsIsReported() {
    SetDefinition damaged =
        SetDefinition.parse("{\"spec\": {}, \"declaredGzip\": \"AAAA\"}").orElseThrow();

    assertThat(damaged.declaredFor("shop", "db")).isEmpty();
    assertThat(damaged.omissions().orElseThrow()).contains("damaged");
  }

  @Test
  void aReplacementKeepsTheUnitsAndTheSecretsOfUsers() {
    assertThat(definition.specFor("db").path("units").asInt()).isEqualTo(3);
    assertThat(definition.declaredFor("shop", "db").toString()).contains("production");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "~shop:* &news +@all -@dangerous",
        "%R~password-resets:* (~a:* -@write)",
        "&user:*@example +subscribe"
      })
  void storesOrdinaryAclRules(String rules) {
    SetDefinition stored = withRules(rules);

    assertThat(stored.omissions()).isEmpty();
    assertThat(stored.declaredFor("shop", "copy").getFirst().at("/spec/options/rules").asText())
        .isEqualTo(rules);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ">hidden",
        "~a:* <hidden +@all",
        "+get #hidden",
        "(!hidden)",
        "~a redis://me:hidden@db",
        "~redis://me:hidden@db",
        "me:hidden@db"
      })
  void omitsAclRulesWithAPassword(String rules) {
    assertThat(withRules(rules).tree().toString()).doesNotContain("hidden");
  }

  @Test
  void anEarlierBackupGetsTheLaterLimitsOfLoginsAndNoOtherParameter() {
    UnitSet set =
        Serialization.unmarshal(
            "metadata: {name: db}\nspec: {type: acme, parameters: {cache: 2G, networks: none}}",
            UnitSet.class);
    SetDefinition later = SetDefinition.of(set, List.of()).withAccessParameters(Set.of("networks"));

    var parameters =
        SetDefinition.parse(STORED)
            .orElseThrow()
            .withPoliciesOf(later)
            .specFor("copy")
            .path("parameters");

    assertThat(parameters.path("networks").asText()).isEqualTo("none");
    assertThat(parameters.path("cache").asText()).isEqualTo("1G");
  }

  private static SetDefinition withRules(String rules) {
    UnitSet set =
        Serialization.unmarshal("metadata: {name: db}\nspec: {type: acme}", UnitSet.class);
    DatabaseUser user =
        Serialization.unmarshal(
            "metadata: {name: app}\nspec: {unitSet: db, options: {rules: '%s'}}".formatted(rules),
            DatabaseUser.class);
    return SetDefinition.parse(SetDefinition.of(set, List.of(user)).storedForm()).orElseThrow();
  }
}
