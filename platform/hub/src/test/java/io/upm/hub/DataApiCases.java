package io.upm.hub;

import static io.upm.hub.ApiProbe.ANALYTICS;
import static io.upm.hub.ApiProbe.ORDERS;
import static io.upm.hub.ApiProbe.SHOP;
import static io.upm.hub.ApiProbe.WAREHOUSE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.HubTestClient.Answer;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedHub;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Backups, restores and stores, and the databases and users inside a UnitSet. */
abstract class DataApiCases extends OnRecordedHub {
  DataApiCases(RecordedHub hub) {
    super(hub);
  }

  @Test
  void listsBackupsWithoutLogBackups() {
    Answer orders = viewer.get(ORDERS + "/backups");
    assertHas(
        orders.ok(),
        "{'total':2,'pointInTime':true,'endUnknown':true,'lastObserved':null,'lastVerified':null}");
    assertHas(
        named(orders, "orders-backup-202612290215"),
        "{'content':'full','phase':'Succeeded','scheduled':true,'restorable':true,'storedBytes':3801923}");
    assertThat(orders.ok().path("restorableFrom"))
        .isEqualTo(
            stored("shop/backups/orders-backup-202612290215").at("/status/values/recoverableFrom"));

    Answer warehouse = admin.get(WAREHOUSE + "/backups");
    assertThat(warehouse.items())
        .singleElement()
        .satisfies(backup -> assertHas(backup, "{'action':'logical-backup','percent':null}"));
    assertThat(each(warehouse.ok().path("actions"), "name"))
        .containsExactlyInAnyOrder("logical-backup", "physical-backup");
    assertThat(admin.get(ANALYTICS + "/backups").items()).isEqualTo(warehouse.items());
  }

  @Test
  void takesABackupThatExpiresUnlessItIsKept() {
    JsonNode expiring =
        created("backups", operator.post(ORDERS + "/backups", Map.of("verify", "yes")));
    assertHas(
        expiring,
        "{'metadata':{'labels':{'upm.io/backup-schedule':'orders-backup'}},'spec':{'unitSet':'orders','store':'s3','action':'physical-backup','verify':{}}}");
    assertHas(
        named(viewer.get(ORDERS + "/backups"), expiring.at("/metadata/name").asText()),
        "{'phase':'Pending','restorable':false}");

    JsonNode kept =
        created(
            "backups", operator.post(SHOP + "/unitsets/sessions/backups", Map.of("keep", true)));
    assertHas(kept, "{'metadata':{'labels':null},'spec':{'store':'s3','action':'backup'}}");
  }

  @Test
  void refusesABackupThatCannotRun() {
    assertProblem(
        operator.post(SHOP + "/unitsets/archive/backups", "{}"), Reason.CONFLICT, "hibernated");
    assertProblem(
        admin.post(ANALYTICS + "/unitsets/events/backups", "{}"),
        Reason.CONFLICT,
        "has no backups");
  }

  @Test
  void discardsABackup() {
    operator
        .delete(ORDERS + "/backups/orders-before-migration?confirm=orders-before-migration")
        .ok();

    assertHas(stored("shop/backups/orders-before-migration"), "{'spec':{'discard':true}}");
    assertHas(
        named(viewer.get(ORDERS + "/backups"), "orders-before-migration"), "{'restorable':false}");
  }

  @Test
  void replacesAndRemovesTheBackupPolicy() {
    String schedules = WAREHOUSE + "/backup-schedules";
    Answer before = admin.get(schedules);
    assertThat(before.each("name")).containsExactly("warehouse-backup", "warehouse-logs");
    assertHas(before.ok(), "{'policy':{'store':'s3','logSchedule':'* * * * *'}}");

    admin.put(schedules, json("{'store':' S3 ','keepFor':'30d','verify':'on'}")).ok();
    assertThat(stored("analytics/unitsets/warehouse").at("/spec/backup"))
        .isEqualTo(tree("{'store':'s3','keepFor':'30d','verify':true}"));

    admin.delete(schedules).ok();
    assertHas(stored("analytics/unitsets/warehouse"), "{'spec':{'backup':null}}");
  }

