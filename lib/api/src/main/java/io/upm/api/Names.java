package io.upm.api;

/** The names, labels and annotations of the objects that UPM creates for a UnitSet or a Unit. */
public final class Names {
  public static final String GROUP = "upm.syntropycloud.io";
  public static final String VERSION = "v1alpha2";
  public static final String API_VERSION = GROUP + "/" + VERSION;

  /** Version of the kind Plugin. */
  public static final String PLUGIN_VERSION = "v1alpha1";

  /** Version of the kind GrpcCall. */
  public static final String CALL_VERSION = "v1alpha1";

  /** Version of the kinds Backup, BackupSchedule and BackupStore. */
  public static final String BACKUP_VERSION = "v1alpha1";

  /** Version of the kinds Database and DatabaseUser. */
  public static final String PROVISION_VERSION = "v1alpha1";

  /** Version of the kind FailoverRecord. */
  public static final String RECORD_VERSION = "v1alpha1";

  /** Version of the topology kinds, which plugins declare. */
  public static final String TOPOLOGY_VERSION = "v1alpha1";

  /** Version of the kind Engine. */
  public static final String ENGINE_VERSION = "v1alpha1";

  /** On a GrpcCall: the Database that it provisions. */
  public static final String LABEL_DATABASE = "upm.io/database";

  /** On a GrpcCall: the DatabaseUser that it provisions. */
  public static final String LABEL_DATABASE_USER = "upm.io/database-user";

  /**
   * On a Database or DatabaseUser with {@code deletionPolicy: Delete}: keeps the object until it
   * has been dropped from the engine.
   */
  public static final String FINALIZER_DROP = "upm.syntropycloud.io/drop";

  /** A timestamp on a Database or DatabaseUser. Changing it makes UPM check the engine again. */
  public static final String ANNOTATION_APPLY = "upm.io/apply-at";

  /**
   * On a DatabaseUser, each new value replaces the generated password. Its Secret records the last
   * one.
   */
  public static final String ANNOTATION_ROTATE_PASSWORD = "upm.io/rotate-password";

  /**
   * On a DatabaseUser of a promoted standby: the epoch of the promotion after which its Secret may
   * be applied. UPM sets it once that can't bring back a revoked password.
   */
  public static final String ANNOTATION_PASSWORD_EPOCH = "upm.io/password-epoch";

  /** On a GrpcCall: the Backup that it takes or deletes. */
  public static final String LABEL_BACKUP = "upm.io/backup";

  /** On the objects that are created for a topology object: that object's kind. */
  public static final String LABEL_TOPOLOGY_KIND = "upm.syntropycloud.io/topology-kind";

  /** On what is created for a topology object: that object's name. */
  public static final String LABEL_TOPOLOGY = "upm.syntropycloud.io/topology";

  /** On a topology's GrpcCalls and FailoverRecords: the epoch in which they were created. */
  public static final String LABEL_EPOCH = "upm.syntropycloud.io/epoch";

  /** The label that selects the runtime's Deployment and Pods. */
  public static final String RUNTIME_LABEL = "app.kubernetes.io/name";

  /** The value of {@link #RUNTIME_LABEL}. */
  public static final String RUNTIME_NAME = "upm-runtime";

  /** On the temporary UnitSet of a test restore and on its Units: the Backup that is tested. */
  public static final String LABEL_TRIAL = "upm.io/trial-of";

  /** On a GrpcCall: the Unit whose empty data volume it restores. */
  public static final String LABEL_RESTORES = "upm.io/restores";

  /** Marks the ConfigMaps that hold a copy of a plugin's zip. */
  public static final String LABEL_PLUGIN_ARCHIVE = "upm.io/plugin-archive";

  /** On a Backup: the BackupSchedule that created it. */
  public static final String LABEL_BACKUP_SCHEDULE = "upm.io/backup-schedule";

  /**
   * On a BackupSchedule, and on the Backups that it creates: an id of the data and of the place
   * that it is backed up to. The schedule takes a backup at once while none with its id has
   * succeeded.
   */
  public static final String ANNOTATION_BACKUP_TARGET = "upm.io/backup-target";

