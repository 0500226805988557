package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Names;
import io.upm.runtime.unit.pod.InheritedMetadata;
import io.upm.spi.action.BackupProfile;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BackupActionsTest {
  @Test
  void unitsLearnTheActionsOfTheirBackupsAndKeepTheirPods() {
    var world = new SetWorld();
    world.engine.backupProfile(new BackupProfile("copy", "polish", Map.of()));
    world.run();
    var template = world.unit(0).getSpec().template();

    world.edit("spec/backup={store: s3}").step();

    Map<String, String> annotations = world.unit(0).getMetadata().getAnnotations();
    assertThat(annotations).containsEntry(Names.ANNOTATION_BACKUP_ACTIONS, "copy,polish");
    assertThat(InheritedMetadata.inheritable(annotations))
        .doesNotContainKey(Names.ANNOTATION_BACKUP_ACTIONS);
    assertThat(world.unit(0).getSpec().template()).isEqualTo(template);
  }
}
