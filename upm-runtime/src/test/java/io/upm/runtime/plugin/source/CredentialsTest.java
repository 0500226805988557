package io.upm.runtime.plugin.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialsTest {
  @Test
  void findPasswordsByHost() {
    String file =
        """
        {"auths": {"r:5000": {"auth": "eDp5"}, "https://s": {"username": "x", "password": "y"}}}
        """;
    assertThat(Credentials.find(file, "r:5000").basic()).contains("Basic eDp5");
    assertThat(Credentials.find(file, "s").basic()).contains("Basic eDp5");
    assertThat(Credentials.find(file, "t")).isEqualTo(Credentials.NONE);
    assertThat(Credentials.find(file, "s").toString()).doesNotContain("eDp5");
    assertThatThrownBy(() -> Credentials.find("secret", "s"))
        .isInstanceOf(IllegalArgumentException.class)
        .message()
        .doesNotContain("secret");
  }

  /**
   * Covers the keys that "docker login" and "kubectl create secret docker-registry" write, and
   * others.
   */
  @ParameterizedTest
  @CsvSource({
    "https://index.docker.io/v1/, docker.io/acme/mysql",
    "docker.io, registry-1.docker.io/acme/mysql",
    "https://ghcr.io/v2/, ghcr.io/acme/mysql",
    "ghcr.io/acme, ghcr.io/acme/mysql",
    "ghcr.io/acme/mysql/, ghcr.io/acme/mysql",
    "*.acme.io, r.acme.io/mysql",
    "*.acme.io:5000/team, r.acme.io:5000/team/mysql"
  })
  void anEntryHoldsAPlace(String entry, String where) {
    assertThat(Credentials.find(file(entry), where).basic()).contains("Basic eDp5");
  }

  @ParameterizedTest
  @CsvSource({
    "ghcr.io/acme, ghcr.io/acme-too/mysql",
    "ghcr.io/acme, ghcr.io",
    "ghcr.io, ghcr.io:5000/a",
    "*.acme.io, acme.io/mysql",
    "*.acme.io, a.b.acme.io/mysql",
    "*, r.acme.io/mysql",
    "r.acme.io.example.com, r.acme.io"
  })
  void anEntryOfAnotherPlaceIsNotReported(String entry, String where) {
    assertThat(Credentials.find(file(entry), where)).isEqualTo(Credentials.NONE);
  }

  @Test
  void theMostExactEntryCounts() {
    String file =
        """
        {"auths": {"*.io": {"auth": "c3Rhcg=="}, "ghcr.io": {"auth": "aG9zdA=="},
          "ghcr.io/acme": {"auth": "dGVhbQ=="}, "ghcr.io/acme/mysql": {"email": "x"}}}
        """;
    assertThat(Credentials.find(file, "ghcr.io/acme/mysql").basic()).contains("Basic dGVhbQ==");
    assertThat(Credentials.find(file, "ghcr.io/other").basic()).contains("Basic aG9zdA==");
    assertThat(Credentials.find(file, "quay.io/other").basic()).contains("Basic c3Rhcg==");
  }

  private static String file(String entry) {
    return "{\"auths\": {\"%s\": {\"auth\": \"eDp5\"}}}".formatted(entry);
  }
}