  /** On a backup's GrpcCall: the spec and the declared objects of its UnitSet, as JSON. */
  public static final String ANNOTATION_DEFINITION = "upm.io/definition";

  /** The time at which a large object fitted into the runtime's cache again. */
  public static final String ANNOTATION_READ_AGAIN = "upm.io/read-again";

  /**
   * On a Backup, the retention of its set. It still applies after another set adopts the Backup.
   */
  public static final String ANNOTATION_KEEP_FOR = "upm.io/keep-for";

  /** On the PVCs of a set's first unit: the unit that was its primary last. */
  public static final String ANNOTATION_LAST_PRIMARY = "upm.io/last-primary";

  /**
   * On a UnitSet: {@code true} allows its deletion although other sets need its data. On a
   * namespace, it allows deleting encryption keys that are not recorded as saved.
   */
  public static final String ANNOTATION_ALLOW_DATA_LOSS = "upm.io/allow-data-loss";

  /** On a Secret: the ids of the encryption keys that its user has saved, separated by commas. */
  public static final String ANNOTATION_SAVED_KEYS = "upm.io/saved-keys";

  /**
   * On a Secret with an encryption key: {@code used} once it has encrypted a backup, else {@code
   * unused}.
   */
  public static final String LABEL_ENCRYPTION_KEY = "upm.io/encryption-key";

  /** On a Secret and its namespace, followed by the Secret's name: why they can't be deleted. */
  public static final String ANNOTATION_PREFIX_UNSAVED_KEY = "unsaved-key.upm.io/";

  /** On a Unit: the actions that its set's {@code spec.backup} runs, separated by commas. */
  public static final String ANNOTATION_BACKUP_ACTIONS = "upm.io/backup-actions";

  /** On a Unit: its set was created with the plugin's backup profile for new sets. */
  public static final String ANNOTATION_BACKUP_DEFAULTS = "upm.io/backup-defaults";

  /** On a BackupSchedule: continuous archiving has replaced it, so even its last backup expires. */
  public static final String ANNOTATION_SUPERSEDED = "upm.io/superseded";

  /** On a Unit from UPM 0.4.0 or earlier: its {@code spec.storagePolicy}, as JSON. */
  public static final String ANNOTATION_STORAGE_POLICY = "upm.io/storage-policy";

  /** On a PVC: UPM deletes it to replace the unit's volumes. */
  public static final String ANNOTATION_REPLACING = "upm.io/replacing";

  /** On a Unit: its {@code spec.standbyOf} as JSON, which is the form of UPM 0.4.0. */
  public static final String ANNOTATION_STANDBY_OF = "upm.io/standby-of";

  /** On a Unit: its set's {@code spec.backup.allowStandbys}. */
  public static final String ANNOTATION_ALLOW_STANDBYS = "upm.io/allow-standbys";

  /**
   * On a UnitSet: the id of an {@link UpgradeRequest}, which {@code status.upgradeCheck} answers.
   */
  public static final String ANNOTATION_CHECK_UPGRADE = "upm.io/check-upgrade";

  /** On a UnitSet: the version of that request. */
  public static final String ANNOTATION_CHECK_VERSION = "upm.io/check-upgrade-version";

  /** On a UnitSet: the image of that request. */
  public static final String ANNOTATION_CHECK_IMAGE = "upm.io/check-upgrade-image";

  /** On a UnitSet: the version that is rolled out without the upgrade check. */
  public static final String ANNOTATION_SKIP_UPGRADE_CHECK = "upm.io/skip-upgrade-check";

  /** On a UnitSet: the version that may convert the data without a backup before. */
  public static final String ANNOTATION_ALLOW_IRREVERSIBLE = "upm.io/allow-irreversible-upgrade";

  /** On the objects of an upgrade check: the UnitSet that is checked. */
  public static final String LABEL_CHECK_OF = "upm.io/upgrade-check-of";

  /** On a Unit, until it is ready with a new template: what it last served with, as JSON. */
  public static final String ANNOTATION_PREVIOUS_TEMPLATE = "upm.io/previous-template";

  /** On a UnitSet: the kinds of data that a move or a switchover to a standby may leave out. */
  public static final String ANNOTATION_OMIT = "upm.io/omit";

