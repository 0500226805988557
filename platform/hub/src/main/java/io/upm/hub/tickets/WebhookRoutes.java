package io.upm.hub.tickets;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.AuditTrail.Outcome;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.api.RequestFields;
import io.upm.hub.fleet.FleetServices;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Lets administrators manage webhooks. URLs and keys are stored encrypted, and never shown. */
record WebhookRoutes(FleetServices services, ApprovalSettings settings, WebhookSender sender) {
  private static final int MAX_WEBHOOKS = 20;
  private static final int MIN_KEY_LENGTH = 16;
  private static final int MAX_KEY_LENGTH = 256;

  private record View(
      String etag,
      String name,
      String origin,
      boolean signed,
      String urlVersion,
      @Nullable String keyVersion,
      List<String> events,
      int pending,
      WebhookTable.@Nullable Delivery lastDelivery) {
    static View of(Handle handle, WebhookTable.Webhook webhook) {
      return new View(
          versionOf(webhook).etag(),
          webhook.name(),
          webhook.origin(),
          webhook.sealedKey() != null,
          ObjectVersion.digest(webhook.sealedUrl()),
          keyVersionOf(webhook),
          eventsOf(webhook),
          WebhookTable.countPending(handle, webhook.name()),
          webhook.lastDelivery());
    }
  }

  /** A digest of the ciphertext shows that a secret was replaced, and nothing about it. */
  private static @Nullable String keyVersionOf(WebhookTable.Webhook webhook) {
    return Optional.ofNullable(webhook.sealedKey()).map(ObjectVersion::digest).orElse(null);
  }

  private static List<String> eventsOf(WebhookTable.Webhook webhook) {
    return webhook.events().isEmpty() ? TicketEvent.Type.ids() : webhook.events();
  }

  private static ObjectVersion versionOf(WebhookTable.Webhook webhook) {
    return ObjectVersion.of(
        "Webhook " + webhook.name(),
        webhook.name(),
        webhook.sealedUrl() + webhook.sealedKey() + webhook.events(),
        () ->
            HubJson.object()
                .put("origin", webhook.origin())
                .put("signed", webhook.sealedKey() != null)
                .put("urlVersion", ObjectVersion.digest(webhook.sealedUrl()))
                .put("keyVersion", keyVersionOf(webhook))
                .set("events", HubJson.MAPPER.valueToTree(eventsOf(webhook))));
  }

  private static ObjectVersion versionOf(String name, Optional<WebhookTable.Webhook> stored) {
    return stored
        .map(WebhookRoutes::versionOf)
        .orElseGet(() -> ObjectVersion.absent("Webhook " + name));
  }

  void addTo(ApiRoutes routes) {
    routes.get("/webhooks", this::list);
    routes.put("/webhooks/{id}", this::save);
    routes.delete("/webhooks/{id}", this::delete);
    routes.post("/webhooks/{id}/test", this::test);
  }

  private ApiReply list(ApiCall call) {
    settings.requireManager(call);
    return ApiReply.items(
        services
            .database()
            .read(handle ->
                WebhookTable.all(handle).stream()
                    .map(webhook -> View.of(handle, webhook))
                    .toList()));
  }

