package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.upm.acceptance.docs.Pages;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Manifests;
import io.upm.acceptance.node.support.Tool;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies every manifest of the documentation as a server-side dry run, which includes CRD
 * validation and the webhook. The manifests that other tests really apply are not covered here.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("side-by-side")
@Tag("quick")
@Tag("docs")
class PagesIT {
  private Cluster cluster;

  @BeforeAll
  void makeNamespace() {
    cluster = Cluster.inNamespace("acceptance-pages");
  }

  @AfterAll
  void removeNamespace() {
    cluster.closeAfterDryRuns();
  }

  static Stream<Pages.Block> manifests() {
    return Pages.manifests().stream();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("manifests")
  void areAccepted(Pages.Block block) {
    List<HasMetadata> objects =
        cluster
            .client
            .load(new ByteArrayInputStream(block.text().getBytes(StandardCharsets.UTF_8)))
            .items();
    assertThat(objects).isNotEmpty();
    for (HasMetadata object : objects) {
      HasMetadata stored =
          where(object)
              .dryRun()
              .fieldValidation(FieldValidateable.Validation.STRICT)
              .fieldManager("pages")
              .serverSideApply();
      assertThat(stored.getMetadata().getName()).isEqualTo(object.getMetadata().getName());
    }
  }

  @Test
  void theDocumentedFieldsOfUnitOperatorAreAcceptedOrNameTheirReplacement() {
    Tool.Result result =
        new Tool(cluster.namespace).dryRun(Manifests.file("documented-fields.yaml")).expect(0);

    assertThat(result.out()).hasLineCount(7);
    assertThat(result.err())
        .contains("SSL_CA", "spec.backup.store", "spec.podMonitor", "maintenance-window")
        .doesNotContain("SSL_MODE");
  }

  @Test
  void versionsPastTheirEndOfLifeNameTheWayToMigrate() {
    String manifests =
        Manifests.file("documented-fields.yaml")
            .replace("\"8.0.41\"", "5.7.44")
            .replace("\"15.12\"", "'14.9'");

    assertThat(new Tool(cluster.namespace).dryRun(manifests).expect(1).err().lines())
        .filteredOn(line -> line.contains("import.md#older-servers"))
        .hasSize(2);
  }

  /** Puts the object into the test's namespace, unless it is cluster-scoped. */
  private Resource<HasMetadata> where(HasMetadata object) {
    if (Set.of("Project", "Plugin").contains(object.getKind())) {
      return cluster.client.resource(object);
    }
    object.getMetadata().setNamespace(cluster.namespace);
    return cluster.client.resource(object).inNamespace(cluster.namespace);
  }
}