  /**
   * On a standby's topology object: promotes it without its source. It applies only while its value
   * is the units' {@code standbyEpoch}.
   */
  public static final String ANNOTATION_PROMOTE_STANDBY = "upm.io/promote-standby";

  /** On a Backup: the scheduled time that it was created for. */
  public static final String ANNOTATION_SCHEDULED = "upm.io/scheduled-at";

  /** On a GrpcCall that must not start while the topology reports that the unit may lack data. */
  public static final String ANNOTATION_CURRENT_DATA = "upm.io/needs-current-data";

  /** The maximum length of a Service's name, and of a Pod's name that is also its host name. */
  public static final int MAX_NAME_LENGTH = 63;

  public static final String LABEL_SET = "unit-operator/unitset.name";
  public static final String LABEL_UNIT = "unit-operator/unit.name";
  public static final String LABEL_ORDINAL = "unit-operator/unit.sn";
  public static final String LABEL_COUNT = "unit-operator/unitset.units.count";

  /** On a UnitSet: the mode to use if its spec has none. */
  public static final String LABEL_MODE = "upm.api/service.arch.mode";

  /**
   * On the Units of a set that has taken its mode from {@link #LABEL_MODE} since its creation: that
   * mode.
   */
  public static final String ANNOTATION_MODE_BY_LABEL = "upm.io/mode-by-label";

  /** On a node: the label by which the scheduler distinguishes nodes. */
  public static final String LABEL_HOST = "kubernetes.io/hostname";

  /** The environment variable with a set's mode, if it has no {@code spec.topology}. */
  public static final String MODE_VARIABLE = "ARCH_MODE";

  /** On a PVC: the engine that it was created for. */
  public static final String ANNOTATION_VOLUME_ENGINE = "upm.io/engine";

  /** Name of the engine's container, which is also the engine's name. */
  public static final String ANNOTATION_ENGINE = "kubectl.kubernetes.io/default-container";

  /** The engine version of a Unit's current template. */
  public static final String ANNOTATION_ENGINE_VERSION =
      "kubectl.kubernetes.io/default-container-version";

  /** A JSON object on a UnitSet that maps unit names to node names, or to {@link #NO_NODE}. */
  public static final String ANNOTATION_NODE_MAP = "upm.io/node-name-map";

  /** Value in the node map for a unit that may run anywhere. */
  public static final String NO_NODE = "noneSet";

  public static final String ANNOTATION_CERTIFICATE_ORGANIZATION =
      "unit-operator/certificate.volume.certORG";

  /**
   * A timestamp on a UnitSet and in a Unit's template. Changing it restarts the Pods as a spec
   * change does.
   */
  public static final String ANNOTATION_RESTART = "upm.io/restartedAt";

  /** In a Unit's template: the hash of the plugin's last restart request that was carried out. */
  public static final String ANNOTATION_RESTARTED_FOR = "upm.io/restarted-for";

  /** The plugin version that manages a Unit. Without this annotation, the newest version does. */
  public static final String ANNOTATION_PLUGIN_VERSION = "upm.io/plugin-version";

  /** The hash of the UnitSet fields that a Unit's template was generated from. */
  public static final String ANNOTATION_INPUTS = "unit-operator/unitset.inputs-hash";

  /**
   * On a Unit of a set: the parameters when its template was generated, as JSON; absent if there
   * were none. In a template: their hash, if parameter changes restart units.
   */
  public static final String ANNOTATION_PARAMETERS = "upm.io/started-with";

  /** The hash of the Unit template that a Pod was created from. */
  public static final String ANNOTATION_TEMPLATE = "unit-operator/unit.template-hash";

  /** The name of the Pod's port for the agent's metrics. */
  public static final String PORT_AGENT_HTTP = "upm-http";

  /** The port on which the runtime calls an agent. */
  public static final int AGENT_GRPC_PORT = 2214;

  /** The hash of the Unit template without the fields that can be changed in a running Pod. */
  public static final String ANNOTATION_BASE = "unit-operator/unit.base-hash";