  private ApiReply save(ApiCall call) {
    String name = settings.authorize(call, "webhook.save");
    RequestFields fields = call.fields("url", "secret", "events");
    Optional<URI> url = fields.text("url").map(WebhookUrls::parse);
    Optional<String> key = readKey(fields);
    List<String> events =
        fields.texts("events").stream()
            .map(text -> RequestFields.parseChoice("events", text, TicketEvent.Type.ids()))
            .distinct()
            .toList();
    Optional<WebhookTable.Webhook> old = find(name);
    String summary = "Save the webhook %s.".formatted(name);
    String diff =
        "origin: %s\nurl: %s\nkey: %s\nevents: %s"
            .formatted(
                url.map(WebhookUrls::originOf)
                    .or(() -> old.map(WebhookTable.Webhook::origin))
                    .orElse("unchanged"),
                url.isPresent() ? "set" : "unchanged",
                key.isPresent() ? "set" : "unchanged",
                events.isEmpty() ? "all" : events);
    // The fields that the request omits are missing if the webhook has been deleted.
    services
        .audit()
        .requireVersion(
            call, versionOf(name, old), Intent.inHub("webhook.save", name, summary, diff));
    var secrets = services.database().secrets();
    var webhook =
        new WebhookTable.Webhook(
            name,
            url.map(WebhookUrls::originOf)
                .or(() -> old.map(WebhookTable.Webhook::origin))
                .orElseThrow(() -> fields.missing("url")),
            url.map(URI::toString)
                .map(secrets::seal)
                .orElseGet(() -> old.orElseThrow().sealedUrl()),
            key.map(secrets::seal).or(() -> old.map(WebhookTable.Webhook::sealedKey)).orElse(null),
            events,
            0,
            old.map(WebhookTable.Webhook::lastDelivery).orElse(null));
    settings.change(
        call,
        Intent.inHub("webhook.save", name, summary, diff),
        transaction -> {
          versionOf(name, WebhookTable.find(transaction, name)).requireMatch(call);
          WebhookTable.save(transaction, webhook);
          if (WebhookTable.all(transaction).size() > MAX_WEBHOOKS) {
            throw ApiProblem.conflict(
                "The hub has %d webhooks, which is the limit. Delete one first."
                    .formatted(MAX_WEBHOOKS));
          }
        });
    return ApiReply.ok(services.database().read(handle -> View.of(handle, webhook)));
  }

  private static Optional<String> readKey(RequestFields fields) {
    Optional<String> key = fields.text("secret");
    if (key.filter(text -> text.length() < MIN_KEY_LENGTH || text.length() > MAX_KEY_LENGTH)
        .isPresent()) {
      throw ApiProblem.invalid(
          "secret", "Use %d to %d characters.".formatted(MIN_KEY_LENGTH, MAX_KEY_LENGTH));
    }
    return key;
  }

  private ApiReply delete(ApiCall call) {
    WebhookTable.Webhook webhook = require(settings.authorize(call, "webhook.delete"));
    String name = webhook.name();
    settings.change(
        call,
        Intent.inHub(
            "webhook.delete",
            name,
            "Delete the webhook %s with its undelivered events.".formatted(name),
            "origin: " + webhook.origin()),
        transaction -> {
          versionOf(name, WebhookTable.find(transaction, name)).requireMatch(call);
          WebhookTable.delete(transaction, name);
        });
    return ApiReply.noContent();
  }

  /** A receiver that answers is up again, so its back-off ends. */
  private ApiReply test(ApiCall call) {
    WebhookTable.Webhook webhook = require(settings.authorize(call, "webhook.test"));
    String name = webhook.name();
    return ApiReply.ok(
        settings.auditedWithOutcome(
            call,
            Intent.inHub(
                "webhook.test", name, "Send a test event to the webhook %s.".formatted(name), ""),
            delivery ->
                new Outcome(
                    delivery.succeeded() ? Outcome.State.SUCCEEDED : Outcome.State.FAILED,
                    delivery.message()),
            () -> {
              WebhookTable.Delivery delivery =
                  sender.send(
                      webhook, WebhookEvent.test(call.caller().name(), services.clock().instant()));
              services
                  .database()
                  .change(handle -> {
                    WebhookTable.setLastDelivery(handle, name, delivery);
                    if (delivery.succeeded()) {
                      WebhookTable.setBackOff(handle, name, 0, Instant.EPOCH);
                    }
                  });
              return delivery;
            }));
  }

  private Optional<WebhookTable.Webhook> find(String name) {
    return services.database().read(handle -> WebhookTable.find(handle, name));
  }

  private WebhookTable.Webhook require(String name) {
    return find(name).orElseThrow(() -> ApiProblem.notFound("Webhook", name));
  }
}
