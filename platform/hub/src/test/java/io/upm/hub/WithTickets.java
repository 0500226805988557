package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.fleet.ProjectLabels;
import io.upm.hub.recorded.DirectApiServer;
import io.upm.hub.recorded.RecordedHub;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/**
 * What the tests of tickets share. After each test, no rule, protection or running ticket is left.
 */
abstract class WithTickets extends OnRecordedHub {
  static final String SHOP_PROJECT = "/clusters/local/projects/shop";
  static final String ORDERS_SET = SHOP_PROJECT + "/unitsets/orders";
  static final String NAMESPACE = "/api/v1/namespaces/shop";

  WithTickets(RecordedHub hub) {
    super(hub);
  }

  @AfterEach
  void removeRulesAndProtection() {
    admin
        .get("/tickets?view=open&limit=500")
        .each("number")
        .forEach(number -> admin.post("/runs/%s/cancel".formatted(number), "{}"));
    eventually(() ->
        assertThat(
                admin
                    .get("/tickets?filter=state:requested,awaitingApproval,awaitingWindow,running")
                    .items())
            .isEmpty());
    admin
        .get("/approval-rules")
        .each("name")
        .forEach(name -> admin.delete("/approval-rules/" + name));
    String unlabel =
        "{'metadata':{'labels':{'%s':null,'%s':null,'env':null}}}"
            .formatted(ProjectLabels.PROTECTED, ProjectLabels.LIMITS_EMERGENCIES);
    server.patch(NAMESPACE, json(unlabel)).orThrow();
    patch("projects/shop", unlabel);
    eventually(() ->
        assertThat(shop().toString()).contains("\"protected\":false").doesNotContain("\"env\""));
    eventually(
        () -> assertThat(annotateAs("upm:admin", "upm:administrators").status()).isEqualTo(200));
  }

  JsonNode shop() {
    return named(admin.get("/projects"), "shop");
  }

  /** Protects the project, and copies the label to its namespace as the runtime would. */
  void protectShop() {
    assertHas(admin.patch(SHOP_PROJECT, json("{'protected':true}")).ok(), "{'state':'applied'}");
    server
        .patch(
            NAMESPACE,
            json("{'metadata':{'labels':{'%s':'true'}}}".formatted(ProjectLabels.PROTECTED)))
        .orThrow();
    eventually(() -> assertHas(shop(), "{'protected':true}"));
    eventually(
        () -> assertThat(annotateAs("upm:admin", "upm:administrators").status()).isEqualTo(403));
  }

  /** Sends a patch of orders that changes nothing, directly to the API server. */
  DirectApiServer.Answer annotateAs(String user, String... groups) {
    return server.send("PATCH", pathOf("shop/unitsets/orders"), "{}", headersOf(user, groups));
  }

  static List<String> headersOf(String user, String... groups) {
    var headers =
        new ArrayList<>(
            List.of("Content-Type", "application/merge-patch+json", "Impersonate-User", user));
    Stream.of(groups).forEach(group -> headers.addAll(List.of("Impersonate-Group", group)));
    return headers;
  }

  void saveRule(String name, String spec) {
    admin.put("/approval-rules/" + name, json(spec)).ok();
  }

  static HubTestClient.Answer scale(HubTestClient user, String query) {
    return user.patch(ORDERS_SET + query, json("{'spec':{'units':5}}"));
  }

  int units() {
    return stored("shop/unitsets/orders").at("/spec/units").asInt();
  }

  /** Returns the number of the ticket that a change has become. */
  static long ticketOf(HubTestClient.Answer change) {
    assertThat(change.status()).as(change.text()).isEqualTo(202);
    assertHas(change.json(), "{'state':'requested'}");
    return change.json().path("ticket").asLong();
  }

  JsonNode ticket(long number) {
    return admin.get("/tickets/" + number).ok();
  }

  void awaitState(long number, String state) {
    eventually(() -> assertHas(ticket(number), "{'state':'%s'}".formatted(state)));
  }

  HubTestClient.Answer decide(HubTestClient user, long number, String decision) {
    return user.post(
        "/tickets/%d/decisions".formatted(number),
        Map.of(
            "decision",
            decision,
            "digest",
            ticket(number).at("/plan/digest").asText(),
            "comment",
            "Checked."));
  }
}
