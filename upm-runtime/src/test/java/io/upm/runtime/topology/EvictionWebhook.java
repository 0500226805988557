package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.RuleWithOperationsBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.upm.api.TestManifests;
import io.upm.runtime.admission.AdmissionValidator;
import io.upm.runtime.admission.ServingCertificate;
import io.upm.runtime.admission.WebhookServer;
import io.upm.runtime.kube.EvictionReview;
import io.upm.runtime.pki.CaFixture;
import io.upm.runtime.pki.CertificateAuthority;
import io.upm.runtime.testing.AcmeEngine;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the eviction webhook in this process, for one namespace of a real API server. It fails
 * closed, so that an unreachable webhook can't pass a test.
 */
final class EvictionWebhook implements AutoCloseable {
  private final ApiServer api;
  private final WebhookServer server;
  private final CertificateAuthority authority = CaFixture.create(Clock.systemUTC());

  EvictionWebhook(ApiServer api, EvictionReview evictions) {
    this.api = api;
    var certificate = new ServingCertificate(authority, Clock.systemUTC(), "localhost");
    var review =
        new AdmissionValidator(
            TestManifests.SERIALIZATION,
            new AcmeEngine(),
            (kind, spec) -> Optional.empty(),
            Set::of);
    server = new WebhookServer(0, certificate.context(), review);
    server.reviewEvictions(evictions);
    server.start();
    api.client().resource(registration()).create();
  }

  @Override
  public void close() {
    api.client().resource(registration()).delete();
    server.close();
  }

  private ValidatingWebhookConfiguration registration() {
    return new ValidatingWebhookConfigurationBuilder()
        .withNewMetadata()
        .withName("upm-test-" + api.namespace())
        .endMetadata()
        .addNewWebhook()
        .withName("evict.upm.test")
        .withAdmissionReviewVersions("v1")
        .withSideEffects("NoneOnDryRun")
        .withFailurePolicy("Fail")
        .withTimeoutSeconds(10)
        .withNewNamespaceSelector()
        .addToMatchLabels("kubernetes.io/metadata.name", api.namespace())
        .endNamespaceSelector()
        .withNewClientConfig()
        .withUrl("https://localhost:%d/evict".formatted(server.port()))
        .withCaBundle(
            Base64.getEncoder()
                .encodeToString(authority.caCertificatePem().getBytes(StandardCharsets.US_ASCII)))
        .endClientConfig()
        .addToRules(
            new RuleWithOperationsBuilder()
                .withApiGroups("")
                .withApiVersions("v1")
                .withOperations("CREATE")
                .withResources("pods/eviction")
                .withScope("Namespaced")
                .build())
        .endWebhook()
        .build();
  }
}
