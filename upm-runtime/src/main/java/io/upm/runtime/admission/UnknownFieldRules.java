package io.upm.runtime.admission;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.Clone;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.Plugin;
import io.upm.api.Project;
import io.upm.api.Recovery;
import io.upm.api.SharedPodTemplate;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnknownFields;
import io.upm.api.Upgrade;
import io.upm.api.UpmResource;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Refuses the unknown fields and values that a change adds. Stored ones may be another version's.
 */
final class UnknownFieldRules {
  private static final List<Class<? extends UpmResource<?, ?>>> KINDS =
      List.of(
          UnitSet.class,
          Unit.class,
          Project.class,
          GrpcCall.class,
          Backup.class,
          BackupSchedule.class,
          Database.class,
          DatabaseUser.class,
          SharedPodTemplate.class,
          Recovery.class,
          Upgrade.class,
          Clone.class,
          Plugin.class);

  private UnknownFieldRules() {}

  /** A newer CRD allows values with which this runtime would not reconcile the object. */
  static List<Problem> unreadableValues(
      KubernetesSerialization serialization, String kind, JsonNode object) {
    return KINDS.stream()
        .filter(type -> HasMetadata.getKind(type).equals(kind))
        .flatMap(type -> serialization.convertValue(object, type).blockingValues().stream())
        .filter(value -> value.field().startsWith("spec"))
        .map(value ->
            new Problem(
                value.field(),
                value.text(),
                "this version of UPM doesn't know that value: choose another, or upgrade UPM"))
        .toList();
  }

  /**
   * A field that the plugin doesn't know is refused, unless the object has it already, as after the
   * plugin's rollback. The value of such a problem is the field's name.
   */
  static List<Problem> checkTopology(
      Function<JsonNode, List<Problem>> validate, JsonNode spec, JsonNode oldSpec) {
    List<Problem> problems = validate.apply(spec);
    if (problems.isEmpty() || !oldSpec.isObject()) {
      return problems;
    }
    Set<String> storedFields =
        validate.apply(oldSpec).stream()
            .map(Problem::value)
            .filter(name -> oldSpec.findValue(name) != null)
            .collect(Collectors.toSet());
    return problems.stream().filter(problem -> !storedFields.contains(problem.value())).toList();
  }

  /** For unit-operator's sake, the CRD allows any field in the items of {@code spec.storage}. */
  static List<Problem> typosInStorage(UnitSet set, JsonNode old) {
    UnknownFields items = set.unknownSpec().in("storage");
    return items
        .stored()
        .valueStream()
        .flatMap(JsonNode::propertyStream)
        .map(Map.Entry::getKey)
        .filter(name -> items.known().findValue(name) == null)
        .filter(name -> old.at("/spec/storage").findValue(name) == null)
        .map(name -> new Problem("spec.storage", name, "there is no such field"))
        .toList();
  }
}
