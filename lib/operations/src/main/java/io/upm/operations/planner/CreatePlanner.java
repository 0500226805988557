package io.upm.operations.planner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.upm.api.Database;
import io.upm.api.EngineSpec;
import io.upm.api.EngineTraits;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import io.upm.spi.engine.SetGroup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Plans a new UnitSet and its first database. Omitted choices stay out of the manifests. */
public final class CreatePlanner {
  public static final String DEFAULT_STORAGE_SIZE = "10Gi";

  /** It limits the input of a plugin's pattern, and is above that of any engine. */
  private static final int MAX_NAME_LENGTH = 1024;

  /** The field of the hub's request that selects {@link Leftovers#REUSE}. */
  public static final String REUSE_FIELD = "reuseDeclarations";

  private CreatePlanner() {}

  /** What happens if a set would get new data, and the declarations that exist for its name. */
  public enum Leftovers {
    REFUSE,
    REUSE
  }

  /** The user's choices, as validated values. */
  public record Request(
      String type,
      Optional<String> edition,
      Optional<String> version,
      Optional<String> mode,
      Optional<Integer> units,
      Optional<String> storageSize,
      Optional<String> storageClass,
      Optional<String> image,
      Tuning tuning) {}

  /** The choices that a proxy has too. */
  public record Tuning(
      Optional<String> memory, Optional<String> cpu, Map<String, String> parameters) {
    public static final Tuning NONE = new Tuning(Optional.empty(), Optional.empty(), Map.of());

    /** The field {@code resources} replaces all defaults, so the omitted one is written too. */
    public ObjectNode addTo(ObjectNode spec, Optional<KnownEngine> engine) {
      Optional<EngineSpec.Defaults> defaults = engine.map(known -> known.spec().defaults());
      if (memory.isPresent() || cpu.isPresent()) {
        cpu.or(() -> defaults.map(EngineSpec.Defaults::cpu).filter(Tuning::isPositive))
            .ifPresent(value -> spec.withObject("/resources/requests").put("cpu", value));
        memory
            .or(() -> defaults.map(EngineSpec.Defaults::memory).filter(Tuning::isPositive))
            .or(() -> engine.map(known -> known.spec().minimumMemory()))
            .ifPresent(value -> {
              spec.withObject("/resources/requests").put("memory", value);
              spec.withObject("/resources/limits").put("memory", value);
            });
      }
      parameters.forEach((name, value) -> spec.withObjectProperty("parameters").put(name, value));
      return spec;
    }

    private static boolean isPositive(String wholeQuantity) {
      return !wholeQuantity.startsWith("0");
    }
  }

  /** Returns the UnitSet's spec. Without the engine, only the cluster checks it. */
  public static ObjectNode spec(Request request, Optional<KnownEngine> engine) {
    ObjectNode spec = JsonNodeFactory.instance.objectNode().put("type", request.type());
    request.edition().ifPresent(value -> spec.put("edition", value));
    request.version().ifPresent(value -> spec.put("version", value));
    Optional<EngineSpec.Mode> mode = engine.flatMap(known -> request.mode().flatMap(known::mode));
    spec.put("units", request.units().or(() -> mode.map(EngineSpec.Mode::minimumUnits)).orElse(1));
    boolean stateless =
        engine.flatMap(KnownEngine::traits).filter(EngineTraits::stateless).isPresent();
    if (!stateless || request.storageSize().isPresent() || request.storageClass().isPresent()) {
      spec.put("storageSize", request.storageSize().orElse(DEFAULT_STORAGE_SIZE));
    }
    request.storageClass().ifPresent(value -> spec.put("storageClassName", value));
    request.image().ifPresent(value -> spec.put("image", value));
    if (mode.filter(known -> known.topologyKind() == null).isEmpty()) {
      request.mode().ifPresent(value -> spec.putObject("topology").put("mode", value));
    } else {
      // Without the variable, the set would get the engine's default topology.
      addVariable(spec, Names.MODE_VARIABLE, mode.orElseThrow().name());
    }
    return request.tuning().addTo(spec, engine);
  }

  /** Adds an environment variable to a spec, unless it has one of that name. */
  public static void addVariable(ObjectNode spec, String name, String value) {
    if (variable(spec, name).isEmpty()) {
      spec.withArrayProperty("env").addObject().put("name", name).put("value", value);
    }
  }

  public static Optional<String> variable(JsonNode spec, String name) {
    return spec.path("env")
        .valueStream()
        .filter(one -> one.path("name").asText().equals(name))
        .map(one -> one.path("value").asText())
        .findFirst();
  }

  /** Checks the first database's name, which the webhook can't do before the set exists. */
  public static String requireDatabaseName(String name, KnownEngine engine) {
    engine
        .traits()
        .map(EngineTraits::databaseName)
        .ifPresent(rule -> requireMatch("--database", name, rule));
    return name;
  }

