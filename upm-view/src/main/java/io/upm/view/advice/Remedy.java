package io.upm.view.advice;

import io.upm.view.advice.Trouble.Subject;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Every piece of advice that this tool gives in a status: the object that the user can change, and
 * a command that can be typed as it stands. Words in capitals are filled in. {@code
 * FollowedAdviceTest} in {@code acceptance} asks for a test that follows each on a node. Pure.
 */
public enum Remedy {
  IMAGE(
      "ImagePull|ErrImage|InvalidImageName|ImageInspectError",
      "Name an image that is there (spec.version, spec.edition), or give access to its registry"
          + " (spec.imagePullSecrets): EDIT"),
  STORAGE_CLASS(
      "StorageClass",
      "Which ones there are: kubectl get storageclass. To name one in spec.storages: EDIT"),
  VOLUME_OWNER(
      "may not write to its data volume",
      "Give the volume to the user that the engine runs as, where the volume is made."
          + " Which one it is: WHERE get pvc --selector unit-operator/RESOURCE.name=SELF"),
  QUOTA(
      "exceeded quota: (?<name>[\\w-]+(\\.[\\w-]+)*)",
      "Raise that quota: WHERE edit resourcequota NAME. Or ask for less in spec.resources and"
          + " spec.storages: EDIT"),
  LIMIT_RANGE(
      "(maximum|minimum) [\\w.-]+ (usage )?per |limit to request ratio",
      "What is allowed: WHERE describe limitrange. To keep to it in spec.resources and"
          + " spec.storages: EDIT"),
  POD_SECURITY(
      "violates PodSecurity",
      "Correct what it names: EDIT. Or allow it by the label pod-security.kubernetes.io/enforce:"
          + " kubectl edit namespace NAMESPACE"),
  PRIORITY("no PriorityClass with name", "Correct spec.priorityClassName: EDIT"),
  ROOM(
      "Insufficient [\\w./-]+",
      "Add a node, or ask for less in spec.resources: EDIT. What nodes have left: kubectl describe"
          + " nodes"),
  COMPANY(
      "didn't match pod (anti-)?affinity|topology spread",
      "Add a node, or let units share one (spec.podAntiAffinityPreset,"
          + " spec.topologySpreadConstraints): EDIT"),
  PLACE(
      "didn't match Pod's node affinity",
      "Label a node as the spec wants it, or correct where units may run (spec.nodeAffinityPreset):"
          + " EDIT"),
  // After the others of the scheduler: most clusters have some node that is rightly tainted.
  TAINT(
      "untolerated taint",
      "Add a node without a taint, or take the taint off one that databases may use."
          + " Which nodes have it: kubectl describe nodes"),
  MEMORY(
      "OOMKilled|ended by signal 9\\b",
      "If nobody killed it, it lacks memory. To raise spec.resources.limits.memory: EDIT"),
  SERVICE_ACCOUNT(
      "serviceaccount \"(?<name>[\\w.-]+)\" not found",
      "To make it: WHERE create serviceaccount NAME. Or name another one in"
          + " spec.serviceAccountName: EDIT"),
  MISSING(
      "(?<kind>secret|configmap) \"(?<name>[\\w.-]+)\" not found",
      "Make KIND NAME, or name another one: EDIT"),
  KEY(
      "couldn't find key \\S+ in (?<kind>Secret|ConfigMap) [\\w.-]+/(?<name>[\\w.-]+)",
      "Add that key: WHERE edit KIND NAME. Or name another one: EDIT"),
  KEY_OF_VOLUME(
      "references non-existent (secret|config) key", "Add that key, or name another one: EDIT"),

