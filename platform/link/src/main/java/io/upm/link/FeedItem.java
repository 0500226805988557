package io.upm.link;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.ApiServerJsonFactory;
import io.upm.api.CoverageStatus;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One line of a cluster's feed. A feed starts with all sets, projects and engines, followed by
 * {@link Type#STATE}. An item of those types without a value is a removal. Readers skip types and
 * fields that they don't know, because hub and link may differ in version.
 *
 * @param key {@code NAMESPACE/NAME} for a set, and otherwise a name
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FeedItem(
    @Nullable Type type,
    String key,
    @Nullable SetSummary set,
    @Nullable ProjectSummary project,
    @Nullable EngineSummary engine,
    @Nullable String outage) {
  public static final JsonMapper JSON =
      JsonMapper.builder(new ApiServerJsonFactory())
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
          .build();

  /** What an item is about. */
  public enum Type {
    SET,
    PROJECT,
    ENGINE,
    /** An object that belongs to the set has changed. */
    SET_CHANGED,
    /** An object that belongs to the project has changed. */
    PROJECT_CHANGED,
    PLUGIN_CHANGED,
    /**
     * The items so far are complete, unless {@code outage} says why the API server is unreachable.
     */
    STATE
  }

  /**
   * What a list shows of a UnitSet. Missing texts and times are empty.
   *
   * @param cloned whether a Clone has created it
   * @param coverage null if the runtime or the link doesn't report it
   */
  public record SetSummary(
      String engine,
      String version,
      String mode,
      String state,
      boolean ready,
      String message,
      String since,
      int units,
      int readyUnits,
      String primary,
      String storageSize,
      String memory,
      String created,
      boolean cloned,
      @Nullable CoverageStatus coverage,
      Related related) {
    public SetSummary {
      engine = orEmpty(engine);
      version = orEmpty(version);
      mode = orEmpty(mode);
      state = orEmpty(state);
      message = orEmpty(message);
      since = orEmpty(since);
      primary = orEmpty(primary);
      storageSize = orEmpty(storageSize);
      memory = orEmpty(memory);
      created = orEmpty(created);
      related = Objects.requireNonNullElse(related, Related.NONE);
    }

    public SetSummary with(Related other) {
      return new SetSummary(
          engine,
          version,
          mode,
          state,
          ready,
          message,
          since,
          units,
          readyUnits,
          primary,
          storageSize,
          memory,
          created,
          cloned,
          coverage,
          other);
    }
  }

  /**
   * What is known from the objects that belong to a UnitSet.
   *
   * @param warning the message of the oldest problem among its units, schedules, databases and
   *     users
   */
  public record Related(
      String lastBackup, boolean backupScheduled, String warning, String warningSince) {
    public static final Related NONE = new Related("", /* backupScheduled= */ false, "", "");

    public Related {
      lastBackup = orEmpty(lastBackup);
      warning = orEmpty(warning);
      warningSince = orEmpty(warningSince);
    }
  }

  /** A Project object. */
  public record ProjectSummary(boolean ready, String message, Map<String, String> labels) {
    public ProjectSummary {
      message = orEmpty(message);
      labels = Objects.requireNonNullElse(labels, Map.of());
    }
  }

  /** An Engine object, without its descriptors. */
  public record EngineSummary(
      String type,
      String pluginVersion,
      boolean active,
      boolean hasBackups,
      String resourceVersion) {
    public EngineSummary {
      type = orEmpty(type);
      pluginVersion = orEmpty(pluginVersion);
      resourceVersion = orEmpty(resourceVersion);
    }
  }

  /** A link of another version may omit a field. */
  private static String orEmpty(@Nullable String text) {
    return Objects.requireNonNullElse(text, "");
  }

  public static FeedItem ofSet(String key, @Nullable SetSummary set) {
    return new FeedItem(Type.SET, key, set, null, null, null);
  }

  public static FeedItem ofProject(String name, @Nullable ProjectSummary project) {
    return new FeedItem(Type.PROJECT, name, null, project, null, null);
  }

  public static FeedItem ofEngine(String name, @Nullable EngineSummary engine) {
    return new FeedItem(Type.ENGINE, name, null, null, engine, null);
  }

  public static FeedItem ofChange(Type type, String key) {
    return new FeedItem(type, key, null, null, null, null);
  }

  public static FeedItem ofState(@Nullable String outage) {
    return new FeedItem(Type.STATE, "", null, null, null, outage);
  }
}
