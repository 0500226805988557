package io.upm.runtime.admission;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the CA of the webhook's certificate into the ValidatingWebhookConfiguration. That object
 * is installed with the runtime. If it is missing, the webhook is simply not used.
 */
public final class WebhookRegistration {
  private static final Logger LOG = LoggerFactory.getLogger(WebhookRegistration.class);

  private final KubernetesClient client;
  private final String name;
  private final String bundle;

  /**
   * @param name the name of the ValidatingWebhookConfiguration
   * @param authorityPem the CA certificate
   */
  public WebhookRegistration(KubernetesClient client, String name, String authorityPem) {
    this.client = client;
    this.name = name;
    this.bundle =
        Base64.getEncoder().encodeToString(authorityPem.getBytes(StandardCharsets.US_ASCII));
  }

  /** Updates each webhook's {@code caBundle} if it is missing or different. */
  public void ensure() {
    var resource =
        client.admissionRegistration().v1().validatingWebhookConfigurations().withName(name);
    ValidatingWebhookConfiguration found = resource.get();
    if (found == null) {
      LOG.debug("ValidatingWebhookConfiguration {} doesn't exist", name);
      return;
    }
    var changes = new ArrayList<String>();
    List<ValidatingWebhook> webhooks = found.getWebhooks();
    for (int index = 0; index < webhooks.size(); index++) {
      if (!bundle.equals(webhooks.get(index).getClientConfig().getCaBundle())) {
        changes.add(
            "{\"op\":\"add\",\"path\":\"/webhooks/%d/clientConfig/caBundle\",\"value\":\"%s\"}"
                .formatted(index, bundle));
      }
    }
    if (!changes.isEmpty()) {
      LOG.info("Updating the CA bundle of ValidatingWebhookConfiguration {}", name);
      resource.patch(PatchContext.of(PatchType.JSON), "[" + String.join(",", changes) + "]");
    }
  }
}
