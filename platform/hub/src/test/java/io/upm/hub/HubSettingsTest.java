package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HubSettingsTest {
  @Test
  void needsNoVariable() {
    HubSettings settings = HubSettings.from(Map.of("UPM_HUB_URL", "", "UPM_HUB_OIDC_ISSUER", " "));

    assertThat(
            List.of(
                settings.port(),
                settings.adminPort(),
                settings.clusterName(),
                settings.trustedProxies()))
        .isEqualTo(List.of(8080, 8081, "local", 0));
    assertThat(settings.publicUrl()).isEmpty();
    assertThat(settings.oidc()).isEmpty();
  }

  @Test
  void readsValuesAsPeopleTypeThem() {
    HubSettings settings =
        HubSettings.from(
            Map.of(
                "UPM_HUB_PORT",
                " \"9000\" ",
                "UPM_HUB_URL",
                "HTTPS://Upm.Example.com:443/",
                "UPM_HUB_OIDC_ISSUER",
                "https://id.example.com/realms/A",
                "UPM_HUB_OIDC_CLIENT_ID",
                "upm",
                "UPM_HUB_OIDC_SCOPES",
                "email, roles openid"));

    assertThat(settings.port()).isEqualTo(9000);
    assertThat(settings.publicUrl().orElseThrow()).hasToString("https://upm.example.com");
    assertThat(settings.oidc().orElseThrow().scopes()).containsExactly("openid", "email", "roles");
  }

  @Test
  void incompleteMysqlSettingsNeverFallBackToSqlite() {
    assertThatThrownBy(() -> HubSettings.from(Map.of("UPM_HUB_MYSQL_CA_FILE", "ca.crt")))
        .hasMessageStartingWith("UPM_HUB_MYSQL_HOST is required");
    assertThatThrownBy(() -> HubSettings.from(Map.of("UPM_HUB_MYSQL_HOST", "db:3306")))
        .hasMessageContainingAll("UPM_HUB_KEY_FILE is required", "without a port");
  }

  @ParameterizedTest
  @CsvSource({
    "UPM_HUB_PORT, 65536",
    "UPM_HUB_PORT, http",
    "UPM_HUB_ADMIN_PORT, 8080",
    "UPM_HUB_URL, upm.example.com",
    "UPM_HUB_URL, https://example.com/upm",
    "UPM_HUB_CLUSTER_NAME, My Cluster",
    "UPM_PLAN_SERVICE, upm:443",
    "UPM_HUB_TRUSTED_PROXIES, -1",
    "UPM_HUB_CONSOLE_DIRECTORY, /no/such/folder"
  })
  void namesTheVariableTheValueAndWhatIsAllowed(String name, String value) {
    assertThatThrownBy(() -> HubSettings.from(Map.of(name, value)))
        .hasMessageStartingWith("%s: \"%s\" is not allowed. Use ", name, value)
        .hasMessageNotContaining("\n");
  }

  @Test
  void reportsAllProblemsAtOnceWithoutPasswords() {
    assertThatThrownBy(() ->
            HubSettings.from(
                Map.of(
                    "UPM_HUB_PROMETHEUS_URL",
                    "https://ada:hunter2@prometheus",
                    "UPM_HUB_OIDC_ISSUER",
                    "https://id.example.com")))
        .hasMessageContainingAll(
            "UPM_HUB_PROMETHEUS_URL",
            "UPM_HUB_OIDC_CLIENT_ID is required",
            "UPM_HUB_URL is required")
        .hasMessageNotContaining("hunter2");
  }
}
