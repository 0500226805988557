package io.upm.operations.backup;

import static io.upm.operations.backup.SpecFields.Purpose.CLONE;
import static io.upm.operations.backup.SpecFields.Purpose.COPY;
import static io.upm.operations.backup.SpecFields.Purpose.MOVE;
import static io.upm.operations.backup.SpecFields.Purpose.MOVE_TEST;
import static io.upm.operations.backup.SpecFields.Purpose.REPLACEMENT;
import static io.upm.operations.backup.SpecFields.Purpose.TEST_RESTORE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Classifies each field of a UnitSet's spec, once for all the sets that UPM derives from another. A
 * nested field follows its parent. A test fails for a field that is missing here.
 */
public enum SpecFields {
  /** What the data may depend on, and where its Pods fit. */
  CAPACITY(
      EnumSet.allOf(Purpose.class),
      "edition resources storageSize storageClassName storages terminationGracePeriodSeconds"),
  /** What a Pod runs, where, and with which rights. */
  POD(
      EnumSet.allOf(Purpose.class),
      "image imagePullSecrets serviceAccountName env extraVolume parameters tolerations nodeSelector nodeAffinityPreset priorityClassName"),
  /** The backup determines these for a restore. */
  ENGINE(EnumSet.of(MOVE, MOVE_TEST, TEST_RESTORE, CLONE), "type version"),
  VOLUME_GROWTH(EnumSet.of(COPY, REPLACEMENT, MOVE, TEST_RESTORE, CLONE), "storagePolicy"),
  /** Copies and tests have one unit, and no clients. */
  SHAPE(EnumSet.of(REPLACEMENT, MOVE), "units topology proxy"),
  SPREAD(
      EnumSet.of(REPLACEMENT, MOVE, MOVE_TEST, TEST_RESTORE),
      "podAntiAffinityPreset topologySpreadConstraints"),
  /** Each derived set has the original's data and passwords, so it admits no other clients. */
  NETWORK_POLICY(EnumSet.allOf(Purpose.class), "networkPolicy"),
  POD_POLICY(
      EnumSet.of(REPLACEMENT, MOVE, MOVE_TEST), "tls updateStrategy minReadySeconds resizePolicy"),
  /** A test writes nothing to the bucket, and is deleted with its volumes. */
  DATA_POLICY(
      EnumSet.of(REPLACEMENT, MOVE),
      "backup disposable maintenanceWindow persistentVolumeClaimRetentionPolicy"),
  /** The target of a move gets these late, so that an abandoned one can be deleted. */
  SAFEGUARD(EnumSet.of(REPLACEMENT, MOVE), "deletionProtection finalBackup"),
  /** A restore must start in a cluster that lacks what these refer to, and on a PVC. */
  DEPENDENCY(
      EnumSet.of(MOVE, MOVE_TEST, TEST_RESTORE),
      "sharedConfigName certificateSecret certificateProfile plugin emptyDir"),
  /** The Secret may be lost, and a move copies it only after its test. */
  PASSWORDS(EnumSet.of(MOVE, TEST_RESTORE), "secret"),
  /** Their arguments may have passwords, so a backup doesn't record them. */
  SIDECARS(EnumSet.of(MOVE, MOVE_TEST), "extraContainers"),
  /** These need free ports or an add-on. */
  ENDPOINTS(EnumSet.of(MOVE), "externalService unitService podMonitor"),
  /** These describe only the original object. */
  STATE(EnumSet.noneOf(Purpose.class), "restoreFrom standbyOf hibernate pause");

  /** Why a set is derived from another. */
  public enum Purpose {
    /** A restore under another name. */
    COPY,
    /** A restore under the name of a lost set. */
    REPLACEMENT,
    MOVE,
    /** The test restore in the target of a move. */
    MOVE_TEST,
    /** The test restore of a Backup, or the temporary set of a Recovery. */
    TEST_RESTORE,
    /** Its users may be others than the original's, so it gets none of its credentials. */
    CLONE
  }

  /** The definitions that 0.3.0 has stored lack these. */
  public static final List<String> POLICIES =
      Stream.of(NETWORK_POLICY, POD_POLICY, DATA_POLICY, SAFEGUARD)
          .flatMap(group -> group.names().stream())
          .toList();

  /** These variables would give a copy the original's replication mode, cluster or log archive. */
  private static final String VARIABLES_OF_ORIGINAL =
      "ARCH_MODE|\\w+_CLUSTER|(WAL|\\w+_ARCHIVE)_(DESTINATION|ENDPOINT|REGION|COMPRESSION|ENCRYPTION|SECRET_MOUNT|DEFAULTS_VERSION)";

  /** The volumes that can be mounted a second time without affecting the data of others. */
  private static final List<String> SHAREABLE_VOLUMES =
      List.of("configMap", "secret", "projected", "downwardAPI", "emptyDir");

  @SuppressWarnings("ImmutableEnumChecker") // Set.copyOf is immutable.
  private final Set<Purpose> keptBy;

  private final String names;

  SpecFields(Set<Purpose> keptBy, String names) {
    this.keptBy = Set.copyOf(keptBy);
    this.names = names;
  }

  public List<String> names() {
    return List.of(names.split(" ", -1));
  }

  /** Returns the part of a spec that a derived set keeps. Only a move keeps unknown fields. */
  public static ObjectNode keptBy(Purpose purpose, JsonNode original) {
    ObjectNode spec = original.deepCopy();
    if (purpose == MOVE || purpose == MOVE_TEST) {
      return spec.remove(namesOf(group -> !group.keptBy.contains(purpose)));
    }
    spec.retain(namesOf(group -> group.keptBy.contains(purpose)));
    retain(spec, "env", variable -> !variable.path("name").asText().matches(VARIABLES_OF_ORIGINAL));
    retain(
        spec,
        "extraVolume",
        extra -> SHAREABLE_VOLUMES.stream().anyMatch(extra.path("volume")::has));
    if (purpose != REPLACEMENT && spec.get("storagePolicy") instanceof ObjectNode policy) {
      policy.remove("allowReplacement");
    }
    return purpose == CLONE ? withoutCredentials(spec) : spec;
  }

  private static ObjectNode withoutCredentials(ObjectNode spec) {
    retain(spec, "env", variable -> !variable.path("valueFrom").has("secretKeyRef"));
    retain(
        spec,
        "extraVolume",
        extra -> !extra.path("volume").has("secret") && !extra.path("volume").has("projected"));
    if (spec.get("parameters") instanceof ObjectNode parameters) {
      parameters
          .properties()
          .removeIf(one ->
              one.getKey().equals("init_sql") || one.getValue().asText().contains("${secret:"));
    }
    return spec.without("serviceAccountName");
  }

  /** Returns the fields of a spec that the user must add to its replacement. */
  static List<String> lostByReplacement(JsonNode spec) {
    return namesOf(
            group -> group != ENGINE && group != STATE && !group.keptBy.contains(REPLACEMENT))
        .stream()
        .filter(spec::has)
        .toList();
  }

  private static List<String> namesOf(Predicate<SpecFields> filter) {
    return Stream.of(values()).filter(filter).flatMap(group -> group.names().stream()).toList();
  }

  private static void retain(ObjectNode spec, String field, Predicate<JsonNode> isKept) {
    if (spec.get(field) instanceof ArrayNode items && items.removeIf(isKept.negate()).isEmpty()) {
      spec.remove(field);
    }
  }
}
