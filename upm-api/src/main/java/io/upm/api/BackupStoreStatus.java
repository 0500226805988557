package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** The observed state of a BackupStore. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BackupStoreStatus(
    @JsonPropertyDescription(
            "Writable, Readable and Deletable: whether a unit of a set with scheduled backups in this store can do that, and why not.")
        List<Condition> conditions) {
  public BackupStoreStatus {
    conditions = Lists.copy(conditions);
  }
}