  @Test
  void endsTheRecoveryWindowWhereThePrimaryReportsIt() {
    String status = "shop/units/orders-0/status";
    JsonNode conditions = stored("shop/units/orders-0").at("/status/conditions");
    String end = "2099-01-01T00:00:00Z";
    patch(
        status,
        "{'status':{'conditions':[{'type':'RestorableUntil','status':'True','reason':'Observed','message':'%1$s','lastTransitionTime':'%1$s'}]}}"
            .formatted(end));
    try {
      assertHas(
          viewer.get(ORDERS + "/backups").ok(),
          "{'restorableUntil':'%s','archivingFails':true,'endUnknown':false}".formatted(end));
      patch(
          status,
          "{'status':{'conditions':[{'type':'LastRestorableUntil','status':'True','reason':'Observed','message':'now','lastTransitionTime':'%s'}]}}"
              .formatted(end));
      assertHas(
          viewer.get(ORDERS + "/backups").ok(),
          "{'restorableUntil':'%1$s','lastObserved':'%1$s','endUnknown':true}".formatted(end));
    } finally {
      server
          .patch(pathOf(status), "{\"status\":{\"conditions\":%s}}".formatted(conditions))
          .orThrow();
    }
  }

  @Test
  void plansACopyWithItsOwnMemoryAndTheDeclaredUsers() {
    Answer plan =
        owner.post(
            SHOP + "/restores?dryRun=true",
            json(
                "{'name':'twin','from':'orders','backup':'orders-before-migration','memory':'3Gi','copyDeclared':true}"));

    assertThat(plan.ok().toString()).contains("3Gi", "DatabaseUser", "twin-reader");
  }

  @Test
  void restoresAChosenBackup() {
    Answer change =
        owner.post(
            SHOP + "/restores",
            json(
                "{'name':'Copy','from':'Orders','backup':'orders-before-migration','units':2,'storageSize':'30 GB','continueBackups':true}"));

    assertHas(
        created("unitsets", change).path("spec"),
        """
        {'type':'postgresql','version':'17.10','units':2,'storageSize':'30Gi','parameters':{'max_connections':'200'},
         'backup':{'store':'s3'},'restoreFrom':{'backup':'orders-before-migration'}}\
        """);
  }

  @Test
  void restoresToAPointInTimeAfterArchivingTheNewestLogs() {
    Instant between =
        Instant.parse(viewer.get(ORDERS + "/backups").ok().path("restorableFrom").asText())
            .truncatedTo(ChronoUnit.SECONDS)
            .plusSeconds(30);
    var restore =
        CompletableFuture.supplyAsync(
            () ->
                owner.post(
                    SHOP + "/restores",
                    Map.of(
                        "name",
                        "then",
                        "from",
                        "orders",
                        "until",
                        between.atOffset(ZoneOffset.ofHours(8)).toString())),
            Thread::startVirtualThread);

    eventually(() -> assertThat(flushes("shop", "orders-1")).hasSize(1));
    assertThat(exists("shop/unitsets/then")).isFalse();
    patch(
        "shop/grpccalls/" + flushes("shop", "orders-1").getFirst() + "/status",
        "{'status':{'phase':'Succeeded','result':'Success'}}");

    assertHas(
        created("unitsets", restore.join()).at("/spec/restoreFrom"),
        "{'backup':'orders-backup-202612290215','parameters':{'until':'%s'}}".formatted(between));
  }

