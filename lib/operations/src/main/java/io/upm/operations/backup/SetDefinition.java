package io.upm.operations.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.DefaultsAdoption;
import io.upm.api.DefaultsStatus;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.StorageSpec;
import io.upm.api.UnitSet;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.DataOrigin;
import io.upm.operations.operation.DeclaredName;
import io.upm.records.catalog.OmittedRows;
import io.upm.records.time.StoredTime;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a restore needs to know about a set that no longer exists: its spec, and its Databases and
 * DatabaseUsers. It is stored unencrypted, so it has no password.
 */
public record SetDefinition(JsonNode tree) {
  private static final JsonMapper JSON = new JsonMapper();

  /** It must fit into an annotation. */
  private static final int MAX_LENGTH = 64_000;

  /** Omitting a shorter value isn't worth its loss. */
  private static final int LONG_VALUE = 1000;

  /** Lists the fields that a replacement lacks. 0.3.0 stored neither this nor the policies. */
  private static final String NOT_KEPT = "notKept";

  /** The names in {@code status.defaults.safety}. A set of 0.4.0 or earlier had none. */
  private static final String SAFETY = "safety";

  /** The names of the set's parameters that limit logins. */
  private static final String LIMITS_LOGINS = "limitsLogins";

  private static final String ADOPTED = "adopted";

  /** The kinds in the set's {@link Names#ANNOTATION_OMIT}. */
  private static final String OMITTED_KINDS = "omittedKinds";

  private static final Pattern SECRET_NAME =
      Pattern.compile(
          "(?i).*(pass(word|wd|phrase)?|pwd|secret|token|auth|credentials?|[._-]key|init_?sql)");
  private static final Pattern SECRET_VALUE =
      Pattern.compile(
          "(?is).*(:[^/]*@|password|identified|(bindpasswd|radiussecrets)=\"?+(?!\\$\\{secret:)).*");

  /** An ACL rule that adds or removes a password or its hash. */
  private static final Pattern PASSWORD_RULE = Pattern.compile("(^|[\\s(])[<>#!]");

  /**
   * An ACL rule for keys, channels or a category. Together, {@code ~shop:* +@all} looks like the
   * password in a URL.
   */
  private static final Pattern PERMISSION_RULE =
      Pattern.compile("(?i)(?<![^\\s(])((%[RW]+)?~|&|[+-]@)(?!\\S*://)\\S*");

  private static final Set<String> DECLARED_KINDS = Set.of("Database", "DatabaseUser");

