import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.api.Names;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Creates copies of the recorded set "orders" with its Units and Backups, and their status. Called
 * by {@code run}: CopiedSets KUBECONFIG RECORDING SETS BACKUPS.
 */
record CopiedSets(KubernetesClient client, List<JsonNode> recorded, int backups) {
  private static final String ORIGINAL = "orders";
  private static final int SETS_IN_NAMESPACE = 20;
  private static final int THREADS = 8;
  private static final JsonMapper JSON = new JsonMapper();

  public static void main(String[] arguments) throws Exception {
    var recorded = new ArrayList<JsonNode>();
    for (String line : Files.readAllLines(Path.of(arguments[1]))) {
      recorded.add(JSON.readTree(line));
    }
    recorded.removeIf(object -> !object.at("/metadata/name").asText().startsWith(ORIGINAL));
    Config config = Config.fromKubeconfig(Files.readString(Path.of(arguments[0])));
    try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build();
        var threads = Executors.newFixedThreadPool(THREADS)) {
      var copies = new CopiedSets(client, recorded, Integer.parseInt(arguments[3]));
      var work = new ArrayList<Future<?>>();
      for (int set = 0; set < Integer.parseInt(arguments[2]); set++) {
        String namespace = "fleet-" + set / SETS_IN_NAMESPACE;
        String name = "set-" + set;
        if (set % SETS_IN_NAMESPACE == 0) {
          client
              .resource(
                  new NamespaceBuilder().withNewMetadata().withName(namespace).and().build())
              .create();
        }
        work.add(threads.submit(() -> copies.createSet(namespace, name)));
      }
      for (Future<?> one : work) {
        one.get();
      }
    }
  }

  private void createSet(String namespace, String set) {
    create(ofKind("UnitSet").getFirst(), namespace, set, set);
    List<JsonNode> units = ofKind("Unit");
    for (int ordinal = 0; ordinal < units.size(); ordinal++) {
      create(units.get(ordinal), namespace, set, Names.unit(set, ordinal));
    }
    for (int day = 0; day < backups; day++) {
      create(ofKind("Backup").getFirst(), namespace, set, set + "-backup-" + day);
    }
  }

  private List<JsonNode> ofKind(String kind) {
    return recorded.stream().filter(object -> object.path("kind").asText().equals(kind)).toList();
  }

  /** The copy has no owner, because the garbage collector would delete it. */
  private void create(JsonNode original, String namespace, String set, String name) {
    ObjectNode copy = original.deepCopy();
    copy.withObjectProperty("metadata")
        .retain("labels", "annotations")
        .put("namespace", namespace)
        .put("name", name);
    GenericKubernetesResource object =
        client
            .getKubernetesSerialization()
            .unmarshal(copy.toString().replace(ORIGINAL, set), GenericKubernetesResource.class);
    var objects = client.genericKubernetesResources(kindOf(object)).inNamespace(namespace);
    GenericKubernetesResource created = objects.resource(object).create();
    created.setAdditionalProperty("status", object.get("status"));
    objects.resource(created).updateStatus();
  }

  private static ResourceDefinitionContext kindOf(GenericKubernetesResource object) {
    return new ResourceDefinitionContext.Builder()
        .withGroup(Names.GROUP)
        .withVersion(object.getApiVersion().substring(Names.GROUP.length() + 1))
        .withKind(object.getKind())
        .withPlural(object.getKind().toLowerCase(Locale.ROOT) + "s")
        .withNamespaced(true)
        .build();
  }
}