  /** Checks the name of the first database's owner, for the same reason. */
  public static String requireOwnerName(String owner, JsonNode spec, KnownEngine engine) {
    Map<String, String> accounts = engine.traits().map(EngineTraits::accounts).orElse(Map.of());
    if (owner.equals(SetGroup.OPERATOR_NAME)
        || accounts.entrySet().stream()
            .anyMatch(one -> owner.equals(variable(spec, one.getKey()).orElse(one.getValue())))) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "--owner: \"%s\" is a system account of %s. Choose another owner."
              .formatted(owner, engine.spec().displayName()));
    }
    engine
        .traits()
        .map(EngineTraits::userName)
        .ifPresent(rule -> requireMatch("--owner", owner, rule));
    return owner;
  }

  private static void requireMatch(String option, String name, EngineTraits.NameRule rule) {
    if (name.length() > MAX_NAME_LENGTH || !name.matches(rule.pattern())) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "%s: \"%s\" is not a valid name. Allowed: %s.".formatted(option, name, rule.allowed()));
    }
  }

  /**
   * Plans the creation of these manifests.
   *
   * @throws ViewException with a remedy if it refuses the declarations that exist for the name
   */
  public static OperationPlan plan(
      NamespaceReader cluster, JsonNode set, Optional<ObjectNode> database, Leftovers leftovers) {
    var plan = new OperationPlan().write(ObjectWrite.create(UnitSet.class, set));
    String name = set.at("/metadata/name").asText();
    // The objects of a running set are not left over, and the API server refuses its name.
    if (cluster.find(UnitSet.class, name).isEmpty()) {
      List<PersistentVolumeClaim> kept = keptPvcs(cluster, name, set.path("spec"));
      existingData(set.path("spec"), kept).ifPresent(plan::warn);
      kept.forEach(pvc ->
          new StorageClassChecks(cluster)
              .impossibleGrowth(pvc, set.at("/spec/storageSize").asText())
              .map(cause ->
                  "%s The set would run, and report that as a problem. Choose the size %s."
                      .formatted(cause, StorageClassChecks.sizeOf(pvc)))
              .ifPresent(plan::warn));
      var declared = LeftoverDeclarations.find(cluster, name);
      if (!declared.objects().isEmpty()) {
        if (leftovers == Leftovers.REFUSE
            && kept.stream().allMatch(PersistentVolumeClaim::isMarkedForDeletion)) {
          throw declared.refusal();
        }
        plan.warn(declared.warning());
      }
    }
    database
        .map(manifest -> ObjectWrite.create(Database.class, manifest))
        .filter(write ->
            needsDatabase(write.body().path("spec"), cluster.find(Database.class, write.name())))
        .ifPresent(plan::write);
    // It is no error, because PersistentVolumes that were created by hand may name any class.
    Optional.ofNullable(set.at("/spec/storageClassName").textValue())
        .filter(wanted ->
            NamespaceReader.ifReadable(() -> new StorageClassChecks(cluster).find(wanted).isEmpty())
                .orElse(false))
        .map(
            "There is no storage class %s. The units won't start until it exists, or PersistentVolumes with that class do."
                ::formatted)
        .ifPresent(plan::warn);
    return plan;
  }

  /**
   * Whether the Database must be created. One outlives its UnitSet, and applies to the next set of
   * that name.
   *
   * @throws ViewException if the retained one isn't the requested one
   */
  private static boolean needsDatabase(JsonNode requestedSpec, Optional<Database> retained) {
    if (retained.isEmpty()) {
      return true;
    }
    ObjectMeta metadata = retained.get().getMetadata();
    JsonNode existing = new JsonMapper().valueToTree(retained.get().getSpec());
    for (Map.Entry<String, JsonNode> field : requestedSpec.properties()) {
      if (!field.getValue().equals(existing.path(field.getKey()))) {
        throw new ViewException(
            ViewException.Kind.REFUSED,
            "Database %s exists already, and its %s is \"%s\", not %s. Request the same, or choose another name."
                .formatted(
                    metadata.getName(),
                    field.getKey(),
                    existing.path(field.getKey()).asText(),
                    field.getValue()));
      }
    }
    return false;
  }

  /** Returns the PVCs of a deleted set that the units will find. */
  private static List<PersistentVolumeClaim> keptPvcs(
      NamespaceReader cluster, String set, JsonNode spec) {
    return cluster.list(PersistentVolumeClaim.class, Map.of(Names.LABEL_SET, set)).stream()
        .filter(pvc ->
            IntStream.range(0, spec.path("units").asInt(1))
                .anyMatch(ordinal ->
                    pvc.getMetadata().getName().startsWith(Names.unit(set, ordinal) + "-")))
        .toList();
  }

  /** Warns of the data in those PVCs, and refuses that of another engine. */
  private static Optional<String> existingData(JsonNode spec, List<PersistentVolumeClaim> found) {
    String names =
        found.stream()
            .map(pvc ->
                "%s (%s)"
                    .formatted(
                        pvc.getMetadata().getName(),
                        pvc.getSpec().getResources().getRequests().get("storage")))
            .sorted()
            .collect(Collectors.joining(", "));
    String type = spec.path("type").asText();
    for (PersistentVolumeClaim pvc : found) {
      String engine =
          pvc.getMetadata().getAnnotations().getOrDefault(Names.ANNOTATION_VOLUME_ENGINE, type);
      if (!engine.equalsIgnoreCase(type)) {
        throw new ViewException(
            ViewException.Kind.REFUSED,
            "The PVCs %s belong to a deleted database of %s, whose data %s can't use. Choose another name, or delete those PVCs."
                .formatted(names, engine, type));
      }
    }
    return Optional.of(
            "It uses the existing data in the PVCs %s, which don't shrink.".formatted(names))
        .filter(_ -> !found.isEmpty());
  }
}
