package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.stream.Stream;

/** The observed state of a BackupStore. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BackupStoreStatus(
    @JsonPropertyDescription(
            "Writable, Readable and Deletable: whether a unit of a set with scheduled backups in this store can do that, and why not. Overwritable, LifecycleSafe, Versioned and Locked: the bucket's rules. Encrypted and Authenticated: how new backups are protected, and whether restores demand that. KeySaved: whether all encryption keys are recorded as saved outside the cluster.")
        List<Condition> conditions) {
  public static final String WRITABLE = "Writable";
  public static final String READABLE = "Readable";
  public static final String DELETABLE = "Deletable";
  public static final String OVERWRITABLE = "Overwritable";
  public static final String LIFECYCLE_SAFE = "LifecycleSafe";
  public static final String VERSIONED = "Versioned";
  public static final String LOCKED = "Locked";
  public static final String ENCRYPTED = "Encrypted";
  public static final String AUTHENTICATED = "Authenticated";
  public static final String KEY_SAVED = "KeySaved";

  public BackupStoreStatus {
    conditions = Lists.copy(conditions);
  }

  /** Returns the conditions that ask the user to state a choice in the spec. */
  public List<Condition> openChoices() {
    return conditions.stream().filter(one -> Reasons.NOT_CHOSEN.equals(one.getReason())).toList();
  }

  /** Returns the messages of those of these conditions that are false, in the given order. */
  public Stream<String> failures(String... types) {
    return Stream.of(types)
        .flatMap(type -> Conditions.find(conditions, type).stream())
        .filter(condition -> Conditions.FALSE.equals(condition.getStatus()))
        .map(Condition::getMessage);
  }
}
