package io.upm.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What an Engine object says in an annotation, because hubs of version 0.2.0 refuse unknown fields
 * in its spec.
 *
 * @param databaseTerm the engine's word for what a Database declares
 * @param verifiableBackups the backup actions that support a test restore
 * @param series by the name of the release series
 * @param stateless whether it has no accounts, topology or data, so that a new set needs no PVC
 * @param accounts the default user of each system account, by the variable that renames it
 * @param backupActions the action of a new set's scheduled backups, by mode
 * @param databaseName the names that a Database may have; null for any
 * @param userName the names that a DatabaseUser may have; null for any
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record EngineTraits(
    String databaseTerm,
    List<String> verifiableBackups,
    Map<String, SeriesTraits> series,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean stateless,
    Map<String, String> accounts,
    Map<String, String> backupActions,
    List<Setting> requiredSettings,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable NameRule databaseName,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable NameRule userName) {
  public static final String ANNOTATION = Names.GROUP + "/traits";

  public EngineTraits {
    accounts = new TreeMap<>(Objects.requireNonNullElse(accounts, Map.of()));
    backupActions = new TreeMap<>(Objects.requireNonNullElse(backupActions, Map.of()));
    requiredSettings = Lists.copy(requiredSettings);
  }

  /**
   * An environment variable that a set must have, as the SPI's {@code RequiredSetting} describes
   * it.
   *
   * @param mode empty for an engine without modes
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Setting(
      String mode,
      String variable,
      String description,
      String relatedEngine,
      List<String> relatedModes,
      boolean sharesAccounts,
      String listedIn) {}

  /**
   * The names that the engine accepts.
   *
   * @param pattern a regular expression of Java for the whole name
   * @param allowed the same in words
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record NameRule(String pattern, String allowed) {}

  /**
   * The upgrade paths of a release series.
   *
   * @param since its first version, with the edition's qualifier
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record SeriesTraits(String since, List<UpgradeTarget> targets) {}

  /**
   * The same release series, or a later one of its edition.
   *
   * @param instead what is allowed instead of a direct upgrade; empty if that is possible
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record UpgradeTarget(String series, String instead) {}
}
