package io.upm.operations.advice;

import io.upm.operations.advice.ProblemFinder.Subject;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The hints that {@code upm status} prints under a problem. Each names the object to change and a
 * command that can be pasted. Words in capitals are placeholders. {@code FollowedAdviceTest} in
 * {@code acceptance} requires a test that follows each hint on a node.
 */
public enum Hint {
  IMAGE(
      "ImagePull|ErrImage|InvalidImageName|ImageInspectError",
      "Select an image that exists (spec.version, spec.edition), or add"
          + " credentials for its registry (spec.imagePullSecrets): EDIT"),
  QUOTA(
      "exceeded quota: (?<name>[\\w-]+(\\.[\\w-]+)*)",
      "Raise the quota: WHERE edit resourcequota NAME. Or request less in"
          + " spec.resources and spec.storages: EDIT"),
  LIMIT_RANGE(
      "(maximum|minimum) [\\w.-]+ (usage )?per |limit to request ratio",
      "To see the namespace's limits, run: WHERE describe limitrange. Then adjust"
          + " spec.resources and spec.storages: EDIT"),
  POD_SECURITY(
      "violates PodSecurity",
      "Fix the violation: EDIT. Or allow it with the namespace label"
          + " pod-security.kubernetes.io/enforce: kubectl edit namespace NAMESPACE"),
  PRIORITY(
      "no PriorityClass with name",
      "Set spec.priorityClassName to an existing PriorityClass: EDIT"),
  INSUFFICIENT_RESOURCES(
      "Insufficient [\\w./-]+",
      "Add a node, or lower the requests in spec.resources: EDIT. To see the free"
          + " capacity of the nodes, run: kubectl describe nodes"),
  POD_AFFINITY(
      "didn't match pod (anti-)?affinity|topology spread",
      "Add a node, or let units share a node (spec.podAntiAffinityPreset,"
          + " spec.topologySpreadConstraints): EDIT"),
  NODE_AFFINITY(
      "didn't match Pod's node affinity",
      "Label a node to match spec.nodeAffinityPreset, or change that field: EDIT"),
  // This is the last of the scheduler's hints, because most clusters have a node that is tainted on
  // purpose.
  TAINT(
      "untolerated taint",
      "Add a node without the taint, or remove the taint from a node that may run"
          + " databases. To see the taints, run: kubectl describe nodes"),
  MEMORY(
      "OOMKilled",
      "Unless someone killed the engine, it ran out of memory. Raise"
          + " spec.resources.limits.memory: EDIT"),
  SERVICE_ACCOUNT(
      "serviceaccount \"(?<name>[\\w.-]+)\" not found",
      "Create the service account: WHERE create serviceaccount NAME. Or set"
          + " another one in spec.serviceAccountName: EDIT"),
  MISSING(
      "(?<kind>secret|configmap) \"(?<name>[\\w.-]+)\" not found",
      "Create KIND NAME, or refer to another one: EDIT"),
  KEY(
      "couldn't find key \\S+ in (?<kind>Secret|ConfigMap) [\\w.-]+/(?<name>[\\w.-]+)",
      "Add the missing key: WHERE edit KIND NAME. Or refer to another key: EDIT"),
  KEY_OF_VOLUME(
      "references non-existent (secret|config) key",
      "Add the missing key to the Secret or ConfigMap, or refer to another key: EDIT"),