  @Test
  void restoresToAPointInTimeFromAContinuousArchiveOfBinaryLogs() {
    String full = "warehouse-backup-202612290214";
    String status = "analytics/backups/" + full + "/status";
    // No log backup reaches this time.
    String until = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    patch(status, "{'status':{'values':{'logArchive':'true'}}}");
    try {
      var restore =
          CompletableFuture.supplyAsync(
              () ->
                  admin.post(
                      ANALYTICS + "/restores",
                      Map.of("name", "then", "from", "warehouse", "until", until)),
              Thread::startVirtualThread);

      eventually(() -> assertThat(flushes("analytics", "warehouse-0")).hasSize(1));
      assertThat(exists("analytics/unitsets/then")).isFalse();
      patch(
          "analytics/grpccalls/" + flushes("analytics", "warehouse-0").getFirst() + "/status",
          "{'status':{'phase':'Succeeded','result':'Success','values':{'recoverableUntil':'%s'}}}"
              .formatted(Instant.now()));

      restore.join().ok();
      assertHas(
          stored("analytics/unitsets/then").path("spec"),
          "{'type':'mysql','restoreFrom':{'backup':'%s','parameters':{'until':'%s'}}}"
              .formatted(full, until));
    } finally {
      patch(status, "{'status':{'values':{'logArchive':null}}}");
    }
  }

  @Test
  void deletesTheVolumesOnlyAfterTheNewestLogsAreArchived() {
    String deletion = ORDERS + "?deleteVolumes=true&confirm=orders";
    assertThat(owner.delete(deletion + "&dryRun=true").ok().toString())
        .contains("first archives its newest logs");
    assertThat(flushes("shop", "orders-1")).isEmpty();

    var refused = CompletableFuture.supplyAsync(() -> owner.delete(deletion));
    String failed =
        endFlushOfOrders(
            "{'status':{'phase':'Failed','result':'Failed','message':'the bucket is full'}}");
    assertProblem(
        refused.join(),
        Reason.CONFLICT,
        "Nothing was deleted, because orders couldn't archive its newest logs: the bucket is full");
    server.delete(pathOf(failed)).orThrow();

    var accepted = CompletableFuture.supplyAsync(() -> owner.delete(deletion));
    endFlushOfOrders("{'status':{'phase':'Succeeded','result':'Success'}}");
    accepted.join().ok();
    assertThat(exists("shop/unitsets/orders")).isFalse();
  }

  /** Returns the call's path. */
  private String endFlushOfOrders(String status) {
    eventually(() -> assertThat(flushes("shop", "orders-1")).hasSize(1));
    assertThat(exists("shop/unitsets/orders")).isTrue();
    String call = "shop/grpccalls/" + flushes("shop", "orders-1").getFirst();
    patch(call + "/status", status);
    return call;
  }

  private List<String> flushes(String project, String unit) {
    return stored(project + "/grpccalls")
        .path("items")
        .valueStream()
        .map(call -> call.at("/metadata/name").asText())
        .filter(name -> name.startsWith(unit + "-flush-"))
        .toList();
  }

  @Test
  void databasesWhoseNamesDifferOnlyInPunctuationGetObjectsOfTheirOwn() {
    String databases = ORDERS + "/databases";
    developer.post(databases, Map.of("name", "Sales_EU")).ok();
    developer.post(databases, Map.of("name", "sales-eu")).ok();

    assertThat(each(viewer.get(databases).ok().path("items"), "inEngine"))
        .contains("Sales_EU", "sales-eu");
    developer.post(databases, Map.of("name", "Sales_EU")).problem(Reason.CONFLICT);
    developer.post(databases, Map.of("name", "sales-eu")).problem(Reason.CONFLICT);
  }

  @Test
  void refusesToBackUpAStoppedSet() {
    patch("shop/unitsets/orders/status", "{'status':{'state':'Stopped'}}");

    Answer refusal = owner.post(ORDERS + "/backups", Map.of());

    assertProblem(refusal, Reason.CONFLICT, "is stopped");
    assertHas(refusal.json(), "{'remedy':{'operation':'start'}}");
  }

