package io.upm.plugin.elasticsearch;

import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.Instance;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Describes Elasticsearch to UPM. */
public final class ElasticsearchEngine {
  public static final String KIND = "ElasticsearchCluster";

  /** The environment variable that names the UnitSet whose cluster this UnitSet joins. */
  public static final String CLUSTER_VARIABLE = "ES_CLUSTER";

  public static final String SET_NAME = "[a-z]([-a-z0-9]{0,61}[a-z0-9])?";
  public static final Port HTTP = new Port("https", 9200, true);
  public static final Port TRANSPORT = new Port("transport", 9300, false);
  public static final Account ADMIN =
      new Account("admin", "ADM_USER", "elastic", true, "The superuser for people and tools.");

  private static final String IMAGE = "docker.elastic.co/elasticsearch/elasticsearch:{version}";
  private static final String OPENSEARCH_IMAGE = "opensearchproject/opensearch:{version}";

  public static final EngineDescriptor DESCRIPTOR = describe();

  private ElasticsearchEngine() {}

  private static EngineDescriptor describe() {
    EngineDescriptor.Builder engine =
        EngineDescriptor.of("elasticsearch", "Elasticsearch")
            // Earlier releases of OpenSearch don't reload certificates.
            .series(EngineSeries.of("opensearch-2", "2.19.0", "3.0", OPENSEARCH_IMAGE))
            .series(EngineSeries.of("opensearch-3", "3.0.0", "4.0", OPENSEARCH_IMAGE))
            .series(EngineSeries.of("7.17", "7.17.0", "7.18", IMAGE))
            .series(EngineSeries.of("8.19", "8.19.0", "8.20", IMAGE))
            .series(EngineSeries.of("9.x", "9.0.0", "10.0", IMAGE))
            .port(HTTP)
            .port(TRANSPORT)
            .volume(new Volume("data", Volume.Purpose.DATA, true))
            .account(ADMIN)
            .userId(1000)
            .minimum(new Limits(1L << 30, 100));
    List.of(NodeMode.values()).reversed().forEach(mode -> engine.mode(mode.describe()));
    return engine.build();
  }

  /**
   * Returns {@code cluster.name}, which is the name of the UnitSet that bootstraps the cluster. A
   * standalone UnitSet ignores {@code ES_CLUSTER}, because a test restore copies that variable from
   * the original.
   */
  public static String clusterName(String set, String mode, Map<String, String> variables) {
    String configured = configuredCluster(variables);
    return configured.isEmpty() || NodeMode.of(mode) == NodeMode.STANDALONE ? set : configured;
  }

  public static String clusterName(Instance instance) {
    return clusterName(instance.identity().set(), instance.mode(), instance.settings());
  }

  public static String configuredCluster(Map<String, String> variables) {
    return variables.getOrDefault(CLUSTER_VARIABLE, "").strip().toLowerCase(Locale.ROOT);
  }

  public static int port(Instance instance, Port port) {
    return instance.ports().getOrDefault(port.name(), port.number());
  }

  /**
   * Returns the name of the node attribute whose value is the unit's name. Each UnitSet has its own
   * attribute, so that it can drain units without editing an allocation filter that users or other
   * UnitSets edit too.
   */
  public static String unitAttribute(String set) {
    return "upm_" + set;
  }
}
