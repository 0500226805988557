package io.upm.plugin.elasticsearch.client;

import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.config.ServerSettings;
import io.upm.spi.Password;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.Instance;
import java.util.List;

/** Connects to the server in this Pod. */
public record LocalServer(NodeFiles files) {
  public static LocalServer of(Instance instance) {
    return new LocalServer(new NodeFiles(instance));
  }

  public OperatorIdentity identity() {
    return new OperatorIdentity(Password.of(files.clusterSecret(SetGroup.OPERATOR)));
  }

  public List<String> fingerprints() {
    return "false".equals(FlatFile.read(files.serverSettings()).get(ServerSettings.HTTP_TLS))
        ? List.of(NodeCertificates.PLAIN_HTTP)
        : new NodeCertificates(files).fingerprints();
  }

  public RestApi connect() {
    return identity()
        .connect(
            "127.0.0.1",
            ElasticsearchEngine.port(files.instance(), ElasticsearchEngine.HTTP),
            fingerprints());
  }
}
