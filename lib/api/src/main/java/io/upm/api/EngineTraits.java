package io.upm.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What clients need to know about an engine to check a new set, and to offer its upgrades. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record EngineTraits(
    @JsonPropertyDescription("The engine's word for what a Database declares.") String databaseTerm,
    @JsonPropertyDescription("Backup actions that support a test restore.")
        List<String> verifiableBackups,
    @JsonPropertyDescription("Upgrade paths, by the name of the release series.")
        Map<String, SeriesTraits> series,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        @JsonPropertyDescription(
            "True if the engine has no accounts, topology or data, so that a new set needs no PVC.")
        boolean stateless,
    @JsonPropertyDescription(
            "Default user of each system account, by the variable that renames it.")
        Map<String, String> accounts,
    @JsonPropertyDescription("Action of a new set's scheduled backups, by mode.")
        Map<String, String> backupActions,
    @JsonPropertyDescription("Environment variables that a set must have.")
        List<Setting> requiredSettings,
    @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("Names that a Database may have. Absent if any is allowed.")
        @Nullable NameRule databaseName,
    @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("Names that a DatabaseUser may have. Absent if any is allowed.")
        @Nullable NameRule userName,
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription(
            "Capabilities by mode: backups, logArchive, recovery, import, standby, activity, upgradeCheck, onlineUpgrade and snapshots. The empty key is for a set without a mode.")
        Map<String, List<String>> capabilities,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        @JsonPropertyDescription("True if the plugin can't rotate passwords.")
        boolean fixedPasswords) {

  public EngineTraits {
    verifiableBackups = Lists.copy(verifiableBackups);
    series = Lists.copy(series);
    capabilities = Lists.copy(capabilities);
    accounts = Lists.copy(accounts);
    backupActions = Lists.copy(backupActions);
    requiredSettings = Lists.copy(requiredSettings);
  }

  /** An environment variable that a set must have, as the SPI's {@code RequiredSetting}. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Setting(
      @JsonPropertyDescription("Mode that requires it. Empty for an engine without modes.")
          String mode,
      @JsonPropertyDescription("Name of the variable.") String variable,
      @JsonPropertyDescription("What its value means.") String description,
      @JsonPropertyDescription(
              "Engine of the UnitSet that the value names. Empty if it names none.")
          String relatedEngine,
      @JsonPropertyDescription("Modes that this other set may have. Empty if any is allowed.")
          List<String> relatedModes,
      @JsonPropertyDescription("Whether both sets use the same system accounts.")
          boolean sharesAccounts,
      @JsonPropertyDescription(
              "Field of the other set's topology object that must list this set's units. Empty if there is none.")
          String listedIn) {
    public Setting {
      relatedModes = Lists.copy(relatedModes);
    }
  }

  /** The names that the engine accepts. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record NameRule(
      @JsonPropertyDescription("Regular expression of Java for the whole name.") String pattern,
      @JsonPropertyDescription("The same in words.") String allowed) {}

  /** The upgrade paths of a release series. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record SeriesTraits(
      @JsonPropertyDescription("First version of the series, with the edition's qualifier.")
          String since,
      @JsonPropertyDescription("This series and the later ones of its edition.")
          List<UpgradeTarget> targets) {
    public SeriesTraits {
      targets = Lists.copy(targets);
    }
  }

  /** The same release series, or a later one of its edition. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record UpgradeTarget(
      @JsonPropertyDescription("Name of the series.") String series,
      @JsonPropertyDescription(
              "What is allowed instead of a direct upgrade. Empty if that is possible.")
          String instead) {}
}
