package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a Clone copies. A change of until, backup, via, mask, omit or refresh replaces its data. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "self.unitSet == oldSelf.unitSet && has(self.__namespace__) == has(oldSelf.__namespace__) && (!has(self.__namespace__) || self.__namespace__ == oldSelf.__namespace__)",
    message = "spec.unitSet and spec.namespace can't be changed: create another Clone")
@ValidationRule(
    value = "has(self.mask) == has(oldSelf.mask)",
    message = "spec.mask can be changed, but not added or removed: create another Clone")
@ValidationRule(
    value = "has(self.mask) || !has(self.allowedNamespaces)",
    message = "spec.allowedNamespaces needs spec.mask: only masked data leave their namespace")
public record CloneSpec(
    @Required
        @Size(min = 1, max = 63)
        @Pattern("^[a-z0-9][-a-z0-9]*$")
        @JsonPropertyDescription("UnitSet to copy. It may be another clone.")
        String unitSet,
    @Size(min = 1, max = 63)
        @Pattern("^[a-z0-9][-a-z0-9]*$")
        @JsonPropertyDescription(
            "Its namespace, if that is another one. The source must then be a masked clone that allows this namespace.")
        @Nullable String namespace,
    @Size(min = 1, max = 64)
        @JsonPropertyDescription(
            "Time of the data, with its zone. It needs the source's archived logs. Defaults to the present.")
        @Nullable String until,
    @Size(min = 1, max = 63)
        @JsonPropertyDescription("Backup of the source to start from, instead of a new snapshot.")
        @Nullable String backup,
    @JsonPropertyDescription(
            "Bucket restores from the source's backups, even if its volumes have snapshots. Snapshot fails without them. By default, snapshots are preferred.")
        @Nullable Method via,
    @Size(min = 1, max = MAX_MASK_LENGTH)
        @JsonPropertyDescription(
            "SQL script that runs as the administrator before the first login. No value that it removes remains in the clone's files.")
        @Nullable String mask,
    @Size(max = 8)
        @JsonPropertyDescription("Kinds of data that the clone may lack, such as unlogged-rows.")
        List<String> omit,
    @Size(min = 1, max = 32)
        @JsonPropertyDescription(
            "Time from its creation until its UnitSet and volumes are deleted, such as 3d. By default it doesn't expire.")
        @Nullable String expiresAfter,
    @Size(min = 1, max = 64)
        @JsonPropertyDescription("Each new value replaces the clone's data by a new copy.")
        @Nullable String refresh,
    @Size(min = 1, max = 200)
        @JsonPropertyDescription(
            "When its data are replaced by a copy of the present, in cron format.")
        @Nullable String refreshSchedule,
    @Size(min = 1, max = 64)
        @JsonPropertyDescription(
            "Time zone of the schedule, such as Europe/Berlin. Defaults to Etc/UTC.")
        @Nullable String timeZone,
    @Size(max = 100) @JsonPropertyDescription("Namespaces whose Clones may copy this masked one.")
        List<String> allowedNamespaces,
    @JsonPropertyDescription(
            "CPU and memory of its server. Defaults to the source's. A change takes effect with the next refresh.")
        @Nullable ResourceSpec resources) {
  public static final int MAX_MASK_LENGTH = 60_000;

  /** Where a clone's data come from. */
  public enum Method {
    @JsonProperty("Snapshot")
    SNAPSHOT,
    @JsonProperty("Bucket")
    BUCKET
  }

  public CloneSpec {
    omit = Lists.copy(omit);
    allowedNamespaces = Lists.copy(allowedNamespaces);
  }

  /** Returns a copy without until and backup. */
  public CloneSpec ofPresent() {
    return new CloneSpec(
        unitSet,
        namespace,
        /* until= */ null,
        /* backup= */ null,
        via,
        mask,
        omit,
        expiresAfter,
        refresh,
        refreshSchedule,
        timeZone,
        allowedNamespaces,
        resources);
  }
}