  /** The resources that were requested for a Pod's engine container, as JSON. */
  public static final String ANNOTATION_RESOURCES = "unit-operator/unit.resources";

  /**
   * On a Unit whose data was lost with its volume: the {@code status.dataClaim} whose loss the user
   * accepted. The unit then starts without that data.
   */
  public static final String ANNOTATION_GIVEN_UP = "upm.io/data-given-up";

  /** On a recreated Unit of a set, until it has a status: its previous {@code status.dataClaim}. */
  public static final String ANNOTATION_PREVIOUS_DATA = "upm.io/previous-data";

  /**
   * On a Unit whose set has had data: the Unit's UID. It differs in a Unit that a backup tool has
   * restored without its status.
   */
  public static final String ANNOTATION_HAD_DATA = "upm.io/had-data";

  /** Why Kubernetes rejected an in-place resize. The Pod is replaced instead. */
  public static final String ANNOTATION_RESIZE_REFUSED = "unit-operator/unit.resize-refused";

  /**
   * A timestamp on a Pod whose eviction was requested. After that time the eviction is allowed even
   * without a switchover.
   */
  public static final String ANNOTATION_EVICTION = "upm.io/evicted-by";

  /** {@code USER:GROUP} on a Unit's ConfigMap and PVCs, if it differs from the engine's default. */
  public static final String ANNOTATION_RUN_AS = "upm.io/run-as";

  /** {@code "true"} on a terminating Namespace once no Unit has a Pod in it. */
  public static final String ANNOTATION_UNITS_GONE = "upm.io/units-gone";

  /**
   * {@code "true"} on a Unit or a UnitSet in maintenance mode: UPM doesn't touch what is running.
   */
  public static final String ANNOTATION_MAINTENANCE = "unit-operator/maintenance";

  /** The keys of the ConfigMap with the instance document, and of the agent's Secret. */
  public static final String KEY_INSTANCE = "instance.json";

  public static final String KEY_CERTIFICATE = "tls.crt";
  public static final String KEY_PRIVATE_KEY = "tls.key";
  public static final String KEY_CA_CERTIFICATE = "ca.crt";

  /**
   * On a UnitSet's Units and PVCs: its {@link DefaultsStatus} as JSON, which outlives the set and
   * its status there.
   */
  public static final String ANNOTATION_DEFAULTS = "upm.io/defaults";

  /** On a UnitSet: the names of the newer defaults that it adopts, separated by commas. */
  public static final String ANNOTATION_ADOPT_DEFAULTS = "upm.io/adopt-defaults";

  /**
   * On a UnitSet: the names in its original's {@code status.defaults.safety}, separated by commas,
   * or {@code None}. A set that is created with this annotation gets no others by itself.
   */
  public static final String ANNOTATION_INHERITED_DEFAULTS = "upm.io/inherited-defaults";

  /** On a Unit: its {@code spec.revisedDefaults} as JSON, which is the form of UPM 0.4.0. */
  public static final String ANNOTATION_DEFAULT_PARAMETERS = "upm.io/defaults-parameters";

  /** On a Pod: the progress of a node that builds its image, as the local node does. */
  public static final String ANNOTATION_IMAGE_PROGRESS = "upm.syntropycloud.io/image-progress";

  /** On a Pod: why such a node can't provide its image. */
  public static final String ANNOTATION_IMAGE_ERROR = "upm.syntropycloud.io/image-error";

  /** On a topology object: the {@link ServiceSpec} of its Services, as JSON. */
  public static final String ANNOTATION_SERVICE = "upm.io/service";

  /** On a Secret whose content UPM generated: what it holds. */
  public static final String LABEL_GENERATED = "upm.io/generated";

  /** The key of the password in a DatabaseUser's generated Secret. */
  public static final String KEY_PASSWORD = "password";

  /** The keys of the address for reads, in the connection Secrets of a standby and its source. */
  public static final String KEY_READ_ONLY_HOST = "readonly-host";

  public static final String KEY_READ_ONLY_PORT = "readonly-port";

  /** On an object that a workflow of the hub has written: the last run and step that did. */
  public static final String ANNOTATION_LAST_RUN = "upm.io/last-run";

