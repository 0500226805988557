package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.recorded.CuttableProxy;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the routes that work with clusters, on the recorded cluster. All groups of tests share one
 * hub, and each test starts from the recorded objects.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("quick")
class HubApiIT {
  private final RecordedCluster recorded;
  private final CuttableProxy proxy;
  private final RecordedHub shared;
  private final String recordedRows;

  HubApiIT(@TempDir Path folder) throws IOException, InterruptedException {
    recorded = RecordedCluster.open();
    proxy = new CuttableProxy(recorded.url());
    shared = RecordedHub.start(recorded, folder, proxy.url(), Map.of());
    OnRecordedHub.eventually(() -> assertThat(rows()).contains("down", "lastBackup"));
    recordedRows = rows();
  }

  @AfterEach
  void restoreTheRecording() {
    proxy.heal();
    recorded.revoke(Predicate.not(RecordedHub::isStandardGrant));
    recorded.reset();
    OnRecordedHub.eventually(() -> assertThat(rows()).isEqualTo(recordedRows));
  }

  /** A recreated object differs only in its time of creation. */
  private String rows() {
    HubTestClient admin = shared.as("admin");
    return (admin.get("/unitsets").text() + admin.get("/projects").text())
        .replaceAll("\"created\":\"[^\"]+\"", "");
  }

  @AfterAll
  void stop() throws IOException {
    try (recorded;
        proxy) {
      shared.close();
    }
  }

  @Test
  void servesExactlyTheRoutesOfTheContract() {
    assertThat(
            shared.routes().stream()
                .map(route -> route.method() + " " + route.path() + " " + route.anonymous()))
        .containsExactlyInAnyOrderElementsOf(
            ContractCheck.operations().stream()
                .map(operation ->
                    operation.method() + " " + operation.path() + " " + operation.isPublic())
                .toList());
  }

  @Nested
  class Fleet extends FleetApiCases {
    Fleet() {
      super(shared);
    }
  }

  @Nested
  class UnitSets extends UnitSetApiCases {
    UnitSets() {
      super(shared);
    }
  }

  @Nested
  class Operations extends OperationApiCases {
    Operations() {
      super(shared);
    }
  }

  @Nested
  class Data extends DataApiCases {
    Data() {
      super(shared);
    }
  }

  @Nested
  class Access extends AccessApiCases {
    Access() {
      super(shared);
    }
  }

  @Nested
  class Protection extends ProtectionApiCases {
    Protection() {
      super(shared);
    }
  }

  @Nested
  class Links extends LinkApiCases {
    Links() {
      super(shared);
    }
  }

  @Nested
  class Guards extends GuardApiCases {
    Guards() {
      super(shared, proxy);
    }
  }

  @Nested
  class Versions extends VersionApiCases {
    Versions() {
      super(shared);
    }
  }

  @Nested
  class CheckedNames extends NameApiCases {
    CheckedNames() {
      super(shared);
    }
  }

  @Nested
  class Outcomes extends OutcomeApiCases {
    Outcomes() {
      super(shared);
    }
  }

  @Nested
  class NewSets extends NewSetApiCases {
    NewSets() {
      super(shared);
    }
  }
}
