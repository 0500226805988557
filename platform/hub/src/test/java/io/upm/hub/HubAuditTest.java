package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.HubTestClient.Answer;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.AuditTrail.Outcome.State;
import io.upm.hub.api.Caller;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HubAuditTest extends WithRunningHub {
  private static final Caller ADA = new Caller("ada", List.of(), "session", "192.0.2.1");

  @Test
  void theEntryExistsBeforeTheChange() {
    var during = new CopyOnWriteArrayList<String>();
    fixture.features.duringChange =
        () -> during.addAll(admin.get("/audit?filter=object:shop").each("outcome"));

    createProject(admin, "shop").ok();

    assertThat(during).containsExactly("started");
    assertThat(admin.get("/audit?filter=object:shop").each("outcome")).containsExactly("succeeded");
    JsonNode chain = admin.get("/audit/verify").ok();
    assertThat(chain.path("rows").asInt()).isEqualTo(4);
    assertThat(chain.path("head").asText()).isEqualTo(admin.get("/audit").each("hash").getFirst());
  }

  @Test
  void aRecreatedAccountReadsNoOutcomeOfItsPredecessor() {
    HubTestClient first = fixture.user(admin, "ada");
    String outcome = startChangeOfAda();
    first.get(outcome).ok();

    assertThat(admin.delete("/users/ada").status()).isEqualTo(204);
    fixture.advance(Duration.ofSeconds(1));
    HubTestClient second = fixture.user(admin, "ada");

    second.get(outcome).problem(Reason.NOT_FOUND);
    second.get(startChangeOfAda()).ok();
  }

  @Test
  void aDeferredEntryGetsItsFinalOutcome() {
    var intent = new Intent("operation.resize", "local", "shop", "orders", "Resize.", "");
    long entry = fixture.features.audit.start(ADA, intent, number -> number);

    assertThat(
            Stream.of(State.DEFERRED, State.RUNNING, State.SUCCEEDED, State.DEFERRED, State.FAILED)
                .map(state -> {
                  fixture.features.audit.report(entry, new AuditTrail.Outcome(state, ""));
                  return admin.get("/audit?filter=object:orders").each("outcome").getFirst();
                }))
        .containsExactly("deferred", "deferred", "succeeded", "succeeded", "succeeded");
    assertThat(admin.get("/audit/verify").ok().path("intact").asBoolean()).isTrue();
  }

  @Test
  void anEntryShowsWhenItsChangeTookEffect() {
    var intent = new Intent("operation.resize", "local", "shop", "orders", "Resize.", "");
    long entry = fixture.features.audit.start(ADA, intent, number -> number);
    assertThat(admin.get("/audit?filter=object:orders").items().getFirst().has("outcomeTime"))
        .isFalse();

    fixture.advance(Duration.ofMinutes(7));
    fixture.features.audit.report(entry, new AuditTrail.Outcome(State.SUCCEEDED, ""));

    JsonNode shown = admin.get("/audit?filter=object:orders").items().getFirst();
    String ended = shown.path("outcomeTime").asText();
    assertThat(Duration.between(Instant.parse(shown.path("time").asText()), Instant.parse(ended)))
        .isGreaterThanOrEqualTo(Duration.ofMinutes(7));
    assertThat(admin.get("/audit?filter=object:orders+" + ended.substring(11, 19)).items())
        .hasSize(1);
  }

  /** Returns the path of its outcome. */
  private String startChangeOfAda() {
    var intent = new Intent("operation.restart", "local", "shop", "orders", "Restart.", "");
    return fixture.features.audit.start(ADA, intent, entry -> "/me/changes/" + entry);
  }

  @Test
  void theOutcomeFollowsFromTheProblem() {
    Map.of(
            Reason.FORBIDDEN,
            "denied",
            Reason.CLUSTER_UNAVAILABLE,
            "started",
            Reason.CONFLICT,
            "failed")
        .forEach((reason, outcome) -> {
          fixture.features.duringChange =
              () -> {
                throw new ApiProblem(reason, "Because.");
              };
          createProject(admin, "shop").problem(reason);
          assertThat(admin.get("/audit?filter=outcome:" + outcome).each("message"))
              .containsExactly("Because.");
        });
    assertThat(fixture.features.audit.changesOf("local", "shop", "shop", 10)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "disabled",
        "disabled: true",
        "action: user, group",
        "night-shift",
        "edge",
        "shop / orders",
        "shop/orders",
        "action:user",
        "action:user.*",
        "object:ord*",
        "ärger"
      })
  void theSearchFindsAllThatAnEntryShows(String filter) {
    var _ =
        fixture.features.audit.record(
            ADA,
            new Intent(
                "user.change",
                "edge",
                "shop",
                "orders",
                "Ärger ends.",
                "disabled: true\ngroups: [night-shift]"),
            () -> true);
    record("other", "unrelated");

    assertThat(
            admin
                .get(
                    "/audit?filter="
                        + URLEncoder.encode("user:ada " + filter, StandardCharsets.UTF_8))
                .each("summary"))
        .containsExactly("Ärger ends.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTC", "Asia/Kolkata", "America/New_York", "Australia/Sydney"})
  void theSearchFindsATimeInTheReadersZone(String zone) {
    record("orders", "timed");
    ZonedDateTime time =
        Instant.parse(admin.get("/audit?filter=timed").each("time").getFirst())
            .atZone(ZoneId.of(zone));
    String search = "/audit?zone=" + zone + "&filter=timed+";

    for (String pattern :
        List.of("uuuu-MM-dd", "HH:mm", "HH:mm:ss", "uuuu-MM-dd'T'HH:mm", "uuuu-MM-dd+HH:mm:ss")) {
      var format = DateTimeFormatter.ofPattern(pattern, Locale.ROOT);
      assertThat(admin.get(search + format.format(time)).items()).as(pattern).hasSize(1);
      assertThat(admin.get(search + format.format(time.plusHours(26))).items()).isEmpty();
    }
    assertThat(admin.get(search + time.toInstant()).items()).hasSize(1);
    assertThat(admin.get(search + "99:99").items()).isEmpty();
  }

  @Test
  void theSearchFindsATimeThatAMessageStatesInUtc() {
    record("orders", "Restore to 2020-03-01T23:30:15Z.");

    assertThat(admin.get("/audit?zone=Asia/Shanghai&filter=2020-03-02T07:30:15").items())
        .hasSize(1);
    assertThat(admin.get("/audit?zone=Asia/Shanghai&filter=orders+07:30:15").items()).hasSize(1);
    assertThat(admin.get("/audit?zone=Moon&filter=07:30").invalidField()).isEqualTo("zone");
  }

  @Test
  void theSearchFindsATextWithQuotes() {
    record("orders", "Save {\"approvals\":3}.");

    assertThat(admin.get("/audit?filter=%22approvals%22:3").items()).hasSize(1);
    assertThat(admin.get("/audit?filter=%22approvals%22:4").items()).isEmpty();
  }

  @Test
  void listsTheSuccessfulChangesOfOneObject() {
    List.of("first", "second", "third").forEach(summary -> record("orders", summary));
    record("other", "unrelated");

    assertThat(fixture.features.audit.changesOf("local", "shop", "orders", 2))
        .extracting(AuditTrail.PastChange::summary)
        .containsExactly("third", "second");
  }

  @Test
  void noRowMeansNoChange() {
    refuseRows("1 = 1");

    createProject(admin, "shop").problem(Reason.STORE_UNAVAILABLE);
    admin.post("/me/tokens", Map.of("name", "ci")).problem(Reason.STORE_UNAVAILABLE);
    login(anonymous, "admin", HubFixture.PASSWORD).problem(Reason.STORE_UNAVAILABLE);

    assertThat(fixture.features.projects).isEmpty();
    assertThat(admin.get("/me/tokens").items()).isEmpty();
    assertThat(admin.get("/me/sessions").items()).hasSize(1);
    assertIntact();
  }

  @Test
  void anOutcomeIsWrittenOnceTheStoreTakesIt() {
    refuseRows("NEW.completes > 0");

    createProject(admin, "shop").ok();

    assertThat(admin.get("/audit?filter=object:shop").each("outcome")).containsExactly("started");
    fixture.sql("DROP TRIGGER refuse");
    await()
        .until(() ->
            admin.get("/audit?filter=object:shop").each("outcome").equals(List.of("succeeded")));
    assertIntact();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "UPDATE audit_log SET user_name = 'eve' WHERE seq = 3 | Row 3 doesn't match",
        "UPDATE audit_log SET outcome = 'failed' WHERE seq = 6 | Row 6 doesn't match",
        "UPDATE audit_log SET via = 'n', user_name = 'adasessio' WHERE seq = 3 | Row 3 doesn't match",
        "DELETE FROM audit_log WHERE seq IN (3, 4) | Row 3 is missing",
        "DELETE FROM audit_log WHERE seq <= 2 | Row 1 is missing",
        "DELETE FROM audit_log WHERE seq > 4 | Rows 5 to 6 were removed",
        "DELETE FROM audit_log | Rows 1 to 6 were removed",
        "UPDATE audit_head SET seq = 4 | doesn't match the head",
        "DELETE FROM audit_head | head of the chain is missing"
      })
  void noticesTampering(String sql, String message) {
    record("orders", "first");
    record("orders", "second");
    assertIntact();

    fixture.sql(sql);

    JsonNode result = admin.get("/audit/verify").ok();
    assertThat(result.path("intact").asBoolean()).isFalse();
    assertThat(result.path("message").asText()).contains(message);
  }

  @Test
  void twoReplicasAppendToOneChainWhichIsExportedCompletely() {
    try (var replica = new HubFixture(data);
        var threads = Executors.newFixedThreadPool(2)) {
      for (int number = 0; number < 250; number++) {
        var intent = Intent.inHub("test.run", "object-" + number, "", "");
        Stream.of(fixture, replica)
            .map(hub ->
                CompletableFuture.supplyAsync(
                    () -> hub.features.audit.record(ADA, intent, () -> true), threads))
            .toList()
            .forEach(CompletableFuture::join);
      }
    }

    assertIntact();
    List<JsonNode> lines =
        admin
            .get("/audit/export?filter=action:test.run")
            .text()
            .lines()
            .map(ContractCheck::parse)
            .toList();
    lines.forEach(line -> ContractCheck.validate("AuditEntry", line));
    assertThat(lines.stream().map(line -> line.path("sequence").asLong()))
        .hasSize(500)
        .doesNotHaveDuplicates()
        .isSortedAccordingTo(Comparator.reverseOrder());
  }

  @Test
  void anyTextSurvivesInTheChain() {
    record("x".repeat(253) + "😀😀", "nul \0, half " + (char) 0xd800 + ", 中文");

    assertIntact();
  }

  @Test
  void filtersAndPages() {
    record("orders", "Grow by 100%");
    fixture.advance(Duration.ofHours(1));
    record("billing", "Grow by 1000");
    record("Orders_2", "It's done");
    String now = fixture.now().toString();

    assertThat(objects("filter=user:ADA+object:orders,orders_2"))
        .containsExactly("Orders_2", "orders");
    assertThat(objects("filter=grow+100%25")).containsExactly("orders");
    assertThat(objects("filter=it's")).containsExactly("Orders_2");
    assertThat(objects("filter=user:ada&until=" + now)).containsExactly("orders");
    assertThat(objects("from=" + now.replace("Z", "+00:00")))
        .containsExactly("Orders_2", "billing");
    assertThat(objects("until=2020-01-01")).isEmpty();
    JsonNode last =
        admin
            .get(
                "/audit?limit=2&cursor="
                    + admin.get("/audit?limit=2").ok().path("nextCursor").asText())
            .ok();
    assertThat(last.findValuesAsText("object")).containsExactly("orders", "admin");
    assertThat(last.has("nextCursor")).isFalse();
    Map.of("cursor", "x", "from", "yesterday", "limit", "501", "filter", "outcome:good")
        .forEach((name, value) ->
            assertThat(admin.get("/audit?" + name + "=" + value).invalidField()).isEqualTo(name));
  }

  @Test
  void csvCellsCannotBecomeFormulas() {
    List.of("=1+1", "+1", "-1", "@SUM(A1)", " =1", "\t1", "a\",=1\nb")
        .forEach(text -> record("orders", text));

    Answer export = admin.withHeader("Accept-Encoding", "gzip").get("/audit/export?format=CSV");

    assertThat(export.text())
        .startsWith("sequence,time,user,")
        .contains(
            ",\"'=1+1\",",
            ",\"'+1\",",
            ",\"'-1\",",
            ",\"'@SUM(A1)\",",
            ",\"' =1\",",
            ",\"'\t1\",",
            ",\"a\"\",=1\nb\",");
    assertThat(export.header("Content-Disposition")).contains("upm-audit.csv");
    assertThat(export.header("Content-Encoding")).isEmpty();
    assertThat(admin.get("/audit/export?format=xls").invalidField()).isEqualTo("format");
  }

  private List<String> objects(String query) {
    return admin.get("/audit?" + query).each("object");
  }

  private void record(String object, String summary) {
    var _ =
        fixture.features.audit.record(
            ADA, new Intent("unitset.change", "local", "shop", object, summary, ""), () -> true);
  }

  /** SQLite's trigger fails with an integer overflow. */
  private void refuseRows(String condition) {
    fixture.sql(
        (TestStore.in(data).isMysql()
                ? "CREATE TRIGGER refuse BEFORE INSERT ON audit_log FOR EACH ROW IF %s THEN SIGNAL SQLSTATE '45000'; END IF"
                : "CREATE TRIGGER refuse BEFORE INSERT ON audit_log WHEN %s BEGIN SELECT abs(-9223372036854775807 - 1); END")
            .formatted(condition));
  }

  private void assertIntact() {
    JsonNode result = admin.get("/audit/verify").ok();
    assertThat(result.path("intact").asBoolean()).as("%s", result).isTrue();
  }
}
