package io.upm.hub.fleet;

import io.upm.api.Names;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.RequestFields;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The labels of a Project. The runtime copies them to its namespace. */
public final class ProjectLabels {
  /** The chart's admission policy selects by it. */
  public static final String PROTECTED = Names.GROUP + "/protected";

  /** Projects that were protected before 0.3.0 lack it. */
  public static final String LIMITS_EMERGENCIES = Names.GROUP + "/limit-emergencies";

  /** On the namespace, such labels would change settings like its Pod Security level. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "(.*\\.)?(kubernetes\\.io|k8s\\.io|upm\\.syntropycloud\\.io|upm\\.io|unit-operator)/.*");

  private ProjectLabels() {}

  public static boolean isProtected(Map<String, String> labels) {
    return "true".equals(labels.get(PROTECTED));
  }

  /** Whether an irreversible change needs its approvals even in an emergency. */
  public static boolean limitsEmergencies(Map<String, String> labels) {
    return isProtected(labels) && "true".equals(labels.get(LIMITS_EMERGENCIES));
  }

  /** Returns the labels that belong neither to Kubernetes nor to UPM. */
  static Map<String, String> ofUsers(Map<String, String> labels) {
    var own = new TreeMap<>(labels);
    own.keySet().removeIf(RESERVED.asMatchPredicate());
    return own;
  }

  static Map<String, String> read(RequestFields fields, String field) {
    Map<String, String> labels = fields.labels(field);
    for (String key : labels.keySet()) {
      if (RESERVED.matcher(key).matches()) {
        throw ApiProblem.notAllowed(
            fields.path(field), key, "a key whose prefix belongs neither to Kubernetes nor to UPM");
      }
    }
    return labels;
  }
}