  @Test
  void aRefusedRestoreNamesFieldsAndNotOptions() {
    Answer answer =
        owner.post(
            SHOP + "/restores",
            Map.of("name", "later", "from", "orders", "until", "2999-01-01T00:00:00Z"));

    assertProblem(answer, Reason.INVALID, "Omit the time");
  }

  @Test
  void aRestoreToATakenNameAdvisesNoCommand() {
    assertThat(owner.post(SHOP + "/restores", Map.of("name", "sessions", "from", "orders")).text())
        .contains("another name")
        .doesNotContain("upm restore");
  }

  @Test
  void omitsTheEndedActionsOfADeletedNamesake() {
    String status = "shop/units/orders-0/status";
    JsonNode claims = stored("shop/units/orders-0").at("/status/persistentVolumeClaim");
    String volume =
        "{'status':{'persistentVolumeClaim':[{'name':'orders-0-data','creationTime':'%s-01-01T00:00:00Z'}]}}";
    try {
      patch(status, volume.formatted(2020));
      assertThat(viewer.get(ORDERS + "/operations").ok().findValuesAsText("phase"))
          .contains("Failed", "Running");

      patch(status, volume.formatted(2099));
      assertThat(viewer.get(ORDERS + "/operations").ok().findValuesAsText("phase"))
          .containsOnly("Running");
    } finally {
      patch(status, "{'status':{'persistentVolumeClaim':%s}}".formatted(claims));
    }
  }

  @Test
  void keepsTheBackupsOfADeletedNamesakeApart() {
    String status = "shop/units/orders-0/status";
    JsonNode claims = stored("shop/units/orders-0").at("/status/persistentVolumeClaim");
    patch(
        status,
        "{'status':{'persistentVolumeClaim':[{'name':'orders-0-data','creationTime':'2099-01-01T00:00:00Z'}]}}");
    try {
      Answer list = viewer.get(ORDERS + "/backups");
      assertHas(named(list, "orders-before-migration"), "{'earlierDatabase':true}");
      assertHas(list.ok(), "{'pointInTime':false,'lastVerified':null}");

      assertHas(
          named(viewer.get(SHOP + "/backups"), "orders-before-migration"),
          "{'earlierDatabase':true}");
      eventually(
          () -> assertThat(named(viewer.get("/unitsets"), "orders").has("lastBackup")).isFalse());
      assertThat(each(viewer.get(ORDERS + "/events").ok().path("items"), "kind"))
          .doesNotContain("backup", "failover");

      String restores = SHOP + "/restores?dryRun=true";
      assertThat(owner.post(restores, Map.of("name", "copy", "from", "orders")).toString())
          .contains("2 databases have had the name shop/orders", "has no backup yet")
          .doesNotContain("--backup", "--until");
      assertThat(
              owner
                  .post(
                      restores,
                      Map.of("name", "copy", "from", "orders", "backup", "orders-before-migration"))
                  .ok()
                  .toString())
          .contains("belongs to an earlier database");
      assertThat(
              owner
                  .post(
                      restores,
                      Map.of(
                          "name",
                          "copy",
                          "from",
                          "orders",
                          "backup",
                          "orders-backup-202612290215",
                          "until",
                          "latest"))
                  .ok()
                  .toString())
          .contains("and all archived logs");
    } finally {
      server
          .patch(pathOf(status), "{\"status\":{\"persistentVolumeClaim\":%s}}".formatted(claims))
          .orThrow();
    }
  }

  @Test
  void theChangesOfARecreatedSetBeginWithItsCreation() {
    var request = Map.of("name", "twice", "engine", "redis");
    owner.post(SHOP + "/unitsets", request).ok();
    owner.delete(SHOP + "/unitsets/twice?confirm=twice").ok();
    eventually(() -> assertThat(exists("shop/unitsets/twice")).isFalse());
    owner.post(SHOP + "/unitsets", request).ok();

    assertThat(each(viewer.get(SHOP + "/unitsets/twice/events").ok().path("items"), "title"))
        .containsExactly("unitset.create");
  }

