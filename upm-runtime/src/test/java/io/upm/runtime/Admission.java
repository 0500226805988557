package io.upm.runtime;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.RuleWithOperationsBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.TestManifests;
import io.upm.runtime.admission.AdmissionValidator;
import io.upm.runtime.admission.ServingCertificate;
import io.upm.runtime.admission.WebhookServer;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.testing.TestCluster;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs the admission webhook in this process. A real API server calls it for labelled objects. */
final class Admission implements AutoCloseable {
  private static final String LABEL = "upm.test/admission";

  private final TestCluster cluster;
  private final WebhookServer server;

  Admission(TestCluster cluster) {
    this.cluster = cluster;
    var certificate = new ServingCertificate(cluster.ca(), Clock.systemUTC(), "localhost");
    var review =
        new AdmissionValidator(
            TestManifests.SERIALIZATION,
            new AcmeEngine(),
            (kind, spec) -> Optional.empty(),
            Set::of);
    server = new WebhookServer(0, certificate.context(), review);
    server.start();
    register();
    await()
        .atMost(ControllerScene.SOON)
        .until(() ->
            refusal("unitsets", true, TestManifests.tree(TestManifests.SET, "spec/version='9'"))
                .contains("a supported version of ACME"));
  }

  /**
   * Creates the object as a dry run, and returns the API server's error; empty if it is accepted.
   *
   * @param judged whether the webhook is called too
   */
  String refusal(String plural, boolean judged, ObjectNode object) {
    prepare(object, judged);
    return post(plural, "?dryRun=All&fieldValidation=Strict", object);
  }

  /** Like {@link #refusal}, but really stores the UnitSet, and bypasses the webhook. */
  String store(ObjectNode set) {
    prepare(set, false);
    return post("unitsets", "?fieldValidation=Strict", set);
  }

  private String post(String plural, String query, ObjectNode object) {
    boolean namespaced = object.path("metadata").has("namespace");
    String path =
        "/apis/upm.syntropycloud.io/v1alpha2/"
            + (namespaced ? "namespaces/" + cluster.namespace() + "/" : "")
            + plural
            + query;
    try {
      cluster.client().raw(path, "POST", Serialization.unmarshal(object.toString(), Map.class));
      return "";
    } catch (KubernetesClientException e) {
      if (e.getCode() != 422 && e.getCode() != 400) {
        throw e;
      }
      return String.valueOf(e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage());
    }
  }

  private void prepare(ObjectNode object, boolean judged) {
    ObjectNode metadata = object.withObjectProperty("metadata");
    metadata.remove("uid");
    metadata.remove("generation");
    if (metadata.has("namespace")) {
      metadata.put("namespace", cluster.namespace());
    }
    if (judged) {
      metadata.withObjectProperty("labels").put(LABEL, cluster.namespace());
    }
  }

  @Override
  public void close() {
    cluster
        .client()
        .admissionRegistration()
        .v1()
        .validatingWebhookConfigurations()
        .withName(name())
        .delete();
    server.close();
  }

  private String name() {
    return "upm-test-" + cluster.namespace();
  }

  /** Registers the webhook to fail closed, so that an unreachable webhook can't pass a test. */
  private void register() {
    String authority =
        Base64.getEncoder()
            .encodeToString(cluster.ca().caCertificatePem().getBytes(StandardCharsets.US_ASCII));
    cluster
        .client()
        .resource(
            new ValidatingWebhookConfigurationBuilder()
                .withNewMetadata()
                .withName(name())
                .endMetadata()
                .addNewWebhook()
                .withName("validate.upm.test")
                .withAdmissionReviewVersions("v1")
                .withSideEffects("None")
                .withFailurePolicy("Fail")
                .withTimeoutSeconds(5)
                .withNewObjectSelector()
                .addToMatchLabels(LABEL, cluster.namespace())
                .endObjectSelector()
                .withNewClientConfig()
                .withUrl("https://localhost:%d/validate".formatted(server.port()))
                .withCaBundle(authority)
                .endClientConfig()
                .addToRules(
                    new RuleWithOperationsBuilder()
                        .withApiGroups("upm.syntropycloud.io")
                        .withApiVersions("*")
                        .withOperations("CREATE", "UPDATE")
                        .withResources("*")
                        .withScope("*")
                        .build())
                .endWebhook()
                .build())
        .create();
  }
}