  // The hints below are selected by a condition and its reason, or by a failure cause.
  STORAGE_CLASS(
      "To list the storage classes, run: kubectl get storageclass. Then set one"
          + " in spec.storages: EDIT"),
  VOLUME_OWNER(
      "In the storage system, make the engine's user the owner of the volume. To"
          + " find the volume, run: WHERE get pvc --selector"
          + " unit-operator/RESOURCE.name=SELF"),
  SPEC("Correct the field named above: EDIT"),
  REFUSED("UPM keeps retrying. If the spec causes the error, fix it: EDIT"),
  REVERT("If the last change caused this, revert it: EDIT"),
  UPGRADE(
      "To check again and continue, run: upm upgrade SELF --to VERSION -n NAMESPACE. To give up the"
          + " upgrade, revert spec.version and spec.image: EDIT"),
  POD(
      "Provide what the Pod needs, or revert the last change. For details, run:"
          + " WHERE describe pod SELF"),
  LOGS("Check the engine's log: upm logs SELF -n NAMESPACE --tail 50"),
  START("To start the engine, run: upm start unit/SELF -n NAMESPACE"),
  START_SET("The UnitSet was stopped on purpose. To start it, run: upm start SELF -n NAMESPACE"),
  RESTART("Restart the unit at a convenient time: upm restart unit/SELF -n NAMESPACE"),
  RESTART_SET(
      "At a convenient time, do a rolling restart, which switches the primary"
          + " over: upm restart OWNER -n NAMESPACE. Or restart only this unit: upm"
          + " restart unit/SELF -n NAMESPACE"),
  RESUME(
      "The UnitSet is paused, so spec changes are not applied. To resume, run:"
          + " upm resume SELF -n NAMESPACE"),
  UNFENCE("NAME is fenced. To unfence it, run: upm unfence NAME -n NAMESPACE"),
  ADOPT_DEFAULTS(
      "The set lacks these newer defaults: NAME. To review and adopt them, run: upm adopt-defaults SELF -n NAMESPACE"),
  ADOPT_SAFE_DEFAULTS(
      "To keep an old value, write its parameter into the spec. To see the affected clients and adopt the safe values, run: upm adopt-defaults SELF NAME -n NAMESPACE"),
  RESTART_FOR_DEFAULTS(
      "SELF needs a restart for NAME. At a convenient time, run: upm restart SELF -n NAMESPACE"),
  STOP_AND_START(
      "SELF needs an outage for NAME, because a rolling restart doesn't apply that. At a convenient"
          + " time, run: upm stop SELF -n NAMESPACE && upm start SELF -n NAMESPACE"),
  KEEP_INDEPENDENT(
      "If the servers are meant to be independent, say so: WHERE label unitset SELF upm.api/service.arch.mode=standalone"),
  PARAMETERS("Fix spec.parameters: EDIT"),
  DRIFT(
      "Undo the manual change in the engine, or put the new value into" + " spec.parameters: EDIT"),
  PASSWORDS("Fix or revert the Secret: WHERE NAME"),
  FULL(
      "The engine may reject or block writes at any moment. Raise the"
          + " size in spec.storages: EDIT"),
  FIXED_SIZE(
      "The StorageClass must have allowVolumeExpansion: kubectl get storageclass."
          + " Otherwise, restore the previous size: EDIT"),
  /**
   * The deletion of a PVC can't be cancelled. These steps retain the volume and bind it to the next
   * PVC.
   */
  KEEP_VOLUME(
      "To keep the data, run these commands in order: kubectl patch pv VOLUMES"
          + " --patch '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}';"
          + " WHERE annotate unit SELF unit-operator/maintenance=true; WHERE delete pod"
          + " SELF; WHERE wait --for=delete CLAIMS --timeout=5m; kubectl patch pv"
          + " VOLUMES --type json --patch"
          + " '[{\"op\":\"remove\",\"path\":\"/spec/claimRef/uid\"}]'; WHERE annotate"
          + " unit SELF unit-operator/maintenance-"),
  NEW_CLAIM(
      "No data will be lost. Delete the Pod, and UPM creates a new PVC: WHERE"
          + " delete pod SELF"),
  RETRY_RESTORE(
      "Fix the cause, and then retry the restore: WHERE delete grpccall --selector upm.io/restores=SELF"),
  BACKUPS("To list the backups that you can restore, run: WHERE get backups.upm.syntropycloud.io"),
  DECLARE_DISPOSABLE(
      "If losing its data is acceptable, run: upm set SELF -n NAMESPACE --disposable"),
  SCHEDULE(
      "Fix the cause of the failure. To list the backups, run: WHERE get backups.upm.syntropycloud.io."
          + " To change the schedule's settings, run: EDIT"),
  NODE(
      "Bring the Kubernetes node back. Move the Pod to another node only if its node is"
          + " powered off; otherwise two servers may accept writes. To check the nodes, run:"
          + " kubectl get nodes"),
  AGENT_UNREACHABLE(
      "The agent doesn't answer, but the database may still be running. Check the"
          + " Pod: WHERE describe pod SELF"),
  AGENT_IMAGE(
      "The previous agent is still running. Don't restart the unit, because a new"
          + " Pod would get only the failing agent. Revert agentImage.reference in the"
          + " Helm chart. To see why the agent failed, run: upm logs SELF -n NAMESPACE"
          + " --of agent --tail 50"),
  // Unit 0 is suggested because a scale-in removes it last.
  SWITCHOVER(
      "Switch over to a unit that remains (unfence it first if it is fenced): upm"
          + " switchover SELF -n NAMESPACE --to SELF-0. Or keep the unit by raising"
          + " spec.units: EDIT"),
  CERT_MANAGER(
      "Install cert-manager. Or replace spec.certificateProfile with your own"
          + " Secret in spec.certificateSecret: EDIT"),
  INSTALL(
      "Running databases keep running. To list the plugins, run: upm plugin list."
          + " To see how to install this engine's plugin, run: upm plugin install"
          + " --help"),
  ROLLBACK(
      "Running databases keep running. A bundled plugin is rolled back with UPM's Helm release."
          + " To list the plugin's versions, run: upm"
          + " plugin list. To return to the previous version, run: upm plugin rollback"
          + " NAME"),
  RUNTIME(
      "If this persists, check that the UPM runtime is running: kubectl get pods"
          + " --all-namespaces --selector app.kubernetes.io/name=upm-runtime"),
  REACH("Check that NAME is running and reachable at ADDRESS."),
  WAIT("Wait a moment. If this persists, run: WHERE describe RESOURCE SELF"),
  WAIT_FOR_ENGINE("Wait a moment. If this persists, run: upm logs SELF -n NAMESPACE --tail 50"),
  WAIT_FOR_TOPOLOGY(
      "Fix any problems above first. If this persists, run: upm topology SELF -n NAMESPACE");