  @Test
  void restoresADeletedSet() {
    admin.delete(WAREHOUSE + "?confirm=warehouse").ok();
    JsonNode backups = admin.get(WAREHOUSE + "/backups").ok();
    assertThat(backups.path("restorableUntil"))
        .isEqualTo(
            stored("analytics/backups/warehouse-logs-202612290218")
                .at("/status/values/recoverableUntil"));

    admin.post(ANALYTICS + "/restores", Map.of("name", "rescued", "from", "warehouse")).ok();

    assertHas(
        stored("analytics/unitsets/rescued").path("spec"),
        "{'type':'mysql','version':'8.0.33','restoreFrom':{'backup':'warehouse-backup-202612290214'}}");
  }

  @Test
  void createsAndDeletesAStore() {
    String stores = SHOP + "/backup-stores";
    String request =
        json("{'name':'offsite','bucket':'s3://vault/shop','accessKey':' key ','secretKey':'secret','encryptionKey':'%s','encryptionKeySaved':true,'requireAuthentication':false}")
            .formatted("A".repeat(43) + "=");

    owner.post(stores, request).ok();
    assertHas(
        named(viewer.get(stores), "offsite"),
        "{'bucket':'vault','prefix':'shop','encrypted':true}");
    assertThat(
            Base64.getDecoder()
                .decode(stored("shop/secrets/offsite-store").at("/data/accessKey").asText()))
        .asString()
        .isEqualTo("key");
    assertHas(
        stored("shop/secrets/offsite-store").at("/metadata/annotations"),
        "{'upm.io/saved-keys':'66687aadf862bd77'}");
    assertHas(
        stored("shop/backupstores/offsite").path("spec"),
        "{'encryption':'AES256','requireAuthentication':false}");

    owner.delete(stores + "/offsite").ok();
    assertThat(exists("shop/backupstores/offsite")).isFalse();
    // The previous Secret may have the only key of the backups.
    owner.post(stores, request).ok();
    assertHas(
        stored("shop/backupstores/offsite").path("spec"),
        "{'secretRef':{'name':'offsite-store-2'}}");
    assertProblem(owner.delete(stores + "/s3"), Reason.CONFLICT, "The backups of orders go to s3");
  }

  @Test
  void createsAStoreAsOfATime() {
    String stores = SHOP + "/backup-stores";

    owner
        .post(
            stores,
            json(
                "{'name':'before','bucket':'vault','encryption':'none','asOf':' 2026-11-22 15:00:00+01:00'}"))
        .ok();

    assertHas(named(viewer.get(stores), "before"), "{'asOf':'2026-11-22T14:00:00Z'}");
    owner.delete(stores + "/before").ok();
  }

  @Test
  void createsAndDropsADatabase() {
    String databases = ORDERS + "/databases";
    assertHas(
        named(viewer.get(databases), "orders-shop"),
        "{'inEngine':'shop','owner':'shop','ready':true}");

    JsonNode blog =
        created(
            "databases",
            developer.post(
                databases,
                json("{'name':' My_Blog ','owner':'blog','options':{'connectionLimit':5}}")));
    assertHas(
        blog.path("spec"),
        "{'unitSet':'orders','name':'My_Blog','owner':'blog','options':{'connectionLimit':'5'}}");
    String name = blog.at("/metadata/name").asText();
    assertHas(named(viewer.get(databases), name), "{'ready':false}");

    developer.delete(databases + "/" + name + "?drop&confirm=My_Blog").ok();
    // The finalizer keeps it until the runtime has dropped the database.
    assertHas(stored("shop/databases/" + name), "{'spec':{'deletionPolicy':'Delete'}}");
    assertThat(exists("shop/databases/" + name)).isFalse();
  }