  /** On a UnitSet that is being moved, or was moved: the target, as {@code CLUSTER/PROJECT}. */
  public static final String ANNOTATION_MOVED_TO = "upm.io/moved-to";

  /** On a UnitSet that was moved: the final position of its log archive. */
  public static final String ANNOTATION_MOVED_POSITION = "upm.io/moved-position";

  /** On a UnitSet that was moved: the generation for which that position is final. */
  public static final String ANNOTATION_MOVED_GENERATION = "upm.io/moved-generation";

  /** On the UnitSets that a move creates: the source, as {@code CLUSTER/PROJECT/NAME}. */
  public static final String ANNOTATION_MOVED_FROM = "upm.io/moved-from";

  /** On the temporary UnitSet of a move's test restore: the name of the set that moves. */
  public static final String LABEL_MOVE_TEST = "upm.io/move-test-of";

  /**
   * On a GrpcCall or Backup: its outcome as JSON, for tools that restore objects without status.
   */
  public static final String ANNOTATION_OUTCOME = "upm.io/outcome";

  /** On a UnitSet with deletion protection or a final backup. */
  public static final String FINALIZER_DELETION = "upm.syntropycloud.io/deletion";

  /**
   * Followed by a UnitSet's name, this is a label of its PVCs and its namespace while it has
   * deletion protection.
   */
  public static final String LABEL_PREFIX_PROTECTION = "deletion-protection.upm.io/";

  /** On a Unit: the SharedPodTemplates that have reached its set, as JSON. */
  public static final String ANNOTATION_SHARED_TEMPLATES = "upm.io/shared-pod-templates";

  /** The API group of the kinds Recovery, Upgrade and SharedPodTemplate. */
  public static final String PLATFORM_GROUP = "platform." + GROUP;

  /** Version of the kind Recovery. */
  public static final String RECOVERY_VERSION = "v1alpha1";

  /** Version of the kind Upgrade. */
  public static final String UPGRADE_VERSION = "v1alpha1";

  /** Holds an Upgrade until its set takes the writes, and its copy is gone. */
  public static final String FINALIZER_UPGRADE = "upm.syntropycloud.io/upgrade";

  /**
   * The UID of the Upgrade that has created a UnitSet or a GrpcCall. The set has no owner, because
   * no garbage collector may delete it while it takes the writes.
   */
  public static final String LABEL_UPGRADE = "upm.io/upgrade";

  /**
   * On a topology object during an online upgrade: the topology to which its clients are routed.
   */
  public static final String ANNOTATION_SERVED_BY = "upm.io/served-by";

  /**
   * On a UnitSet: the copy that takes its writes. The copy needs its Services and Secrets, so the
   * chart's admission policy refuses its deletion.
   */
  public static final String ANNOTATION_WRITES_MOVED_TO = "upm.io/writes-moved-to";

  /** On a topology object: its proxies hold their clients, because an Upgrade moves the writes. */
  public static final String ANNOTATION_HOLD_CLIENTS = "upm.io/hold-clients";

  /** Holds a Recovery until its temporary set, its dump and its staging objects are gone. */
  public static final String FINALIZER_RECOVERY = "upm.syntropycloud.io/recovery";

  /** Version of the kind SharedPodTemplate. */
  public static final String TEMPLATE_VERSION = "v1alpha1";

  /** The version of the kind Clone, in {@link #PLATFORM_GROUP}. */
  public static final String CLONE_VERSION = "v1alpha1";

  /** The UID of the Clone that an object was created for. */
  public static final String LABEL_CLONE = "upm.io/clone";

  /** On a clone's UnitSet: while it is true, the read-write Service has no endpoint. */
  public static final String ANNOTATION_AWAITS_USERS = "upm.io/awaits-users";

  /** Holds a Clone while it has temporary objects, which may be in another namespace. */
  public static final String FINALIZER_CLONE = "upm.syntropycloud.io/clone";

  /** On a PVC, the UID of the VolumeSnapshot that UPM has created it from. */
  public static final String ANNOTATION_VOLUME_ORIGIN = "upm.io/volume-origin";

  private Names() {}