  private static final Pattern PLACEHOLDER = Pattern.compile("\\b[A-Z]{4,}\\b");
  private static final Pattern PROXY_FIELD =
      Pattern.compile("\\bspec\\.(?=parameters|resources|version|units)");

  private final @Nullable Pattern messagePattern;
  private final String advice;

  /** Creates a hint for a message of Kubernetes. */
  Hint(String messagePattern, String advice) {
    this.messagePattern = Pattern.compile(messagePattern);
    this.advice = advice;
  }

  Hint(String advice) {
    this.messagePattern = null;
    this.advice = advice;
  }

  /** Returns the first hint whose pattern matches the message, if any. */
  static Optional<String> forMessage(Subject subject, String message) {
    return Stream.of(values())
        .flatMap(one -> one.renderIfMatches(subject, message).stream())
        .findFirst();
  }

  public String render(Subject subject) {
    return render(subject, Map.of());
  }

  /**
   * Returns the hint with its placeholders replaced.
   *
   * @param extraValues values for the placeholders that the subject doesn't provide
   */
  public String render(Subject subject, Map<String, String> extraValues) {
    String where = "kubectl -n " + subject.namespace();
    var replacements = new HashMap<>(extraValues);
    replacements.put("NAMESPACE", subject.namespace());
    replacements.put("SELF", subject.name());
    replacements.put("RESOURCE", subject.resource());
    replacements.put("OWNER", subject.edited().replace(' ', '/'));
    // A database would revert an edit of its proxy.
    Optional<String> database =
        subject.facts().proxyOf().filter(_ -> subject.edited().startsWith("unitset "));
    replacements.put(
        "EDIT", where + " edit " + database.map("unitset "::concat).orElse(subject.edited()));
    replacements.put("WHERE", where);
    return PLACEHOLDER
        .matcher(
            database.isEmpty() ? advice : PROXY_FIELD.matcher(advice).replaceAll("spec.proxy."))
        .replaceAll(placeholder ->
            Matcher.quoteReplacement(
                replacements.getOrDefault(placeholder.group(), placeholder.group())));
  }

  private Optional<String> renderIfMatches(Subject subject, String message) {
    return Optional.ofNullable(messagePattern)
        .map(pattern -> pattern.matcher(message))
        .filter(Matcher::find)
        .map(found ->
            render(
                subject,
                Map.of(
                    "NAME", groupOrEmpty(found, "name"),
                    "KIND", groupOrEmpty(found, "kind").toLowerCase(Locale.ROOT))));
  }

  private static String groupOrEmpty(Matcher matcher, String group) {
    return matcher.namedGroups().containsKey(group) ? matcher.group(group) : "";
  }
}
