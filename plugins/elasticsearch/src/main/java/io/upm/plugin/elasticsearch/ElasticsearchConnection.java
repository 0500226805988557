package io.upm.plugin.elasticsearch;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import java.util.Map;

/** Describes how clients connect to Elasticsearch. */
final class ElasticsearchConnection {
  private ElasticsearchConnection() {}

  static ConnectionProfile profile(ConnectionRequest request) {
    String uri = "https://" + request.address(ElasticsearchEngine.HTTP);
    return new ConnectionProfile(
        "elasticsearch",
        request.port(ElasticsearchEngine.HTTP),
        Map.of(ConnectionProfile.URI, uri, "uris", uri),
        /* requiresLogin= */ true,
        /* requiresTls= */ true);
  }
}