  public static String unit(String set, int ordinal) {
    return set + "-" + ordinal;
  }

  public static String headlessService(String set) {
    return set + "-headless-svc";
  }

  /** Returns the name of a set's external Service, or of a unit's own Service. */
  public static String service(String setOrUnit) {
    return setOrUnit + "-svc";
  }

  /**
   * Returns the name of the internal Service that exposes a unit on the same port numbers as its
   * node ports.
   */
  public static String relay(String unit) {
    return unit + "-relay-svc";
  }

  public static String claim(String unit, String volume) {
    return unit + "-" + volume;
  }

  public static String instanceConfigMap(String unit) {
    return unit + "-instance";
  }

  public static String agentSecret(String unit) {
    return unit + "-agent-tls";
  }

  /** Returns the name of a set's cert-manager Issuer. */
  public static String issuer(String set) {
    return set + "-certmanager-issuer";
  }

  /** Returns the name of a unit's cert-manager Certificate. */
  public static String certificate(String unit) {
    return unit + "-certmanager-ca";
  }

  /** Returns the name of the Secret that cert-manager writes a unit's certificate to. */
  public static String certificateSecret(String unit) {
    return unit + "-certmanager-ca-secret";
  }

  /** Returns the name of a set's PodMonitor for the Prometheus operator. */
  public static String podMonitor(String set) {
    return set + "-exporter-podmon";
  }

  /** Returns the name of a set's PodDisruptionBudget. */
  public static String disruptionBudget(String set) {
    return set + "-pdb";
  }

  /** Returns a unit's DNS name inside the Kubernetes cluster. */
  public static String host(String unit, String subdomain, String namespace) {
    return unit + "." + subdomain + "." + namespace + ".svc";
  }

  /** Returns the name of the Service of a set's primary. */
  public static String readWriteService(String set) {
    return set + "-readwrite";
  }

  public static String readOnlyService(String set) {
    return set + "-readonly";
  }

  /** Returns the name of the Secret with a set's generated passwords. */
  public static String passwordSecret(String set) {
    return set + "-secret";
  }

  /** Returns the name of the Secret with the certificate that UPM issues for a set's engine. */
  public static String serverCertificateSecret(String set) {
    return set + "-server-tls";
  }

  /** Returns the name of the Secret with the key of a set's or a cluster's CA. */
  public static String caSecret(String set) {
    return set + "-cluster-ca";
  }

  /** Returns the name of the Secret with the CA certificate that a set's clients trust. */
  public static String caCertificateSecret(String set) {
    return set + "-ca-cert";
  }

  /** Returns the name of the connection Secret of a set's administrator. */
  public static String adminConnectionSecret(String set) {
    return set + "-admin-connection";
  }

  /** Returns the name of a DatabaseUser's connection Secret. */
  public static String connectionSecret(String user) {
    return user + "-connection";
  }

  /** Returns the name of the Secret with a DatabaseUser's generated password. */
  public static String userPasswordSecret(String user) {
    return user + "-password";
  }

  /** The Secret that exists while a UnitSet imports a database. */
  public static String importSecret(String set) {
    return set + "-import";
  }

  /** Returns the name of the DatabaseUser for a Database's {@code spec.owner}. */
  public static String owner(String database) {
    return database + "-owner";
  }

  /** Returns the name of the BackupSchedule for the full backups of a set's {@code spec.backup}. */
  public static String backupSchedule(String set) {
    return schedulePrefix(set) + "-backup";
  }

  /** Returns the name of the BackupSchedule that archives a set's logs. */
  public static String logSchedule(String set) {
    return schedulePrefix(set) + "-logs";
  }

  /** Returns the name of the BackupSchedule of a set's snapshots. */
  public static String snapshotSchedule(String set) {
    return schedulePrefix(set) + "-snap";
  }

  /** The name of a schedule has at most 50 characters, as that of a set does. */
  private static String schedulePrefix(String set) {
    return set.length() <= 43 ? set : "%s-%08x".formatted(set.substring(0, 34), set.hashCode());
  }

  /** Returns the name of a set's NetworkPolicy. */
  public static String networkPolicy(String set) {
    return set + "-upm";
  }
}
