package io.upm.runtime.provision;

import static io.upm.runtime.provision.Declarations.NOW;
import static io.upm.runtime.provision.Declarations.call;
import static io.upm.runtime.provision.Declarations.given;
import static io.upm.runtime.provision.Declarations.leaving;
import static io.upm.runtime.provision.Declarations.noted;
import static io.upm.runtime.provision.Declarations.user;
import static io.upm.runtime.provision.Declarations.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus.Phase;
import io.upm.api.ProvisionSpec;
import io.upm.runtime.provision.ProvisionDecision.FinalizerChange;
import io.upm.runtime.provision.ProvisionView.Timing;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProvisionRenameTest {
  private final DatabaseUser old = leaving(given(user("deletionPolicy: Delete")));

  @Test
  void dropsNothingThatAnotherObjectDeclares() {
    ProvisionDecision decision =
        DecideProvision.decide(Declarations.with(view(old), true, Timing.NONE));

    assertThat(decision.order()).isEmpty();
    assertThat(decision.finalizer()).isEqualTo(FinalizerChange.REMOVE);
  }

  @Test
  void waitsForANewObjectBeforeItDrops() {
    old.getMetadata().setDeletionTimestamp(NOW.toString());

    ProvisionDecision decision = DecideProvision.decide(view(old));

    assertThat(decision.order()).isEmpty();
    assertThat(decision.finalizer()).isEqualTo(FinalizerChange.NONE);
    assertThat(decision.recheck()).contains(ProvisionSpec.DROP_DELAY);
  }

  @Test
  void givesUpADropThatIsStillQueued() {
    GrpcCall drop = call(noted(view(old)), Phase.PENDING, 1, Map.of());

    ProvisionDecision decision =
        DecideProvision.decide(Declarations.with(view(old, drop), true, Timing.NONE));

    assertThat(decision.finalizer()).isEqualTo(FinalizerChange.REMOVE);
    assertThat(ProvisionCall.isOpenDrop(drop)).isTrue();
  }

  @Test
  void onlyAnotherObjectOfTheSameNameAndHostIsAlike() {
    Declaration same = named("same", "name: app, host: '%'");
    Declaration released = named("released", "name: app");
    released.meta().setDeletionTimestamp(NOW.toString());
    List<Declaration> all =
        List.of(
            Declaration.of(old),
            same,
            released,
            named("near", "name: app, host: h"),
            named("other", ""));

    assertThat(Declaration.of(old).duplicates(all, "%")).containsExactly(same);
  }

  private static Declaration named(String name, String more) {
    DatabaseUser user = user(more);
    user.getMetadata().setName(name);
    return Declaration.of(user);
  }
}
