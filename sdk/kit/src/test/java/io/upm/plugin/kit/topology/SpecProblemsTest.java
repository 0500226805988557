package io.upm.plugin.kit.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpecProblemsTest {
  @Test
  void eachMemberAndEachThatLeavesHasANumberOfItsOwn() {
    var problems = new SpecProblems();
    problems.numbered(
        List.of(new ListedServer("a-1", "a", 1), new ListedServer("b", "b", 1)),
        List.of(new ListedServer("c-01", "c", 1), new ListedServer("d-2", "d", 2)),
        (path, server) -> problems.require(server.port() == 1, path + ".port", "2", "1"));
    assertThat(problems.list())
        .extracting(Problem::field)
        .containsExactly("spec.members[1].name", "spec.leaving[0].name", "spec.leaving[1].port");
  }

  @Test
  void eachMistakeIsReportedWithItsField() {
    var problems = new SpecProblems();
    problems.servers(
        List.of(
            new ListedServer("a", "a.db", 1),
            new ListedServer("a", "::1", 1),
            new ListedServer("b", "A.db", 1),
            new ListedServer("c", "c'; --", 1),
            new ListedServer("d", "a.db", 2)),
        SpecProblems::sourceOrReplica);
    problems.serviceType("Headless");
    assertThat(problems.list())
        .containsExactly(
            new Problem("spec.replica[0].name", "a", "a name that no other server has"),
            new Problem(
                "spec.replica[1].host", "A.db", "host and port of a server that is not listed yet"),
            new Problem("spec.replica[2].host", "c'; --", "a DNS name or an address"),
            new Problem("spec.service.type", "Headless", "ClusterIP, NodePort or LoadBalancer"));
  }
}
