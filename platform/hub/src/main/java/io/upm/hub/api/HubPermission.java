package io.upm.hub.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.upm.api.Names;

/** What a user may do. Each stands for one request that Kubernetes RBAC allows or denies. */
public enum HubPermission {
  @JsonProperty("view")
  VIEW(Scope.PROJECT, "list", Names.GROUP, "unitsets"),
  @JsonProperty("operate")
  OPERATE(Scope.PROJECT, "create", Names.GROUP, "grpccalls"),
  @JsonProperty("develop")
  DEVELOP(Scope.PROJECT, "create", Names.GROUP, "databases"),
  @JsonProperty("own")
  OWN(Scope.PROJECT, "patch", Names.GROUP, "unitsets"),
  @JsonProperty("grantRoles")
  GRANT_ROLES(Scope.PROJECT, "create", "rbac.authorization.k8s.io", "rolebindings"),
  @JsonProperty("readNodes")
  READ_NODES(Scope.CLUSTER, "list", "", "nodes"),
  @JsonProperty("readPlugins")
  READ_PLUGINS(Scope.CLUSTER, "list", Names.GROUP, "plugins"),
  @JsonProperty("managePlugins")
  MANAGE_PLUGINS(Scope.CLUSTER, "patch", Names.GROUP, "plugins"),
  @JsonProperty("manageProjects")
  MANAGE_PROJECTS(Scope.CLUSTER, "create", Names.GROUP, "projects"),
  @JsonProperty("manageUsers")
  MANAGE_USERS(Scope.HUB, "update", "hub." + Names.GROUP, "users"),
  @JsonProperty("readAudit")
  READ_AUDIT(Scope.HUB, "list", "hub." + Names.GROUP, "audit"),
  @JsonProperty("manageClusters")
  MANAGE_CLUSTERS(Scope.HUB, "update", "hub." + Names.GROUP, "clusters"),
  /** Covers workflows, approval rules and webhooks. */
  @JsonProperty("manageApprovals")
  MANAGE_APPROVALS(Scope.HUB, "update", "hub." + Names.GROUP, "approvals");

  /**
   * Where a permission is checked. The hub's own are checked in its own cluster, on resources that
   * exist only in RBAC rules.
   */
  public enum Scope {
    PROJECT,
    CLUSTER,
    HUB
  }

  private final Scope scope;
  private final String verb;
  private final String group;
  private final String resource;

  HubPermission(Scope scope, String verb, String group, String resource) {
    this.scope = scope;
    this.verb = verb;
    this.group = group;
    this.resource = resource;
  }

  public Scope scope() {
    return scope;
  }

  public String verb() {
    return verb;
  }

  public String group() {
    return group;
  }

  public String resource() {
    return resource;
  }
}
