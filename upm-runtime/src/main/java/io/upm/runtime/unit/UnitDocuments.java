package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.api.EngineContainer;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ResourceSpec;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.VolumeNames;
import io.upm.host.document.InstanceDocument;
import io.upm.host.document.InstanceDocuments;
import io.upm.records.standby.AllowedStandbys;
import io.upm.records.standby.FolderCodec;
import io.upm.records.standby.StandbyCodec;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.validation.ParameterValues;
import io.upm.runtime.validation.ResourceRules;
import io.upm.runtime.validation.StandbyValues;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.SetGroup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds and reads the instance documents of Units, which configure their agents. Has no side
 * effects.
 */
public final class UnitDocuments {
  private UnitDocuments() {}

  /** Builds a Unit's instance document, with revision 0. */
  public static InstanceDocument of(UnitSubject subject) {
    InstanceDocument own = ofOwnIdentity(subject);
    return Optional.ofNullable(subject.unit().getSpec().checkedUnit())
        .map(checked -> CheckedUnit.applyTo(own, checked))
        .orElse(own);
  }

  private static InstanceDocument ofOwnIdentity(UnitSubject subject) {
    Unit unit = subject.unit();
    EngineContainer container = subject.container();
    Limits limits = limits(container.container());
    var settings = new TreeMap<>(container.settings());
    UnitSpecMigration.standbyOf(unit).map(StandbyValues::settings).ifPresent(settings::putAll);
    Optional.ofNullable(unit.getMetadata().getAnnotations())
        .map(all -> all.get(Names.ANNOTATION_ALLOW_STANDBYS))
        .flatMap(AllowedStandbys::parse)
        .map(StandbyCodec::encodeAllowed)
        .ifPresent(settings::putAll);
    Optional.ofNullable(unit.getMetadata().getAnnotations())
        .map(all -> all.get(Names.ANNOTATION_OMIT))
        .filter(_ -> !subject.engine().standbyModes().isEmpty())
        .map(StandbyCodec::encodeOmitted)
        .ifPresent(settings::putAll);
    settings.putAll(origin(subject));
    return new InstanceDocument(
        0,
        container.type(),
        subject.version().toString(),
        container.modeIn(unit),
        unit.getSpec().running(),
        unit.getSpec().restoreFrom() != null,
        identity(unit),
        documentLimits(limits),
        container.mounts(),
        settings,
        ports(subject),
        peers(unit),
        ParameterValues.text(subject.parameters(), subject.engine().parameters(subject.version())),
        container
            .mount(VolumeNames.SECRET)
            .or(() -> container.mount(VolumeNames.LEGACY_SECRET))
            .orElse(""),
        cipherPath(unit, container),
        subject.engine().plugin());
  }

  /**
   * Returns the settings that distinguish a set from a copy of its manifests. A plugin that doesn't
   * use them gets none, because it might render unknown settings into its server's configuration.
   */
  private static Map<String, String> origin(UnitSubject subject) {
    var settings = new TreeMap<String, String>();
    if (!subject.engine().standbyModes().isEmpty()
        || subject.engine().actions().stream()
            .anyMatch(action -> action.name().equals(FolderCodec.TAKE_OVER_ACTION))) {
      Owners.controllerOf(subject.unit())
          .map(OwnerReference::getUid)
          .map(StandbyCodec::encodeSetId)
          .ifPresent(settings::putAll);
      subject.clusterId().map(FolderCodec::encodeClusterId).ifPresent(settings::putAll);
      Optional.ofNullable(subject.unit().getMetadata().getCreationTimestamp())
          .map(Instant::parse)
          .map(FolderCodec::encodeUnitCreation)
          .ifPresent(settings::putAll);
    }
    return settings;
  }

  /**
   * Returns the document for a Pod from an older template. The fields that depend on the Pod stay
   * as stored, and those that can change in a running Pod are updated.
   */
  static InstanceDocument forOutdatedPod(InstanceDocument stored, InstanceDocument desired) {
    boolean sameVersion = stored.version().equals(desired.version());
    var settings = new TreeMap<>(stored.settings());
    settings.keySet().removeIf(StandbyCodec::isSetting);
    desired
        .settings()
        .forEach((name, value) -> {
          if (StandbyCodec.isSetting(name)) {
            settings.put(name, value);
          }
        });
    return new InstanceDocument(
        stored.revision(),
        stored.engine(),
        stored.version(),
        sameVersion ? desired.mode() : stored.mode(),
        desired.running(),
        desired.awaitsRestore(),
        stored.identity(),
        stored.limits(),
        stored.mounts(),
        settings,
        stored.ports(),
        desired.peers(),
        sameVersion ? desired.parameters() : stored.parameters(),
        stored.secretPath(),
        stored.cipherPath(),
        desired.plugin());
  }

