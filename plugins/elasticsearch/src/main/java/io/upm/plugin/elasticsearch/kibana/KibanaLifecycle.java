package io.upm.plugin.elasticsearch.kibana;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.account.FileRealm;
import io.upm.plugin.elasticsearch.client.NodeCertificates;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.PodAddresses;
import io.upm.plugin.kit.client.ServerTrust;
import io.upm.plugin.kit.upgrade.ImageVersion;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ImageRequirement;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Starts Kibana with its cluster's CA and service account token, and probes it. */
public record KibanaLifecycle(Accounts accounts, ProcessRunner processes)
    implements EngineLifecycle {
  private static final String PROGRAM = "/usr/share/kibana/bin/kibana";

  /** The magic byte, type and format version with which a service account token begins. */
  private static final String TOKEN_PREFIX = "\0\1\0\1";

  @Override
  public boolean isInitialized(Instance instance) {
    return Files.isDirectory(new NodeFiles(instance).data());
  }

  @Override
  public void initialize(Instance instance) {
    FileWork.run(
        "The data directory can't be created",
        () -> OwnerOnly.directory(new NodeFiles(instance).data()));
  }

  @Override
  public ProcessSpec start(Instance instance) {
    var files = new NodeFiles(instance);
    new NodeCertificates(files).install();
    FlatFile.writeText(files.run("started-certificates"), certificates(files));
    var settings = new TreeMap<String, Object>();
    JsonValue.parse(FlatFile.readText(instance.layout().config().resolve(KibanaConfig.FILE)))
        .fields()
        .forEach((name, value) -> settings.put(name, value.element()));
    String token =
        TOKEN_PREFIX + FileRealm.KIBANA_TOKEN + ":" + files.clusterSecret(SetGroup.CLIENT_TOKEN);
    settings.put(
        "elasticsearch.serviceAccountToken",
        Base64.getEncoder().withoutPadding().encodeToString(token.getBytes(UTF_8)));
    settings.putAll(KibanaKeys.settings(instance, accounts));
    if (PodAddresses.ofThisPod().hasIpv6()) {
      // This includes IPv4, but would fail on a node that has IPv6 turned off.
      settings.put("server.host", "::");
    }
    files
        .readMountedFiles("secure-settings")
        .forEach((name, value) ->
            settings.put(name, new String(Base64.getDecoder().decode(value), UTF_8).strip()));
    FlatFile.write(files.config(KibanaConfig.FILE), settings);
    long memory = instance.limits().memoryMiB();
    FlatFile.writeText(
        files.config("node.options"),
        "--unhandled-rejections=warn\n"
            + (memory == 0 ? "" : "--max-old-space-size=%s\n".formatted(memory * 2 / 3)));
    return new ProcessSpec(
        List.of(PROGRAM),
        Map.of("KBN_PATH_CONF", files.config("").toString()),
        instance.layout().run());
  }

  @Override
  public void checkUpgrade(Instance instance, EngineVersion from) {
    new ImageVersion(KibanaConfig.DESCRIPTOR, Pattern.compile("(?m)^(\\d+\\.\\d+\\.\\d+)"))
        .check(
            instance,
            processes,
            new ProcessSpec(List.of(PROGRAM, "--version"), Map.of(), instance.layout().run()));
  }

  @Override
  public List<ImageRequirement> imageRequirements(Instance instance) {
    return List.of(ImageRequirement.program(PROGRAM));
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  /** Kibana answers with 503 until it has reached its cluster and migrated its saved objects. */
  @Override
  public Health probe(Instance instance) {
    var files = new NodeFiles(instance);
    Map<String, String> settings = FlatFile.read(files.config(KibanaConfig.FILE));
    List<String> trusted =
        "false".equals(settings.get(KibanaConfig.TLS))
            ? List.of(NodeCertificates.PLAIN_HTTP)
            : new NodeCertificates(files).fingerprints();
    String base =
        "true".equals(settings.get("server.rewriteBasePath"))
            ? settings.getOrDefault("server.basePath", "")
            : "";
    try {
      RestResponse response =
          new RestApi(
                  "127.0.0.1:" + ElasticsearchEngine.port(instance, KibanaConfig.HTTP),
                  NodeCertificates.trust(trusted).map(ServerTrust::socketFactory))
              .withTimeout(Duration.ofSeconds(2))
              .send("GET", base + "/api/status");
      if (response.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
        return Health.notReady(
            "Kibana is starting, or can't use the cluster of UnitSet "
                + ElasticsearchEngine.configuredCluster(instance.settings()));
      }
      var ready = new Health(true, true, "", "", Map.of(), Map.of());
      return certificates(files).equals(FlatFile.readText(files.run("started-certificates")))
          ? ready
          : ready.withFact(
              Health.ADVICE + "certificate",
              "Kibana loads its renewed certificate at a restart: upm restart unitset/"
                  + instance.identity().set());
    } catch (PluginException e) {
      return Health.down(String.valueOf(e.getMessage()));
    }
  }

  private static String certificates(NodeFiles files) {
    return files.clusterSecret("ca.crt")
        + CertificateFiles.of(files.instance())
            .map(own -> FlatFile.readText(own.chain()))
            .orElseGet(() -> files.clusterSecret("tls.crt"));
  }
}
