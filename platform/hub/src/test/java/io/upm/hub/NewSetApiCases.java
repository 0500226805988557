package io.upm.hub;

import static io.upm.hub.ApiProbe.CLUSTER;
import static io.upm.hub.ApiProbe.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Names;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedHub;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what a new set takes from its engine's descriptor, with an engine of a third party. */
abstract class NewSetApiCases extends OnRecordedHub {
  private static final String SETS = SHOP + "/unitsets";

  NewSetApiCases(RecordedHub hub) {
    super(hub);
  }

  @AfterEach
  void removeTheTraits() {
    setTraits("etcd-1.0.0", "null");
    setTraits("postgresql-0.2.0", "null");
  }

  @Test
  void aModeWithoutATopologyGetsNone() {
    owner.post(SETS, json("{'name':'alone','engine':'postgresql','mode':'standalone'}")).ok();

    assertHas(
        stored("shop/unitsets/alone").path("spec"),
        "{'topology':null,'env':[{'name':'ARCH_MODE','value':'standalone'}]}");
  }

  @Test
  void aRequiredSettingIsAskedForAndNamesADatabaseOfItsEngine() {
    describe(
        "etcd-1.0.0",
        """
        'requiredSettings':[{'mode':'cluster','variable':'CACHE','description':'The cache.',
          'relatedEngine':'redis','relatedModes':[],'sharesAccounts':false,'listedIn':''}]
        """);
    eventually(() ->
        assertThat(
                each(
                    owner.get(CLUSTER + "/engines/etcd").ok().path("requiredSettings"), "variable"))
            .containsExactly("CACHE"));
    String request = json("{'name':'locks','engine':'etcd','mode':'cluster','settings':{%s}}");

    assertThat(owner.post(SETS, request.formatted("")).invalidField()).isEqualTo("settings.CACHE");
    assertProblem(
        owner.post(SETS, request.formatted(json("'CACHE':'orders'"))),
        Reason.INVALID,
        "with the engine redis");
    owner.post(SETS, request.formatted(json("'CACHE':' Sessions '"))).ok();

    assertHas(
        stored("shop/unitsets/locks").path("spec"),
        "{'env':[{'name':'CACHE','value':'sessions'}]}");
    assertThat(owner.delete(SETS + "/sessions?dryRun=true").ok().path("warnings").toString())
        .contains("locks names sessions in CACHE");
  }

  @Test
  void aDeletionRemovesItsUnitsFromTheTopologyThatListsThem() {
    describe(
        "etcd-1.0.0",
        """
        'requiredSettings':[{'mode':'cluster','variable':'CACHE','description':'The cache.',
          'relatedEngine':'redis','relatedModes':[],'sharesAccounts':false,'listedIn':'sentinel'}]
        """);
    eventually(
        () -> assertThat(owner.get(CLUSTER + "/engines/etcd").text()).contains("The cache."));
    owner
        .post(
            SETS,
            json(
                "{'name':'watch','engine':'etcd','mode':'cluster','settings':{'CACHE':'sessions'}}"))
        .ok();
    String topology = "shop/redisreplications/sessions";
    patch(topology, "{'spec':{'sentinel':['watch-0','watch-1','watch-too-0']}}");

    assertThat(owner.delete(SETS + "/watch?dryRun=true").ok().path("warnings").toString())
        .contains("The units of watch are removed from spec.sentinel of RedisReplication sessions");
    owner.delete(SETS + "/watch?confirm=watch").ok();

    assertThat(stored(topology).at("/spec/sentinel")).isEqualTo(tree("['watch-too-0']"));
  }

  @Test
  void theFirstDatabaseAndItsOwnerNeedNamesThatTheEngineAccepts() {
    describe(
        "postgresql-0.2.0",
        "'databaseName':{'pattern':'[a-z]+','allowed':'letters'},'userName':{'pattern':'[a-z]{1,5}','allowed':'up to 5 letters'}");
    String request = json("{'name':'blog','engine':'postgresql',%s}");
    UnaryOperator<String> refusedField =
        fields -> owner.post(SETS + "?dryRun=true", request.formatted(json(fields))).invalidField();

    eventually(() -> assertThat(refusedField.apply("'database':'a b'")).isEqualTo("database"));
    assertThat(refusedField.apply("'database':'blog','owner':'writers'")).isEqualTo("owner");
    assertThat(refusedField.apply("'database':'articles'")).isEqualTo("owner");
    owner.post(SETS + "?dryRun=true", request.formatted(json("'database':'blog'"))).ok();
  }

  @Test
  void aSystemAccountCannotOwnTheFirstDatabase() {
    describe("postgresql-0.2.0", "'accounts':{'ADM_USER':'postgres'}");
    String request = json("{'name':'blog','engine':'postgresql','database':'blog','owner':'%s'}");

    eventually(() ->
        assertThat(owner.post(SETS + "?dryRun=true", request.formatted("postgres")).invalidField())
            .isEqualTo("owner"));
    owner.post(SETS + "?dryRun=true", request.formatted("writer")).ok();
  }

