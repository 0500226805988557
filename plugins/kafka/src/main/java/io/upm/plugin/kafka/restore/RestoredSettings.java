package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.Signal;
import io.upm.spi.instance.Instance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.metadata.AccessControlEntryRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.common.protocol.ApiMessage;

/** Decides the records with which a restored cluster begins. Has no side effects. */
final class RestoredSettings {
  /**
   * A reused id would make a broker drop new records as duplicates. The original's clients may also
   * have ids from after the target.
   */
  private static final long SKIPPED_PRODUCER_IDS = 1L << 32;

  private RestoredSettings() {}

  /** Takes the original's settings at the target, and the {@link ImportPlan#source}. */
  static List<ApiMessage> of(
      List<ApiMessage> original, String source, Instant time, Instance instance) {
    var records = new ArrayList<ApiMessage>();
    long nextProducerId = 0;
    for (ApiMessage setting : original) {
      switch (setting) {
        case ProducerIdsRecord ids -> nextProducerId = ids.nextProducerId();
        // The administrator gets the new set's password.
        case UserScramCredentialRecord user
            when user.name().equals(instance.user(KafkaEngine.ADMIN)) -> {}
        default -> records.add(setting);
      }
    }
    records.add(new ProducerIdsRecord().setNextProducerId(nextProducerId + SKIPPED_PRODUCER_IDS));
    records.add(recordOf(Signal.of(Signal.Kind.RESTORED, source, time).toAcl()));
    ImportGuard.ofRestore(time).forEach(acl -> records.add(recordOf(acl)));
    return records;
  }

  private static ApiMessage recordOf(AclBinding acl) {
    return new AccessControlEntryRecord()
        .setId(Uuid.randomUuid())
        .setResourceType(acl.pattern().resourceType().code())
        .setResourceName(acl.pattern().name())
        .setPatternType(acl.pattern().patternType().code())
        .setPrincipal(acl.entry().principal())
        .setHost(acl.entry().host())
        .setOperation(acl.entry().operation().code())
        .setPermissionType(acl.entry().permissionType().code());
  }
}
