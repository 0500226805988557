package io.upm.runtime.snapshot;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;

/** The fields of Kubernetes' VolumeSnapshotClass that UPM uses. */
@Group(VolumeSnapshot.GROUP)
@Version("v1")
@Plural("volumesnapshotclasses")
@JsonIgnoreProperties(ignoreUnknown = true)
public final class VolumeSnapshotClass extends CustomResource<Void, Void> {
  private static final long serialVersionUID = 1L;

  @JsonProperty String driver = "";
}
