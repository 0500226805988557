package io.upm.plugin.elasticsearch.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RestoreSelectionTest {
  @Test
  void aRenamedIndexLosesItsLifecyclePolicy() {
    var selection =
        new RestoreSelection(
            "s3://backups/b/", null, null, "logs", null, "old-$1", null, "index.priority", null);

    assertThat(selection.request())
        .containsEntry("ignore_index_settings", "index.priority,index.lifecycle.name");
  }
}