  @Test
  void aKeptVolumeIsUsedOnlyByItsOwnEngine() {
    server.apply(
        pathOf("shop/persistentvolumeclaims/kept-0-data"),
        """
        {apiVersion: v1, kind: PersistentVolumeClaim,
         metadata: {name: kept-0-data, labels: {%s: kept}, annotations: {%s: postgresql}},
         spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}
        """
            .formatted(Names.LABEL_SET, Names.ANNOTATION_VOLUME_ENGINE));
    String request = json("{'name':'kept','engine':'%s'}");

    assertProblem(
        owner.post(SETS, request.formatted("mysql")),
        Reason.CONFLICT,
        "a deleted database of postgresql");
    assertThat(owner.post(SETS + "?dryRun=true", request.formatted("postgresql")).text())
        .contains("It uses the existing data in the PVCs kept-0-data (2Gi)");
    owner.post(SETS, request.formatted("postgresql")).ok();
    assertThat(owner.post(SETS, request.formatted("mysql")).text())
        .contains("exists")
        .doesNotContain("PVC");
  }

  @Test
  void aKeptVolumeThatCannotGrowKeepsItsSize() {
    server.apply(
        "/apis/storage.k8s.io/v1/storageclasses/fixed",
        "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fixed}, provisioner: example.com/none}");
    server.apply(
        pathOf("shop/persistentvolumeclaims/small-0-data"),
        """
        {apiVersion: v1, kind: PersistentVolumeClaim,
         metadata: {name: small-0-data, labels: {%s: small}},
         spec: {storageClassName: fixed, accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}
        """
            .formatted(Names.LABEL_SET));
    String request = json("{'name':'small','engine':'postgresql','storageSize':'%s'}");

    assertThat(owner.post(SETS + "?dryRun=true", request.formatted("10Gi")).ok().toString())
        .contains("can't grow to 10Gi", "Choose the size 2Gi");
    assertThat(owner.post(SETS + "?dryRun=true", request.formatted("2Gi")).ok().toString())
        .doesNotContain("can't grow");
  }

  @Test
  void theUsersOfADeletedNamesakeGetNewDataOnlyByChoice() {
    leaveUserOf("again");
    String request = json("{'name':'again','engine':'postgresql'%s}");

    HubTestClient.Answer refusal = owner.post(SETS, request.formatted(""));

    assertThat(refusal.invalidField()).isEqualTo("reuseDeclarations");
    assertThat(refusal.text()).contains("DatabaseUser again-app");
    assertThat(exists("shop/unitsets/again")).isFalse();
    assertThat(owner.post(SETS, request.formatted(json(",'reuseDeclarations':true"))).ok())
        .asString()
        .contains("DatabaseUser again-app", "existing passwords", "--reuse-declarations");
    owner.post(SETS + "?dryRun=true", json("{'name':'other','engine':'postgresql'}")).ok();
  }

  @Test
  void deletesOnlyDeclarationsWhoseSetIsGone() {
    leaveUserOf("again");

    developer.delete(SETS + "/again/declarations").ok();

    assertThat(exists("shop/databaseusers/again-app")).isFalse();
    owner.post(SETS + "?dryRun=true", json("{'name':'again','engine':'postgresql'}")).ok();
    assertThat(developer.delete(SETS + "/again/declarations").status()).isEqualTo(404);
    assertUnchanged(
        () -> assertThat(developer.delete(SETS + "/orders/declarations").status()).isEqualTo(409));
  }

  @Test
  void aSetOnItsKeptVolumesKeepsItsUsers() {
    leaveUserOf("back");
    String pvc = pathOf("shop/persistentvolumeclaims/back-0-data");
    server.apply(
        pvc,
        """
        {apiVersion: v1, kind: PersistentVolumeClaim,
         metadata: {name: back-0-data, labels: {%s: back}, finalizers: [kubernetes.io/pvc-protection]},
         spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}
        """
            .formatted(Names.LABEL_SET));
    String request = json("{'name':'back','engine':'postgresql'}");

    assertThat(owner.post(SETS + "?dryRun=true", request).ok().toString())
        .contains("DatabaseUser back-app");

    // A PVC that is being deleted gives the new set no data.
    server.delete(pvc);
    assertThat(owner.post(SETS + "?dryRun=true", request).invalidField())
        .isEqualTo("reuseDeclarations");
    server.patch(pvc, json("{'metadata':{'finalizers':null}}"));
  }

  private void leaveUserOf(String set) {
    server.apply(
        pathOf("shop/databaseusers/%s-app".formatted(set)),
        "{apiVersion: upm.syntropycloud.io/v1alpha1, kind: DatabaseUser, metadata: {name: %1$s-app}, spec: {unitSet: %1$s}}"
            .formatted(set));
  }

  @Test
  void aSecretThatAnotherSetUsesIsNotDeleted() {
    String deletion = SETS + "/sessions?deleteVolumes=true&dryRun=true";
    assertThat(owner.delete(deletion).text()).contains("Deleted: The passwords");
    owner
        .post(
            SETS,
            json(
                "{'name':'watch','engine':'redis','spec':{'secret':{'name':'sessions-secret','mountPath':'/secret'}}}"))
        .ok();

    assertThat(owner.delete(deletion).text())
        .contains("Kept: The passwords, in Secret sessions-secret, which watch uses too")
        .doesNotContain("Deleted: The passwords");
  }

  private void describe(String engine, String traits) {
    String all =
        json("{'databaseTerm':'database','verifiableBackups':[],'series':{},%s}".formatted(traits));
    setTraits(engine, all);
  }

  private void setTraits(String engine, String value) {
    patch("engines/" + engine, "{'spec':{'traits':%s}}".formatted(value));
  }
}