  @Test
  void preservesTheFieldsOfANewerVersionAndRefusesATypo() {
    String users = ORDERS + "/database-users";
    String reference = "shop/databaseusers/orders-app";
    String newer = "{'spec':{'grants':[{'database':'shop','privileges':['%s'],'future':'a'}]}}";
    developer.post(users, Map.of("name", "app")).ok();
    changeFutureFieldOfGrants("add");
    try {
      eventually(() -> {
        patch(reference, newer.formatted("SELECT"));
        assertHas(stored(reference), newer.formatted("SELECT"));
      });

      viewer.get(ORDERS).ok();
      developer
          .patch(
              users + "/orders-app",
              json("{'grants':[{'database':'shop','privileges':['INSERT']}]}"))
          .ok();

      assertHas(stored(reference), newer.formatted("INSERT"));
      assertProblem(owner.patch(ORDERS, json("{'spec':{'unitz':2}}")), Reason.INVALID, "unknown");
    } finally {
      changeFutureFieldOfGrants("remove");
    }
  }

  private void changeFutureFieldOfGrants(String operation) {
    String field =
        "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/grants/items/properties/future";
    server
        .send(
            "PATCH",
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/databaseusers.upm.syntropycloud.io",
            json("[{'op':'%s','path':'%s','value':{'type':'string'}}]".formatted(operation, field)),
            List.of("Content-Type", "application/json-patch+json"))
        .orThrow();
  }

  @Test
  void createsChangesAndReleasesAUser() {
    String users = ORDERS + "/database-users";
    JsonNode app =
        created(
            "databaseusers",
            developer.post(
                users,
                json(
                    "{'name':'app','grants':[{'database':'shop','privileges':['SELECT']}],'options':{'roles':'a'}}")));
    assertHas(
        app.path("spec"),
        "{'name':'app','grants':[{'database':'shop','privileges':['SELECT']}],'options':{'roles':'a'}}");

    developer
        .patch(
            users + "/orders-app",
            json("{'grants':[{'database':'shop','privileges':['INSERT']}],'options':{}}"))
        .ok();
    assertHas(
        stored("shop/databaseusers/orders-app").path("spec"),
        "{'grants':[{'database':'shop','privileges':['INSERT']}],'options':{'roles':null}}");

    assertHas(developer.delete(users + "/orders-app").ok(), "{'mayLoseData':false}");
    assertThat(server.get(pathOf("shop/databaseusers/orders-app")).status()).isEqualTo(404);
  }

  @Test
  void warnsOfAGrantOnADatabaseThatIsNotDeclared() {
    String users = ORDERS + "/database-users";
    String grants = "'grants':[{'database':'%s','privileges':['SELECT']}]";
    Function<String, String> ofNewUser =
        name ->
            developer
                .post(
                    users + "?dryRun=true", json("{'name':'typo'," + grants.formatted(name) + "}"))
                .ok()
                .path("warnings")
                .toString();

    assertThat(ofNewUser.apply("shpo")).contains("shpo is not declared in orders");
    assertThat(ofNewUser.apply("shop")).doesNotContain("not declared");
    assertThat(
            developer
                .patch(
                    users + "/orders-reader?dryRun=true",
                    json("{" + grants.formatted("shpo") + "}"))
                .text())
        .contains("shpo is not declared in orders");
  }

  @Test
  void refusesAnOwnerThatTheDatabaseWouldNotGet() {
    String databases = ORDERS + "/databases?dryRun=true";
    String taken =
        named(viewer.get(ORDERS + "/database-users"), "orders-shop-owner")
            .path("inEngine")
            .asText();

    assertThat(developer.post(databases, Map.of("name", "second", "owner", taken)).invalidField())
        .isEqualTo("owner");
    developer.post(databases, Map.of("name", "second", "owner", "reader")).ok();
  }

  @Test
  void aNewUserDoesNotReplaceAnOwner() {
    String owner =
        named(viewer.get(ORDERS + "/database-users"), "orders-shop-owner")
            .path("inEngine")
            .asText();

    assertThat(developer.post(ORDERS + "/database-users", Map.of("name", owner)).invalidField())
        .isEqualTo("name");
  }

