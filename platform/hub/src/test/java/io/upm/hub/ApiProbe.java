package io.upm.hub;

import io.upm.hub.recorded.RecordedHub;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request that succeeds on the recorded cluster if the user has the right to it.
 *
 * @param path with its query, and with the confirmation if the change needs one
 * @param direct the requests to the API server that it stands for, as {@code VERB PATH}; see {@link
 *     HubAuthorizationIT}
 */
record ApiProbe(
    Right right, String method, String path, @Nullable String body, List<String> direct) {
  static final String CLUSTER = "/clusters/local";
  static final String SHOP = CLUSTER + "/projects/shop";
  static final String ORDERS = SHOP + "/unitsets/orders";
  static final String ANALYTICS = CLUSTER + "/projects/analytics";
  static final String WAREHOUSE = ANALYTICS + "/unitsets/warehouse";
  static final String RUNNING_CALL = "orders-2-logical-backup-x7k2p";

  /** What the roles are meant to allow. All but the first and the last two are in one project. */
  enum Right {
    NONE,
    VIEW,
    OPERATE,
    DEVELOP,
    OWN,
    GRANT,
    VIEW_CLUSTER,
    ADMINISTER_CLUSTER
  }

  boolean isChange() {
    return !method.equals("GET") && !path.endsWith("/plan") && !path.endsWith("/reveal");
  }

  /** Sends the request, and a change only as a dry run. */
  HubTestClient.Answer tryAs(HubTestClient user) {
    return user.send(
        method, isChange() ? path + (path.contains("?") ? "&" : "?") + "dryRun=true" : path, body);
  }

  HubTestClient.Answer sendAs(HubTestClient user) {
    return user.send(method, path, body);
  }

  @Override
  public String toString() {
    return "%s %s %s".formatted(method, path, body == null ? "" : body);
  }

  /** Returns at least one probe for each route that works with clusters, all in project shop. */
  static List<ApiProbe> all(RecordedHub hub) {
    var probes = new ArrayList<ApiProbe>();
    for (String path :
        List.of(
            "/clusters",
            "/projects",
            "/unitsets",
            "/problems",
            "/coverage",
            "/role-bindings",
            "/me/permissions")) {
      probes.add(read(Right.NONE, path));
    }
    probes.add(read(Right.NONE, CLUSTER + "/engines", "GET engines"));
    probes.add(read(Right.NONE, CLUSTER + "/engines/redis", "GET engines"));
    probes.add(read(Right.NONE, CLUSTER + "/storage-classes", "GET storageclasses"));
    probes.addAll(ofCluster());
    probes.addAll(ofSet("shop", "orders"));
    probes.addAll(ofShop());
    String binding =
        hub.as("admin").get("/role-bindings?project=shop").items().stream()
            .filter(item -> item.path("subject").asText().equals("vera"))
            .map(item -> item.path("id").asText())
            .findFirst()
            .orElseThrow();
    probes.add(delete(Right.GRANT, "/role-bindings/" + binding, "DELETE shop/rolebindings/any"));
    return probes;
  }

  private static List<ApiProbe> ofCluster() {
    String plugins = CLUSTER + "/plugins";
    Right admin = Right.ADMINISTER_CLUSTER;
    return List.of(
        read(Right.VIEW_CLUSTER, CLUSTER + "/nodes", "GET nodes"),
        read(Right.VIEW_CLUSTER, plugins, "GET plugins"),
        write(
            admin,
            "POST " + plugins,
            "{'id':'kv','version':'1.0.0','source':'oci://registry.example.com/kv'}",
            "POST plugins"),
        write(admin, "PATCH " + plugins + "/etcd", "{'version':'1.1.0'}", "PATCH plugins/etcd"),
        write(admin, "POST " + plugins + "/etcd/rollback", "{}", "PATCH plugins/etcd"),
        delete(admin, plugins + "/etcd?confirm=etcd", "DELETE plugins/etcd"),
        write(admin, "POST " + CLUSTER + "/projects", "{'name':'lab'}", "POST projects"),
        write(
            admin,
            "PATCH " + CLUSTER + "/projects/sandbox",
            "{'labels':{'env':'test'}}",
            "PATCH projects/sandbox"),
        delete(admin, CLUSTER + "/projects/sandbox", "DELETE projects/sandbox"),
        write(
            admin,
            "POST /role-bindings",
            "{'cluster':'local','role':'viewer','subjectKind':'user','subject':'guest'}",
            "POST clusterrolebindings"));
  }

  /** Returns the probes that work on any running set with backups and declared databases. */
  static List<ApiProbe> ofSet(String project, String name) {
    String inProject = CLUSTER + "/projects/" + project;
    String set = inProject + "/unitsets/" + name;
    String get = "GET %s/unitsets/%s".formatted(project, name);
    String patch = "PATCH %s/unitsets/%s".formatted(project, name);
    String create = "POST " + project + "/";
    var probes = new ArrayList<ApiProbe>();
    for (String part :
        List.of(
            "",
            "/rollout",
            "/standbys",
            "/operations",
            "/events",
            "/parameters",
            "/connection",
            "/databases",
            "/database-users",
            "/backups",
            "/backup-schedules",
            "/recoveries",
            "/upgrades",
            "/units/" + name + "-0/activity",
            "/units/" + name + "-0/metrics")) {
      probes.add(read(Right.VIEW, set + part, get));
    }
    probes.addAll(
        List.of(
            read(
                Right.VIEW,
                set + "/units/" + name + "-0/logs",
                get,
                "GET %s/pods/%s-0/log".formatted(project, name)),
            read(Right.VIEW, inProject + "/backups", "GET " + project + "/backups"),
            read(Right.VIEW, inProject + "/backup-stores", "GET " + project + "/backupstores"),
            write(Right.OPERATE, "POST " + set + "/backups", "{}", create + "backups"),
            write(
                Right.DEVELOP,
                "POST " + set + "/databases",
                "{'name':'blog'}",
                create + "databases"),
            write(
                Right.DEVELOP,
                "POST " + set + "/database-users",
                "{'name':'app'}",
                create + "databaseusers"),
            write(
                Right.OWN,
                "POST " + inProject + "/unitsets",
                "{'name':'cache','engine':'redis'}",
                create + "unitsets"),
            write(Right.OWN, "PATCH " + set, "{'spec':{'units':4}}", patch),
            write(Right.OWN, "POST " + set + "/plan", "{'spec':{'units':4}}", patch),
            write(
                Right.OWN,
                "PATCH " + set + "/parameters",
                "{'parameters':{'max_connections':'300'}}",
                patch),
            write(Right.OWN, "POST " + set + "/operations", "{'operation':'restart'}", patch),
            write(
                Right.OWN,
                "POST " + set + "/operations",
                "{'operation':'scale','parameters':{'units':5}}",
                patch),
            write(
                Right.OWN,
                "PUT " + set + "/backup-schedules",
                "{'store':'s3','keepFor':'30d'}",
                patch),
            delete(Right.OWN, set + "/backup-schedules", patch),
            delete(
                Right.OWN,
                set + "?deleteVolumes=true&confirm=" + name,
                patch.replace("PATCH", "DELETE"),
                "DELETE " + project + "/persistentvolumeclaims/any"),
            write(
                Right.OWN,
                "POST " + set + "/connection/reveal",
                "{'secret':'" + name + "-admin-connection'}",
                patch,
                "GET " + project + "/secrets/any"),
            write(
                Right.OWN,
                "POST " + inProject + "/restores",
                "{'name':'copy','from':'" + name + "'}",
                create + "unitsets"),
            write(
                Right.OWN,
                "POST " + inProject + "/backup-stores",
                "{'name':'offsite','bucket':'offsite','encryption':'none','accessKey':'key','secretKey':'recorded-secret'}",
                create + "backupstores",
                create + "secrets"),
            write(
                Right.GRANT,
                "POST /role-bindings",
                "{'cluster':'local','project':'"
                    + project
                    + "','role':'owner','subjectKind':'user','subject':'guest'}",
                create + "rolebindings")));
    return probes;
  }

  private static List<ApiProbe> ofShop() {
    String operate = "POST " + ORDERS + "/operations";
    String topology = "PATCH shop/postgresreplications/orders";
    String reader = ORDERS + "/database-users/orders-reader";
    String clone = SHOP + "/clones/orders-masked";
    return List.of(
        read(Right.VIEW, ORDERS + "/upgrade-check", "GET shop/unitsets/orders"),
        write(
            Right.OWN,
            "POST " + ORDERS + "/upgrade-check",
            "{'version':'17.11'}",
            "PATCH shop/unitsets/orders"),
        read(Right.VIEW, ORDERS + "/accidents", "GET shop/grpccalls"),
        write(Right.OPERATE, "POST " + ORDERS + "/accidents/search", "{}", "POST shop/grpccalls"),
        write(
            Right.OWN,
            "POST " + ORDERS + "/recoveries",
            "{'database':'shop','until':'%s'}".formatted(Instant.now()),
            "POST shop/recoveries"),
        write(
            Right.OPERATE,
            "POST " + ORDERS + "/restore-points",
            "{'name':'v43'}",
            "POST shop/grpccalls"),
        write(
            Right.OWN,
            "PATCH " + ORDERS + "/recoveries/orders-inspected",
            "{'load':true}",
            "PATCH shop/recoveries/any"),
        delete(Right.OWN, ORDERS + "/recoveries/orders-done", "DELETE shop/recoveries/any"),
        read(Right.VIEW, SHOP + "/clones", "GET shop/clones"),
        read(Right.VIEW, clone, "GET shop/clones/any"),
        write(
            Right.OWN,
            "POST " + SHOP + "/clones",
            "{'name':'dev','from':'orders'}",
            "POST shop/clones"),
        write(Right.OWN, "POST " + clone + "/refresh", "{}", "PATCH shop/clones/any"),
        write(Right.OWN, "PATCH " + clone, "{'expiresIn':'7d'}", "PATCH shop/clones/any"),
        delete(Right.OWN, clone + "?confirm=orders-masked", "DELETE shop/clones/any"),
        write(
            Right.DEVELOP,
            "POST " + reader + "/password",
            "{}",
            "PATCH shop/databaseusers/orders-reader"),
        delete(
            Right.DEVELOP,
            SHOP + "/unitsets/retired/declarations",
            "DELETE shop/databaseusers/retired-app"),
        write(
            Right.OWN,
            "PUT " + SHOP + "/backup-stores/s3/keys",
            "{'accessKey':'key','secretKey':'recorded-secret'}",
            "PATCH shop/secrets/any"),
        write(
            Right.OWN,
            "PATCH " + SHOP + "/backup-stores/unused",
            "{'prefix':'old'}",
            "PATCH shop/backupstores/unused"),
        write(Right.OPERATE, operate, "{'operation':'switchover'}", topology),
        write(
            Right.OPERATE,
            operate,
            "{'operation':'fence','parameters':{'unit':'orders-2'}}",
            topology),
        write(
            Right.OPERATE,
            operate + "?confirm=orders-2",
            "{'operation':'rebuild','parameters':{'unit':'orders-2'}}",
            "POST shop/grpccalls"),
        write(
            Right.OPERATE,
            operate,
            "{'operation':'action:rebuild-indexes'}",
            "POST shop/grpccalls"),
        delete(Right.OPERATE, ORDERS + "/operations/" + RUNNING_CALL, "PATCH shop/grpccalls/any"),
        delete(
            Right.OPERATE,
            ORDERS + "/backups/orders-before-migration?confirm=orders-before-migration",
            "PATCH shop/backups/any"),
        write(
            Right.DEVELOP,
            "POST " + ORDERS + "/connection/reveal",
            "{'secret':'orders-reader-connection'}",
            "GET shop/secrets/any"),
        write(Right.DEVELOP, "PATCH " + reader, "{'grants':[]}", "PATCH shop/databaseusers/any"),
        delete(Right.DEVELOP, reader, "DELETE shop/databaseusers/any"),
        delete(
            Right.DEVELOP,
            ORDERS + "/databases/orders-shop?drop=true&confirm=shop",
            "DELETE shop/databases/any"),
        write(
            Right.OWN,
            operate,
            "{'operation':'stop','parameters':{'unit':'orders-2'}}",
            "PATCH shop/units/orders-2"),
        delete(Right.OWN, SHOP + "/backup-stores/unused", "DELETE shop/backupstores/unused"));
  }

  private static ApiProbe read(Right right, String path, String... direct) {
    return new ApiProbe(right, "GET", path, null, List.of(direct));
  }

  private static ApiProbe delete(Right right, String path, String... direct) {
    return new ApiProbe(right, "DELETE", path, null, List.of(direct));
  }

  private static ApiProbe write(Right right, String request, String body, String... direct) {
    String[] parts = request.split(" ", 2);
    return new ApiProbe(right, parts[0], parts[1], OnRecordedHub.json(body), List.of(direct));
  }
}
