package io.upm.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** A bucket for backups and archived logs. Deleting this object deletes nothing in the bucket. */
@Group(Names.GROUP)
@Version(Names.BACKUP_VERSION)
@Kind("BackupStore")
@Singular("backupstore")
@Plural("backupstores")
@AdditionalPrinterColumn(name = "BUCKET", jsonPath = ".spec.bucket")
@AdditionalPrinterColumn(name = "PREFIX", jsonPath = ".spec.prefix")
@AdditionalPrinterColumn(name = "ENDPOINT", jsonPath = ".spec.endpoint")
@AdditionalPrinterColumn(name = "ENCRYPTION", jsonPath = ".spec.encryption")
@AdditionalPrinterColumn(
    name = "WRITABLE",
    jsonPath = ".status.conditions[?(@.type==\"Writable\")].status")
@AdditionalPrinterColumn(
    name = "READABLE",
    jsonPath = ".status.conditions[?(@.type==\"Readable\")].status")
@AdditionalPrinterColumn(
    name = "DELETABLE",
    jsonPath = ".status.conditions[?(@.type==\"Deletable\")].status")
@AdditionalPrinterColumn(
    name = "VERSIONED",
    jsonPath = ".status.conditions[?(@.type==\"Versioned\")].status")
@AdditionalPrinterColumn(
    name = "AGE",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
public final class BackupStore extends UpmResource<BackupStoreSpec, BackupStoreStatus>
    implements Namespaced {
  private static final long serialVersionUID = 1L;

  /**
   * Returns the spec with the default of {@code requireAuthentication} that status has recorded.
   */
  public BackupStoreSpec effectiveSpec() {
    BackupStoreSpec spec = getSpec();
    return spec.leavesAuthenticationOpen()
            && getStatus() != null
            && Conditions.isTrue(getStatus().conditions(), BackupStoreStatus.AUTHENTICATED)
        ? spec.withProtection(spec.encryption(), true)
        : spec;
  }

  /**
   * Overridden because fabric8 would otherwise search for a constructor each time it reads an
   * object.
   */
  @Override
  protected @Nullable BackupStoreSpec initSpec() {
    return null;
  }

  @Override
  protected @Nullable BackupStoreStatus initStatus() {
    return null;
  }
}