  // Those below are chosen by a condition and its reason.
  SPEC("To correct that field: EDIT"),
  REFUSED("It is tried again. To correct what is refused: EDIT"),
  REVERT("To revert the last change, if that was why: EDIT"),
  POD("Correct what it needs, or revert the last change. More is said by: WHERE describe pod SELF"),
  LOGS("See what the engine says: upm logs SELF -n NAMESPACE --tail 50"),
  START("When it is to run: upm start unit/SELF -n NAMESPACE"),
  RESTART("When it suits: upm restart unit/SELF -n NAMESPACE"),
  RESTART_SET(
      "When it suits, unit by unit, with the writes handed over: upm restart OWNER -n"
          + " NAMESPACE. Or this one alone: upm restart unit/SELF -n NAMESPACE"),
  RESUME("It is paused, so changes of its spec wait until: upm resume SELF -n NAMESPACE"),
  UNFENCE("NAME is fenced until: upm unfence NAME -n NAMESPACE"),
  PARAMETERS("To correct spec.parameters: EDIT"),
  DRIFT("To set spec.parameters to what it is, or take it back in the engine: EDIT"),
  PASSWORDS("Correct or revert the Secret: WHERE NAME"),
  FULL(
      "Make room soon: until then the engine may refuse writes, or have them wait. To"
          + " raise the size in spec.storages: EDIT"),
  FIXED_SIZE(
      "The StorageClass has to allow it (allowVolumeExpansion): kubectl get storageclass."
          + " To take the former size back: EDIT"),
  /** A deletion can't be taken back: the volume outlives its claim, and the next claim gets it. */
  KEEP_VOLUME(
      "To keep the data, one after the other: kubectl patch pv VOLUMES --patch"
          + " '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'; WHERE annotate unit SELF"
          + " unit-operator/maintenance=true; WHERE delete pod SELF; WHERE wait --for=delete CLAIMS"
          + " --timeout=5m; kubectl patch pv VOLUMES --type json --patch"
          + " '[{\"op\":\"remove\",\"path\":\"/spec/claimRef/uid\"}]'; WHERE annotate unit SELF"
          + " unit-operator/maintenance-"),
  NEW_CLAIM("No data are lost: another claim is made when the Pod is gone: WHERE delete pod SELF"),
  RETRY_RESTORE(
      "Fix the cause, and then retry the restore: WHERE delete grpccall --selector upm.io/restores=SELF"),
  BACKUPS("Which backups there are: WHERE get backups"),
  SCHEDULE(
      "Correct what it says; its backups: WHERE get backups. To change how they are made: EDIT"),
  NODE(
      "Bring its node back. Give the node up only if it is switched off, or two servers"
          + " may write. How nodes are: kubectl get nodes"),
  SILENCE("Unheard is not down: WHERE describe pod SELF"),
  AGENT_IMAGE(
      "The former agent serves. Don't restart the unit: a new Pod gets the other agent"
          + " only. Take the former agentImage.reference of the chart back. Why it failed: upm"
          + " logs SELF -n NAMESPACE --of agent --tail 50"),
  // The first unit is the last to be removed.
  SWITCHOVER(
      "To have another unit take the writes, after unfencing it if it is fenced: upm switchover"
          + " SELF -n NAMESPACE --to SELF-0. To keep it after all, raise spec.units: EDIT"),
  CERT_MANAGER(
      "Install cert-manager. Or name a Secret in spec.certificateSecret, in place of"
          + " spec.certificateProfile: EDIT"),
  INSTALL(
      "What runs goes on. Which plugins there are: upm plugin list; how to install the"
          + " one of that engine: upm plugin install --help"),
  ROLLBACK(
      "What runs goes on. Which versions there are: upm plugin list; to have the former"
          + " one serve: upm plugin rollback NAME"),
  RUNTIME(
      "If it stays: is the runtime there? kubectl get pods --all-namespaces --selector"
          + " app.kubernetes.io/name=upm-runtime"),
  REACH("See that NAME runs and is reached at ADDRESS."),
  WAIT("Wait a moment. If it stays: WHERE describe RESOURCE SELF"),
  WAIT_FOR_ENGINE("Wait a moment. If it stays: upm logs SELF -n NAMESPACE --tail 50"),
  WAIT_FOR_TOPOLOGY("Wait a moment. If it stays: upm topology SELF -n NAMESPACE");

  private static final Pattern BLANK = Pattern.compile("\\b[A-Z]{4,}\\b");

  private final @Nullable Pattern words;
  private final String advice;

  /** One for these words from Kubernetes, or from an older agent that reports no cause. */
  Remedy(String words, String advice) {
    this.words = Pattern.compile(words);
    this.advice = advice;
  }

  Remedy(String advice) {
    this.words = null;
    this.advice = advice;
  }

  /** What to do about a message; empty when it isn't one of these. */
  static Optional<String> of(Subject subject, String message) {
    return Stream.of(values()).flatMap(one -> one.against(subject, message).stream()).findFirst();
  }

  public String about(Subject subject) {
    return about(subject, Map.of());
  }

  /**
   * The sentence.
   *
   * @param more what stands for the words in capitals that the subject doesn't tell
   */
  public String about(Subject subject, Map<String, String> more) {
    String where = "kubectl -n " + subject.namespace();
    var filled = new HashMap<>(more);
    filled.put("NAMESPACE", subject.namespace());
    filled.put("SELF", subject.name());
    filled.put("RESOURCE", subject.resource());
    filled.put("OWNER", subject.edited().replace(' ', '/'));
    filled.put("EDIT", where + " edit " + subject.edited());
    filled.put("WHERE", where);
    return BLANK
        .matcher(advice)
        .replaceAll(
            blank -> Matcher.quoteReplacement(filled.getOrDefault(blank.group(), blank.group())));
  }

  private Optional<String> against(Subject subject, String message) {
    return Optional.ofNullable(words)
        .map(pattern -> pattern.matcher(message))
        .filter(Matcher::find)
        .map(found ->
            about(
                subject,
                Map.of(
                    "NAME", named(found, "name"),
                    "KIND", named(found, "kind").toLowerCase(Locale.ROOT))));
  }

  private static String named(Matcher matcher, String group) {
    return matcher.namedGroups().containsKey(group) ? matcher.group(group) : "";
  }
}
