package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.fleet.ProjectLabels;
import io.upm.hub.recorded.DirectApiServer;
import io.upm.hub.recorded.RecordedHub;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests protected projects with the chart's admission policy. */
abstract class ProtectionApiCases extends WithTickets {
  private static final String STAFF = "protection-test-staff";

  ProtectionApiCases(RecordedHub hub) {
    super(hub);
  }

  @Test
  void makesAChangeOnlyAfterAnotherOwnerHasApprovedIt() {
    protectShop();
    for (HubTestClient.Answer preview :
        List.of(
            scale(owner, "?dryRun=true"),
            owner.post(ORDERS_SET + "/plan", json("{'spec':{'units':5}}")))) {
      assertHas(
          preview.ok().path("approval"),
          "{'requirements':[{'rule':'protected-project','approvals':1,'approvedBy':[]}],'warnings':[]}");
    }
    scale(viewer, "").problem(Reason.FORBIDDEN);

    long number = ticketOf(scale(owner, "?reason=More+reads"));
    awaitState(number, "awaitingApproval");
    assertProblem(decide(owner, number, "approve"), Reason.FORBIDDEN, "You have requested");
    assertProblem(decide(operator, number, "approve"), Reason.FORBIDDEN, "Only an owner");
    hub.as("nobody").get("/tickets/" + number).problem(Reason.NOT_FOUND);
    assertThat(hub.as("nobody").get("/tickets").items()).isEmpty();
    assertThat(admin.get("/tickets?view=awaiting").each("number")).contains("" + number);
    assertThat(units()).isEqualTo(3);

    decide(admin, number, "approve").ok();

    eventually(() -> assertThat(units()).isEqualTo(5));
    assertHas(ticket(number), "{'reason':'More reads','canDecide':false}");
    assertHas(
        admin.get("/audit?filter=action:unitset.change").items().getFirst(),
        "{'user':'olivia','via':'ticket:%d'}".formatted(number));
    assertThat(admin.get("/audit?filter=object:ticket-" + number).each("outcome"))
        .containsExactly("succeeded", "denied", "denied");
  }

  @Test
  void theApiServerRefusesPeopleButNoServiceAccount() {
    String binding = pathOf("clusterrolebindings/" + STAFF);
    server.apply(
        binding,
        """
        {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: %1$s},
         roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: Group, name: %1$s}]}
        """
            .formatted(STAFF));
    try {
      protectShop();
      eventually(() ->
          assertThat(annotateAs("system:serviceaccount:shop:tool", STAFF).status()).isEqualTo(200));
      assertThat(annotateAs("carol", "kubeadm:cluster-admins", STAFF).status()).isEqualTo(200);
      assertThat(annotateAs("eks:vpc-resource-controller", STAFF).status()).isEqualTo(200);
      assertRefused(annotateAs("eks:carol", STAFF));
      assertRefused(annotateAs("carol", STAFF));
      assertRefused(annotateAs("upm:olivia"));
      assertRefused(annotateAs("upm:olivia", "upm:approved:shop"));
      assertRefused(withTicket("upm:olivia", "upm:approved:analytics"));
      assertRefused(withTicket("carol", "upm:approved:shop", STAFF));
      assertThat(withTicket("upm:olivia", "upm:approved:shop").status()).isEqualTo(200);

      String unprotect =
          json("{'metadata':{'labels':{'%s':null}}}".formatted(ProjectLabels.PROTECTED));
      assertRefused(
          asCarol("PATCH", pathOf("shop/unitsets/orders/scale"), json("{'spec':{'replicas':4}}")));
      assertRefused(asCarol("PATCH", pathOf("projects/shop"), unprotect));
      assertRefused(asCarol("PATCH", NAMESPACE, unprotect));
      assertRefused(
          asCarol("POST", pathOf("shop/pods/orders-0/exec?command=true&stdout=true"), ""));
      for (String path :
          List.of(
              pathOf("shop/pods/orders-0"),
              pathOf("shop/unitsets"),
              pathOf("projects/shop"),
              NAMESPACE)) {
        assertRefused(asCarol("DELETE", path, ""));
      }
      for (String path :
          List.of(
              NAMESPACE,
              NAMESPACE + "/serviceaccounts/default",
              pathOf("analytics/unitsets/events"),
              pathOf("shop/unitsets/orders?dryRun=All"))) {
        asCarol("PATCH", path, "{}").orThrow();
      }
    } finally {
      server.delete(binding);
    }
  }

  @Test
  void removingTheProtectionNeedsAnApproval() {
    protectShop();
    assertProblem(admin.delete(SHOP_PROJECT), Reason.CONFLICT, "First remove the protection");
    assertProblem(
        admin.patch(SHOP_PROJECT + "?emergency=true&reason=x", json("{'protected':false}")),
        Reason.FORBIDDEN,
        "allows no emergency");
    assertThat(
            admin
                .patch(SHOP_PROJECT, Map.of("labels", Map.of(ProjectLabels.PROTECTED, "false")))
                .invalidField())
        .isEqualTo("labels");

    long number = ticketOf(admin.patch(SHOP_PROJECT, json("{'protected':false}")));
    decide(admin, number, "approve").problem(Reason.FORBIDDEN);
    decide(owner, number, "approve").ok();

    awaitState(number, "done");
    eventually(() -> assertHas(shop(), "{'protected':false}"));
    // No runtime removes the namespace's label here.
    assertProblem(scale(owner, ""), Reason.FORBIDDEN, "Project shop is protected");
  }

  private DirectApiServer.Answer asCarol(String method, String path, String body) {
    return server.send(method, path, body, headersOf("carol", STAFF));
  }

  private DirectApiServer.Answer withTicket(String user, String... groups) {
    List<String> headers = headersOf(user, groups);
    headers.addAll(List.of("Impersonate-Extra-upm.syntropycloud.io%2Fticket", "7"));
    return server.send("PATCH", pathOf("shop/unitsets/orders"), "{}", headers);
  }

  private static void assertRefused(DirectApiServer.Answer answer) {
    assertThat(answer.status()).as("%s", answer).isEqualTo(403);
    assertThat(answer.body().path("message").asText())
        .contains("Project shop is protected", "upm ticket");
  }
}
