package io.upm.hub.api;

/** Asks Kubernetes RBAC for the permissions whose scope is the hub. */
public interface HubAccess {
  boolean allows(Caller caller, HubPermission permission);

  default void require(Caller caller, HubPermission permission) {
    if (!allows(caller, permission)) {
      throw new ApiProblem(
          ApiProblem.Reason.FORBIDDEN,
          "User %s may not %s %s. This needs the role admin in the hub's whole cluster."
              .formatted(caller.name(), permission.verb(), permission.resource()));
    }
  }
}
