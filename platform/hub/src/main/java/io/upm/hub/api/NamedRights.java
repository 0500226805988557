package io.upm.hub.api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rights that are bound to a user name or group name, and not to an account. */
public interface NamedRights {
  String USER = "user";
  String GROUP = "group";

  /**
   * A role, or the right to approve under a rule.
   *
   * @param project null for a rule, and for a role in the whole cluster
   */
  record Right(
      @JsonIgnore String subjectKind,
      @JsonIgnore String subject,
      @Nullable String role,
      @Nullable String cluster,
      @Nullable String project,
      @Nullable String rule) {
    public boolean belongsTo(String kind, String name) {
      return subjectKind.equals(kind) && subject.equals(name);
    }

    public String describe() {
      return rule != null
          ? "the approvals of rule " + rule
          : "the role %s in %s"
              .formatted(role, project == null ? "cluster " + cluster : cluster + "/" + project);
    }
  }

  /** Returns those that the caller may see, in the clusters that answer. */
  List<Right> all(Caller caller);

  /**
   * Revokes the roles that the hub has granted to a name, so that its next bearer doesn't get them.
   *
   * @throws ApiProblem without revoking any if one could remain
   */
  void revokeRoles(Caller by, String subjectKind, String subject);
}