  /** Reads the definition of an existing set. */
  public static SetDefinition read(KubernetesClient client, UnitSet set) {
    var declared = new ArrayList<HasMetadata>();
    for (Class<? extends HasMetadata> type : List.of(Database.class, DatabaseUser.class)) {
      try {
        declared.addAll(
            client.resources(type).inNamespace(set.getMetadata().getNamespace()).list().getItems());
      } catch (KubernetesClientException e) {
        // An installation may lack these CRDs.
        if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
          throw e;
        }
      }
    }
    return of(set, declared);
  }

  /**
   * @param declared Databases and DatabaseUsers, of which those of other sets are ignored
   */
  public static SetDefinition of(UnitSet set, List<? extends HasMetadata> declared) {
    JsonNode written = set.unknownSpec().addTo(JSON.valueToTree(set.getSpec()));
    ObjectNode spec = SpecFields.keptBy(SpecFields.Purpose.REPLACEMENT, written);
    set.recordedDefaults()
        .filter(defaults -> !defaults.volumeSizes().isEmpty())
        .ifPresent(_ -> useGrownSizes(spec, set.effectiveSpec().storages()));
    set.recordedDefaults()
        .map(DefaultsStatus::networkPolicy)
        .ifPresent(inherited -> spec.putIfAbsent("networkPolicy", JSON.valueToTree(inherited)));
    set.recordedDefaults()
        .orElse(DefaultsStatus.NONE)
        .accessParameters()
        .forEach((name, value) ->
            spec.withObjectProperty("parameters").putIfAbsent(name, TextNode.valueOf(value)));

    ObjectNode tree =
        JSON.createObjectNode().put("name", set.getMetadata().getName()).set("spec", spec);
    tree.put(CatalogCodec.SET_CREATED, set.getMetadata().getCreationTimestamp());
    DataOrigin origin = DataOrigin.of(set, /* units= */ List.of());
    if (origin.restored()) {
      tree.put(CatalogCodec.RESTORED, true);
    }
    origin
        .restoredFrom()
        .ifPresent(from -> tree.set(CatalogCodec.RESTORED_FROM, JSON.valueToTree(from)));
    SpecFields.lostByReplacement(written).forEach(tree.putArray(NOT_KEPT)::add);
    set.recordedDefaults().stream()
        .flatMap(defaults -> defaults.safety().stream())
        .forEach(name -> tree.withArrayProperty(SAFETY).add(name));
    DefaultsAdoption.requested(set).forEach(name -> tree.withArrayProperty(ADOPTED).add(name));
    OmittedRows.parseKinds(
            set.getMetadata().getAnnotations().getOrDefault(Names.ANNOTATION_OMIT, ""))
        .forEach(kind -> tree.withArrayProperty(OMITTED_KINDS).add(kind));
    for (HasMetadata object : declared) {
      JsonNode declaration = JSON.valueToTree(object).path("spec");
      // A database's owner is created by its Database.
      if (declaration.path("unitSet").asText().equals(set.getMetadata().getName())
          && object.getMetadata().getOwnerReferences().stream()
              .noneMatch(owner -> owner.getApiVersion().startsWith(Names.GROUP))) {
        tree.withArrayProperty(PackedDeclarations.PLAIN)
            .addObject()
            .put("kind", object.getKind())
            .put("name", object.getMetadata().getName())
            .set("spec", declaration);
      }
    }
    return new SetDefinition(tree);
  }

  /**
   * The data may no longer fit into the declared sizes. The first storage is the one that
   * storageSize stands for.
   */
  public static void useGrownSizes(ObjectNode spec, List<StorageSpec> effective) {
    if (spec.has("storageSize")) {
      spec.put("storageSize", effective.getFirst().size());
    }
    if (spec.has("storages")) {
      spec.set(
          "storages",
          JSON.valueToTree(effective.subList(spec.has("storageSize") ? 1 : 0, effective.size())));
    }
  }

  /** In the cluster, it is on the call that took the backup, and later on the Backup. */
  public static Optional<SetDefinition> recordedOn(
      Backup backup, Function<String, Optional<GrpcCall>> findCall) {
    HasMetadata holder =
        Optional.ofNullable(backup.getStatus())
            .map(BackupStatus::call)
            .<HasMetadata>flatMap(findCall)
            .orElse(backup);
    return parse(holder.getMetadata().getAnnotations().get(Names.ANNOTATION_DEFINITION));
  }

  /** Returns empty if the backup has none, or a damaged one. */
  public static Optional<SetDefinition> parse(@Nullable String text) {
    try {
      return text == null
          ? Optional.empty()
          : Optional.of(JSON.readTree(text))
              .filter(tree -> tree.path("spec").isObject())
              .map(SetDefinition::new);
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  /** Returns a copy that knows which of its parameters limit logins. */
  public SetDefinition withAccessParameters(Set<String> names) {
    ObjectNode copy = tree.deepCopy();
    names.stream()
        .filter(tree.at("/spec/parameters")::has)
        .sorted()
        .forEach(name -> copy.withArrayProperty(LIMITS_LOGINS).add(name));
    return new SetDefinition(copy);
  }

  /** Returns a copy that tells retained volumes from new ones. */
  public SetDefinition withVolumesCreated(Optional<Instant> time) {
    ObjectNode copy = tree.deepCopy();
    time.ifPresent(one -> copy.put(CatalogCodec.VOLUMES_CREATED, one.toString()));
    return new SetDefinition(copy);
  }

  /** Returns the JSON to store. It names the values that it omits. */
  public String storedForm() {
    ObjectNode stored = tree.deepCopy();
    ArrayNode omitted = JSON.createArrayNode();
    removeSecrets(stored, omitted);
    stored.set("omitted", omitted);
    PackedDeclarations.pack(stored);
    shrink(stored, omitted);
    return stored.toString();
  }

  /** Omits long values first, then the declarations, and then the spec's largest fields. */
  private static void shrink(ObjectNode stored, ArrayNode omitted) {
    BooleanSupplier isTooLong = () -> stored.toString().length() > MAX_LENGTH;
    removeLongest(stored.at("/spec/parameters"), isTooLong, omitted);
    for (String part : List.of(PackedDeclarations.PLAIN, PackedDeclarations.PACKED)) {
      if (isTooLong.getAsBoolean() && stored.remove(part) != null) {
        omitted.add("the databases and users");
      }
    }
    removeLongest(stored.path("spec"), isTooLong, omitted);
  }

  private static void removeLongest(JsonNode parent, BooleanSupplier isTooLong, ArrayNode omitted) {
    ToIntFunction<String> length = name -> parent.path(name).toString().length();
    for (String name :
        parent
            .propertyStream()
            .map(Map.Entry::getKey)
            .filter(one -> length.applyAsInt(one) > LONG_VALUE)
            .sorted(Comparator.comparingInt(length).reversed())
            .toList()) {
      if (isTooLong.getAsBoolean()) {
        ((ObjectNode) parent).remove(name);
        omitted.add(name);
      }
    }
  }

  private static void removeSecrets(JsonNode tree, ArrayNode omitted) {
    BiPredicate<String, String> omit =
        (name, value) -> {
          boolean isSecret =
              !value.matches("(?i)|on|off|true|false|yes|no")
                  && (SECRET_NAME.matcher(name).matches() || mayContainPassword(name, value));
          if (isSecret) {
            omitted.add(name);
          }
          return isSecret;
        };
    for (JsonNode values :
        Stream.of("parameters", "options")
            .flatMap(field -> tree.findValues(field).stream())
            .toList()) {
      values.properties().removeIf(entry -> omit.test(entry.getKey(), entry.getValue().asText()));
    }
    if (tree.at("/spec/env") instanceof ArrayNode variables) {
      variables.removeIf(
          variable -> omit.test(variable.path("name").asText(), variable.path("value").asText()));
    }
  }

  private static boolean mayContainPassword(String name, String value) {
    String rest = value.replaceAll("\\w+_password\\b(?!\\s*=)", "");
    if (!name.equals("rules")) {
      return SECRET_VALUE.matcher(rest).matches();
    }
    return PASSWORD_RULE.matcher(value).find()
        || SECRET_VALUE.matcher(PERMISSION_RULE.matcher(rest).replaceAll("")).matches();
  }

  /** Returns a warning if the stored form lacks something. */
  public Optional<String> omissions() {
    if (PackedDeclarations.isDamaged(tree)) {
      return Optional.of(
          "The backup's list of Databases and DatabaseUsers is damaged. Declare them for the new set, and check its parameters.");
    }
    return Optional.of(
            tree.path("omitted")
                .valueStream()
                .map(JsonNode::asText)
                .collect(Collectors.joining(", ")))
        .filter(names -> !names.isEmpty())
        .map(
            "The backup omits these settings, which are too large or may contain a password: %s. Add them to the new set."
                ::formatted);
  }

  /** Whether a set of this name replaces the original, rather than being a copy. */
  public boolean isReplacedBy(String name) {
    return tree.path("name").asText().equals(name);
  }

  /** Whether the set is known to be newer than this time. 0.3.0 didn't record that. */
  public boolean wasCreatedAfter(Instant time) {
    return StoredTime.parse(tree.path(CatalogCodec.SET_CREATED).asText())
        .filter(time::isBefore)
        .isPresent();
  }

  /** Returns the fields of the spec for a restored set. */
  public ObjectNode specFor(String name) {
    return SpecFields.keptBy(
        isReplacedBy(name) ? SpecFields.Purpose.REPLACEMENT : SpecFields.Purpose.COPY,
        tree.path("spec"));
  }

  /** Returns the names of the defaults that can lock out a client, and that the set had. */
  public List<String> safetyDefaults() {
    return names(SAFETY);
  }

  /** Gives the manifest of a derived set the original's defaults, unless it names its own. */
  public void addDefaultsTo(ObjectNode metadata) {
    ObjectNode annotations = metadata.withObjectProperty("annotations");
    annotations.putIfAbsent(
        Names.ANNOTATION_INHERITED_DEFAULTS,
        TextNode.valueOf(DefaultsAdoption.inheritance(safetyDefaults())));
    if (!names(ADOPTED).isEmpty()) {
      annotations.putIfAbsent(
          Names.ANNOTATION_ADOPT_DEFAULTS, TextNode.valueOf(String.join(",", names(ADOPTED))));
    }
  }

  /** Returns the kinds of data that the set's owner has allowed a copy to lack. */
  public List<String> omittedKinds() {
    return names(OMITTED_KINDS);
  }

  private List<String> names(String field) {
    return tree.path(field).valueStream().map(JsonNode::asText).toList();
  }

  /** Whether a missing policy means that the set had none. */
  public boolean recordsPolicies() {
    return tree.has(NOT_KEPT);
  }

  /** Returns the original's fields that a replacement doesn't get. */
  public List<String> fieldsNotKept() {
    return names(NOT_KEPT);
  }

  /** Returns this definition with the policies of a later one. */
  public SetDefinition withPoliciesOf(SetDefinition later) {
    ObjectNode merged = tree.deepCopy();
    ObjectNode policies = later.tree.path("spec").deepCopy();
    merged
        .withObjectProperty("spec")
        .remove(SpecFields.POLICIES)
        .setAll(policies.retain(SpecFields.POLICIES));
    JsonNode laterParameters = later.tree.at("/spec/parameters");
    later.names(LIMITS_LOGINS).stream()
        .filter(laterParameters::has)
        .forEach(
            name -> merged.withObject("/spec/parameters").set(name, laterParameters.get(name)));
    later.safetyDefaults().forEach(merged.putArray(SAFETY)::add);
    later.names(ADOPTED).forEach(merged.putArray(ADOPTED)::add);
    later.omittedKinds().forEach(merged.putArray(OMITTED_KINDS)::add);
    return new SetDefinition(merged.set(NOT_KEPT, later.tree.get(NOT_KEPT)));
  }

  /**
   * Returns the manifests of the Databases and DatabaseUsers for a restored set. The users of a
   * copy get generated passwords.
   */
  public List<ObjectNode> declaredFor(String namespace, String name) {
    var manifests = new ArrayList<ObjectNode>();
    var taken = new HashSet<String>();
    for (JsonNode declared : PackedDeclarations.read(tree)) {
      String kind = declared.path("kind").asText();
      if (!DECLARED_KINDS.contains(kind)
          || !(declared.path("spec").deepCopy() instanceof ObjectNode spec)) {
        continue;
      }
      String object = declared.path("name").asText();
      if (!isReplacedBy(name)) {
        String nameInEngine = spec.path("name").asText(object);
        spec.put("name", nameInEngine).remove("secretRef");
        object =
            taken.add(kind + DeclaredName.of(name, nameInEngine))
                ? DeclaredName.of(name, nameInEngine)
                : DeclaredName.distinct(name, object);
      }
      ObjectNode manifest =
          JSON.createObjectNode()
              .put("apiVersion", Names.GROUP + "/" + Names.PROVISION_VERSION)
              .put("kind", kind);
      manifest.putObject("metadata").put("name", object).put("namespace", namespace);
      manifests.add(manifest.set("spec", spec.put("unitSet", name)));
    }
    return manifests;
  }
}