  /** Returns the group that a Unit's template puts it in. */
  public static Optional<SetGroup> group(Unit unit, String set, Engine engine) {
    return EngineContainer.of(unit)
        .flatMap(container -> engine.group(set, container.modeIn(unit), container.settings()));
  }

  /** Returns the document in the Unit's ConfigMap, which its agent was sent last. */
  static Optional<InstanceDocument> stored(UnitView view) {
    return view.children().configMap().flatMap(map -> read(map.getData()));
  }

  /**
   * Assigns the document's revision. It increases if the content has changed, or if the agent has a
   * higher revision from an earlier use of its data volume.
   *
   * @param hadData whether the unit had data, and must wait for a restore if its volume is empty
   * @param stored the document in the ConfigMap
   * @param agentRevision the revision that the agent reported, or 0
   * @param initialRevision the revision for a Unit without a ConfigMap, which is higher than any of
   *     an earlier Unit of this name
   */
  static InstanceDocument withRevision(
      InstanceDocument document,
      boolean hadData,
      Optional<InstanceDocument> stored,
      long agentRevision,
      long initialRevision) {
    if (stored.isEmpty()) {
      return document.withRevision(Math.max(initialRevision, agentRevision + 1));
    }
    long revision = stored.get().revision();
    // The flag to wait on an empty volume needs no new revision, as only the next start reads it.
    InstanceDocument last = hadData ? stored.get().awaitingRestore() : stored.get();
    boolean same = document.withRevision(0).equals(last.withRevision(0));
    return document.withRevision(
        same && agentRevision <= revision ? revision : Math.max(revision, agentRevision) + 1);
  }

  /** Parses the document in a ConfigMap's data. Returns empty if it is missing or malformed. */
  public static Optional<InstanceDocument> read(Map<String, String> data) {
    String text = data == null ? null : data.get(Names.KEY_INSTANCE);
    if (text == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(InstanceDocuments.read(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  static InstanceDocument.Identity identity(Unit unit) {
    String name = unit.getMetadata().getName();
    return new InstanceDocument.Identity(
        unit.getMetadata().getNamespace(),
        UnitLabels.set(unit).orElse(name),
        name,
        UnitLabels.ordinal(unit),
        host(unit, name));
  }

  private static String host(Unit unit, String name) {
    String subdomain = unit.getSpec().template().spec().getSubdomain();
    return subdomain == null || subdomain.isEmpty()
        ? name
        : Names.host(name, subdomain, unit.getMetadata().getNamespace());
  }

  static List<InstanceDocument.Peer> peers(Unit unit) {
    Optional<String> set = UnitLabels.set(unit);
    if (set.isEmpty()) {
      String name = unit.getMetadata().getName();
      return List.of(new InstanceDocument.Peer(name, UnitLabels.ordinal(unit), host(unit, name)));
    }
    var peers = new ArrayList<InstanceDocument.Peer>();
    for (int ordinal = 0; ordinal < UnitLabels.count(unit); ordinal++) {
      String name = Names.unit(set.get(), ordinal);
      peers.add(new InstanceDocument.Peer(name, ordinal, host(unit, name)));
    }
    return peers;
  }

  private static SortedMap<String, Integer> ports(UnitSubject subject) {
    var ports = new TreeMap<String, Integer>();
    for (Port port : subject.engine().descriptor().ports()) {
      ports.put(port.name(), port.number());
    }
    for (ContainerPort port : subject.container().container().getPorts()) {
      if (port.getName() != null && port.getContainerPort() != null) {
        ports.computeIfPresent(port.getName(), (name, number) -> port.getContainerPort());
      }
    }
    subject.ports().forEach((name, number) -> ports.computeIfPresent(name, (key, old) -> number));
    return ports;
  }

  private static String cipherPath(Unit unit, EngineContainer container) {
    Optional<String> directory = container.mount(VolumeNames.CIPHER);
    if (directory.isEmpty()) {
      return "";
    }
    return unit.getSpec().template().spec().getVolumes().stream()
        .filter(volume -> VolumeNames.CIPHER.equals(volume.getName()))
        .filter(volume -> volume.getSecret() != null)
        .flatMap(volume -> volume.getSecret().getItems().stream())
        .map(KeyToPath::getPath)
        .findFirst()
        .map(path -> directory.get() + "/" + path)
        .orElse("");
  }

  static InstanceDocument.Limits documentLimits(Limits limits) {
    return new InstanceDocument.Limits(limits.memoryBytes(), limits.cpuMillis());
  }

  static Limits limits(Container container) {
    if (container.getResources() == null || container.getResources().getLimits() == null) {
      return Limits.NONE;
    }
    Map<String, Quantity> limits = container.getResources().getLimits();
    return ResourceRules.limits(new ResourceSpec(limits, Map.of()));
  }
}
