package io.upm.plugin.elasticsearch.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.FormField;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The parameters of the two actions that restore a snapshot. */
public record RestoreSelection(
    @JsonPropertyDescription(SourceParameters.SOURCE)
        @NotNull
        @Pattern(regexp = Place.FORM, message = Place.WORDS)
        String source,
    @JsonPropertyDescription(BackupParameters.ENDPOINT)
        @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
        @FormField(advanced = true)
        @Nullable String endpoint,
    @JsonPropertyDescription(REGION) @FormField(advanced = true) @Nullable String region,
    @JsonPropertyDescription(
            "Indices and data streams, with commas between them. Wildcards and exclusions with - are allowed. The default is all.")
        @Nullable String indices,
    @JsonPropertyDescription("A regular expression for the names to change. The default is (.+).")
        @FormField(advanced = true)
        @Nullable String renamePattern,
    @JsonPropertyDescription("The new name, such as restored-$1.")
        @Nullable String renameReplacement,
    @JsonPropertyDescription(
            "Whether aliases are restored. The default is true, unless indices are renamed.")
        @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
        @FormField(advanced = true)
        @Nullable String includeAliases,
    @JsonPropertyDescription(
            "Index settings that are not restored, such as index.routing.allocation.require.*, with commas between them.")
        @FormField(advanced = true)
        @Nullable String ignoreIndexSettings,
    @JsonPropertyDescription(
            "Whether templates, ingest pipelines, lifecycle policies and persistent settings are restored. Only restoreFrom can do that. The default is true, unless indices are selected or renamed.")
        @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
        @FormField(advanced = true)
        @Nullable String includeGlobalState) {
  static final String REGION = "The region of the bucket. The default is us-east-1.";

  StoredSnapshot findSnapshot(ActionContext context) {
    checkRenaming();
    StoredSnapshot snapshot =
        StoredSnapshot.find(new SourceParameters(source, endpoint, region), context);
    snapshot.requireReadableBy(context.instance().version());
    return snapshot;
  }

  /**
   * Returns the body of the restore request. By default a renamed index gets no aliases, because an
   * alias on both an index and its copy would return each document twice.
   */
  Map<String, String> request() {
    var body = new TreeMap<String, String>();
    body.put("indices", WantedEncoding.said(indices, "*").replaceAll("\\s", ""));
    body.put("include_aliases", WantedEncoding.said(includeAliases, String.valueOf(!renames())));
    if (ignoreIndexSettings != null && !ignoreIndexSettings.isBlank()) {
      body.put("ignore_index_settings", ignoreIndexSettings.replaceAll("\\s", ""));
    }
    if (renames()) {
      body.putAll(Map.of("rename_pattern", pattern(), "rename_replacement", replacement()));
      // A lifecycle policy would delete the copy of an old index at once.
      body.merge(
          "ignore_index_settings", "index.lifecycle.name", (given, own) -> given + "," + own);
    }
    return body;
  }

  /** Returns the name under which the request restores an index of the snapshot. */
  static String targetName(Map<String, String> request, String index) {
    String prefix = index.startsWith(".ds-") ? ".ds-" : "";
    return prefix
        + index
            .substring(prefix.length())
            .replaceAll(
                request.getOrDefault("rename_pattern", "^"),
                request.getOrDefault("rename_replacement", ""));
  }

  /** Whether the request selects a name. The last pattern that matches decides. */
  static boolean selects(Map<String, String> request, String name) {
    String patterns = request.getOrDefault("indices", "*");
    boolean selected = patterns.startsWith("-") || patterns.equals("_all");
    for (String pattern : patterns.split(",", -1)) {
      if (name.matches(
          "\\Q"
              + pattern.replaceFirst("^[-+]", "").replace("\\", "").replace("*", "\\E.*\\Q")
              + "\\E")) {
        selected = !pattern.startsWith("-");
      }
    }
    return selected;
  }

  /** Whether the request restores all indices under their names. */
  static boolean isFullRestore(Map<String, String> request) {
    return !request.containsKey("rename_pattern") && "*".equals(request.get("indices"));
  }

  /** Returns the user's choice, if there is one. */
  Optional<Boolean> includesGlobalState() {
    return Optional.of(WantedEncoding.said(includeGlobalState, ""))
        .filter(text -> !text.isEmpty())
        .map(Boolean::parseBoolean);
  }

  private void checkRenaming() {
    if (!renames() && !WantedEncoding.said(renamePattern, "").isEmpty()) {
      throw Place.wrong(
          "renameReplacement",
          "",
          "the new name for what renamePattern matches, such as restored-$1");
    }
    try {
      // The empty alternative always matches, so the replacement's groups are checked too.
      var _ = "".replaceFirst(pattern() + "|", replacement());
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw Place.wrong(
          "renamePattern",
          pattern(),
          "a Java regular expression with the groups that renameReplacement uses");
    }
  }

  private boolean renames() {
    return !replacement().isEmpty();
  }

  private String pattern() {
    return WantedEncoding.said(renamePattern, "(.+)");
  }

  private String replacement() {
    return WantedEncoding.said(renameReplacement, "");
  }
}
