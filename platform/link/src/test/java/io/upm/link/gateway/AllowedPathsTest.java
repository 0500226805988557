package io.upm.link.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.link.GatewayRequest;
import io.upm.link.ImpersonatedUser;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedPathsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {
        "GET /apis/upm.syntropycloud.io/v1alpha2",
        "POST /apis/platform.upm.syntropycloud.io/v1alpha1/namespaces/shop/recoveries",
        "PATCH /apis/platform.upm.syntropycloud.io/v1alpha1/namespaces/shop/recoveries/a",
        "DELETE /apis/platform.upm.syntropycloud.io/v1alpha1/namespaces/shop/upgrades/a",
        "GET /apis/upm.syntropycloud.io/v1alpha2/namespaces/shop/units?labelSelector=unit-operator%2Funitset.name%3Dorders",
        "PATCH /apis/upm.syntropycloud.io/v1alpha2/namespaces/shop/unitsets/orders?dryRun=All",
        "GET /api/v1/namespaces/shop/pods/orders-0/log?sinceTime=2026-11-22T14:03:59Z",
        "GET /api/v1/namespaces/shop/secrets/orders-admin-connection",
        "POST /apis/rbac.authorization.k8s.io/v1/namespaces/shop/rolebindings"
      })
  void allowsWhatTheHubNeeds(String method, String path) {
    assertThat(AllowedPaths.allows(method, path)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {
        "GET /api/v1/namespaces/shop/secrets",
        "GET /api/v1/secrets",
        "POST /apis/platform.upm.syntropycloud.io/v1alpha1/sharedpodtemplates",
        "DELETE /apis/platform.upm.syntropycloud.io/v1alpha1/namespaces/shop/recoveries",
        "PATCH /apis/platform.upm.syntropycloud.io/v1alpha1/namespaces/shop/recoveries/a/status",
        "PATCH /apis/platform.upm.syntropycloud.io/v1alpha1/namespaces/shop/upgrades/a/status",
        "GET /api/v1/namespaces/shop/pods/orders-0/exec",
        "GET /api/v1/namespaces/shop/pods/orders-0/proxy",
        "POST /api/v1/namespaces/shop/pods",
        "POST /api/v1/namespaces/shop/serviceaccounts/default/token",
        "POST /apis/rbac.authorization.k8s.io/v1/clusterroles",
        "GET /api/v1/namespaces/shop/pods/../secrets",
        "GET /api/v1/namespaces/shop/pods/a%2F..%2F..%2Fsecrets",
        "GET /api/v1/nodes?a=b#c",
        "GET @other.example/api/v1/nodes",
        "DELETE /apis/upm.syntropycloud.io/v1alpha2/namespaces/shop/unitsets",
        "DELETE /apis/upm.syntropycloud.io/v1alpha2/namespaces/shop",
        "PATCH /apis/upm.syntropycloud.io/v1alpha2/namespaces/shop/unitsets/orders/status",
        "PUT /apis/upm.syntropycloud.io/v1alpha2/namespaces/shop/unitsets/orders"
      })
  void refusesAllElse(String method, String path) {
    assertThat(AllowedPaths.allows(method, path)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", " ", "system:masters", "eve\r\nImpersonate-Group: system:masters", "évé"})
  void aUserOrGroupHasAPlainName(String name) {
    assertThatThrownBy(() -> new ImpersonatedUser(name, List.of()))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new ImpersonatedUser("eve", List.of(name)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aRequestToTheApiServerNeedsAUser() {
    assertThatThrownBy(
            () -> new GatewayRequest(GatewayRequest.Kind.API, null, "GET", "/api/v1/nodes", "", ""))
        .hasMessageContaining("needs a user");
  }
}