  @Test
  void aReviewSaysThatAMissingRoleWillBeCreated() {
    String users = ORDERS + "/database-users";
    String request =
        json("{'name':'jon','options':{'roles':'shop, reportng','connectionLimit':'5'}}");
    String change = json("{'grants':[],'options':{'roles':'reportng,staf'}}");

    assertThat(developer.post(users, request).ok().path("warnings"))
        .singleElement()
        .asString()
        .contains("The option roles names reportng", "will be created");
    assertThat(developer.patch(users + "/orders-jon?dryRun=true", change).ok().path("warnings"))
        .singleElement()
        .asString()
        .contains("The option roles names staf");
  }

  @Test
  void aNewNameSaysWhoAlreadyRefersToIt() {
    String users = ORDERS + "/database-users";
    developer
        .post(users, Map.of("name", "jon", "options", Map.of("roles", "staff, reportng")))
        .ok();

    assertThat(
            developer
                .post(users + "?dryRun=true", Map.of("name", "reportng"))
                .ok()
                .path("warnings")
                .toString())
        .contains("The option roles of the user jon names reportng");
    assertThat(developer.post(users + "?dryRun=true", Map.of("name", "report")).text())
        .doesNotContain("jon");
  }

  @Test
  void aDeclaredOwnerKeepsItsGrantsAndOutlivesItsDatabase() {
    String databases = ORDERS + "/databases";
    Map<String, String> ledger = Map.of("name", "ledger", "owner", "clerk");
    assertThat(developer.post(databases + "?dryRun=true", ledger).text())
        .contains("If the engine already has an account clerk, UPM takes it over");
    developer.post(ORDERS + "/database-users", Map.of("name", "clerk")).ok();
    assertThat(developer.post(databases + "?dryRun=true", ledger).text())
        .contains("The user clerk exists, and keeps its password and its grants");
    developer.post(databases, ledger).ok();

    assertProblem(
        developer.delete(ORDERS + "/database-users/orders-clerk?drop=true&dryRun=true"),
        Reason.CONFLICT,
        "clerk owns ledger");
  }

  @Test
  void leavesTheOwnerOfADatabaseToThatDatabase() {
    assertHas(
        named(viewer.get(ORDERS + "/database-users"), "orders-shop-owner"),
        "{'ownerOf':'orders-shop'}");

    assertProblem(
        developer.delete(ORDERS + "/database-users/orders-shop-owner"),
        Reason.CONFLICT,
        "belongs to Database orders-shop");
  }

  @Test
  void revealsOnlyTheConnectionSecretsOfTheSet() {
    patch(
        "shop/postgresreplications/orders/status",
        "{'status':{'topology':{'orders-0':{'client.groupName':'main'}}}}");
    eventually(() ->
        assertHas(developer.get(ORDERS + "/connection").ok(), "{'settings':{'groupName':'main'}}"));
    JsonNode connection = developer.get(ORDERS + "/connection").ok();
    assertHas(connection, "{'tls':true,'command':'upm connect orders -n shop'}");
    assertHas(one(connection.path("logins"), "administrator", "true"), "{'revealable':false}");
    assertHas(one(connection.path("logins"), "user", "reader"), "{'revealable':true}");

    String reveal = ORDERS + "/connection/reveal";
    assertHas(
        developer.post(reveal, Map.of("secret", "orders-reader-connection")).ok(),
        "{'entries':{'username':'reader','password':'recorded-secret'}}");
    assertHas(
        admin.get("/audit").items().getFirst(),
        "{'user':'dev','action':'connection.reveal','outcome':'succeeded'}");
    for (String other : List.of("s3-keys", "orders-secret", "sessions-admin-connection")) {
      admin.post(reveal, Map.of("secret", other)).problem(Reason.NOT_FOUND);
    }
  }
}
