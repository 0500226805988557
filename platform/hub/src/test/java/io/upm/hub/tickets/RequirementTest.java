package io.upm.hub.tickets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.hub.fleet.ProjectLabels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequirementTest {
  private static final TargetLabels PRODUCTION =
      new TargetLabels(Map.of("region", "eu"), Map.of("env", "prod"));
  private static final TargetLabels PROTECTED =
      new TargetLabels(Map.of(), Map.of(ProjectLabels.PROTECTED, "true"));

  private static List<Requirement> of(String spec, ChangeFacts change, TargetLabels labels) {
    return Requirement.of(
        List.of(TicketSamples.rule("r", spec)), List.of(change), _ -> labels, TicketSamples.NOW);
  }

  private static boolean matchesRestart(String condition) {
    return !of("{'approvals':1,%s}".formatted(condition), TicketSamples.RESTART, PRODUCTION)
        .isEmpty();
  }

  @Test
  void matchesOnlyIfAllConditionsHold() {
    assertThat(
            List.of(
                "'clusters':['West',' EAST']",
                "'projects':['shop'],'clusterLabels':{'region':'eu'}",
                "'projectLabels':{'env':'prod'}",
                "'actions':['Operation.*']",
                "'actions':['*']",
                "'replacesPods':'yes','mayLoseData':false",
                "'during':{'days':['mon'],'from':'9','to':'17'}"))
        .allMatch(RequirementTest::matchesRestart);
    assertThat(
            List.of(
                "'clusters':['west']",
                "'projects':['shop'],'clusterLabels':{'region':'us'}",
                "'projectLabels':{'env':'prod','tier':'1'}",
                "'actions':['operation.re']",
                "'mayLoseData':true",
                "'during':{'from':'9','to':'17','timeZone':'Asia/Tokyo'}"))
        .noneMatch(RequirementTest::matchesRestart);
  }

  @Test
  void protectionAsksForAnOwnerUnlessARuleAsksForAnApproval() {
    assertThat(
            of("{'approvals':0,'window':{'from':'1','to':'2'}}", TicketSamples.RESTART, PROTECTED))
        .extracting(Requirement::rule)
        .containsExactly("r", "protected-project");
    assertThat(of("{'approvals':2,'group':'DBA'}", TicketSamples.RESTART, PROTECTED))
        .containsExactly(new Requirement("r", 2, "dba", null, /* allowEmergency= */ true));
  }

  @Test
  void aRuleGuardsTheLabelsThatItSelectsBy() {
    for (String action : List.of("project.change", "project.delete")) {
      var relabel =
          new ChangeFacts(
              action, TicketSamples.ORDERS, /* mayLoseData= */ false, /* replacesPods= */ false);

      assertThat(
              of(
                  "{'approvals':1,'mayLoseData':true,'projectLabels':{'env':'prod'}}",
                  relabel,
                  PRODUCTION))
          .containsExactly(new Requirement("r", 1, null, null, /* allowEmergency= */ false));
      assertThat(of("{'approvals':1,'mayLoseData':true,'projects':['shop']}", relabel, PRODUCTION))
          .isEmpty();
    }
  }

  @Test
  void theUnionIsAtLeastAsStrictAsBothVersionsOfARule() {
    var before = new Requirement("r", 2, "dba", null, /* allowEmergency= */ false);
    var weaker = new Requirement("r", 1, "dba", null, /* allowEmergency= */ true);
    var otherGroup = new Requirement("r", 1, "users", null, /* allowEmergency= */ true);

    assertThat(Requirement.union(List.of(before), List.of(weaker, otherGroup)))
        .containsExactly(before, otherGroup);
    assertThat(Requirement.union(List.of(weaker), List.of(before))).containsExactly(before);
  }

  @Test
  void refusesRulesThatWouldSilentlyDoNothing() {
    Map.of(
            "{'approvals':0}",
            "approvals",
            "{'approvals':11}",
            "approvals",
            "{'approvals':1,'actions':['restart']}",
            "actions",
            "{'approvals':1,'actions':['unitsets.delete']}",
            "actions",
            "{'approvals':1,'actions':['unitset.chnage']}",
            "actions",
            "{'approvals':1,'actions':['switchover.promot']}",
            "actions",
            "{'approvals':1,'actions':['move.start']}",
            "actions",
            "{'approvals':1,'project':'shop'}",
            "project",
            "{'approvals':1,'projectLabels':{'env':'a b'}}",
            "projectLabels.env",
            "{'approvals':1,'group':'approved:shop'}",
            "group")
        .forEach((spec, field) ->
            assertThatThrownBy(() -> TicketSamples.rule("r", spec))
                .hasMessageStartingWith(field + ":"));
  }

  @Test
  void rulesCanNameEveryActionOfTheRoutes() throws IOException {
    var action =
        Pattern.compile("(?:\\.change\\(|new PlannedChange\\(\\s*[^,]+,)\\s*\"([a-z-]+\\.[a-z-]*)");
    var actions = new TreeSet<String>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        action
            .matcher(Files.readString(file))
            .results()
            .forEach(match -> actions.add(match.group(1)));
      }
    }
    assertThat(actions)
        .contains("unitset.change", "role.grant")
        .allSatisfy(one ->
            TicketSamples.rule(
                "r", "{'approvals':1,'actions':['%s']}".formatted(one.replaceFirst("\\.$", ".*"))));
  }

  @Test
  void aProjectsRuleCoversARoleInTheWholeCluster() {
    var grant =
        new ChangeFacts(
            "role.grant",
            new TicketTarget("east", "", "bob"),
            /* mayLoseData= */ false,
            /* replacesPods= */ false);
    for (String project : List.of("'projects':['shop']", "'projectLabels':{'env':'prod'}")) {
      String rule = "{'approvals':1,'actions':['role.grant'],%s,'clusters':['%s']}";
      assertThat(of(rule.formatted(project, "east"), grant, TargetLabels.NONE)).hasSize(1);
      assertThat(of(rule.formatted(project, "west"), grant, TargetLabels.NONE)).isEmpty();
    }
  }

  @Test
  void aRuleForEditsCoversTheOperationsThatEditTheSpec() {
    assertThat(
            List.of(
                "operation.scale",
                "parameters.change",
                "backup-policy.remove",
                "operation.disposable",
                "operation.restart",
                "backup.create"))
        .filteredOn(action ->
            of(
                    "{'approvals':1,'actions':['unitset.change']}",
                    new ChangeFacts(
                        action,
                        TicketSamples.ORDERS,
                        /* mayLoseData= */ false,
                        /* replacesPods= */ false),
                    PRODUCTION)
                .isEmpty())
        .containsExactly("operation.restart", "backup.create");
  }
}
