package io.upm.plugin.elasticsearch;

import io.upm.plugin.elasticsearch.config.ElasticsearchConfig;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import java.util.Map;

/** Describes how clients connect to Elasticsearch. */
final class ElasticsearchConnection {
  private static final String ANONYMOUS_ROLES = "xpack.security.authc.anonymous.roles";

  private ElasticsearchConnection() {}

  /** The cluster has its own CA, so it serves TLS without a certificate in the UnitSet's spec. */
  static ConnectionProfile profile(ConnectionRequest request) {
    boolean tls = !ElasticsearchConfig.disablesTls(request.parameters());
    String uri = (tls ? "https://" : "http://") + request.address(ElasticsearchEngine.HTTP);
    return new ConnectionProfile(
        "elasticsearch",
        request.port(ElasticsearchEngine.HTTP),
        Map.of(ConnectionProfile.URI, uri, "uris", uri),
        /* requiresLogin= */ request.parameters().getOrDefault(ANONYMOUS_ROLES, "").isBlank(),
        /* requiresTls= */ tls);
  }
}
