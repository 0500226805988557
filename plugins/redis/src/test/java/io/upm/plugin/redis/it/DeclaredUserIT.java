package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.provision.ApplyAclUser;
import io.upm.plugin.redis.provision.ApplyAclUser.Options;
import io.upm.plugin.redis.provision.DropAclUser;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests declared users on a real, read-only server. */
final class DeclaredUserIT {
  private static final String RULES = "~orders:* &news +@all -@dangerous (%R~stock:* +get)";

  private final Map<String, String> secret = new HashMap<>(Map.of("shop", "it's \"ü\" $(x)"));

  static List<String> images() {
    return RedisImages.all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void aUserIsAsDeclaredUntilItIsDropped(String image) throws RedisFailure {
    try (RedisUnit unit = RedisUnit.running(image, RedisEngine.REPLICATION_MODE, 0)) {
      unit.call("ACL", "SETUSER", "guest", "on", ">guest", "+ping");
      isMadeAndMayDoWhatIsDeclared(unit);
      takesThePreviousPasswordForAWhile(unit);
      outlivesAStart(unit);
      othersAreLeftAlone(unit);
      isDropped(unit);
    }
  }

  private void isMadeAndMayDoWhatIsDeclared(RedisUnit unit) throws RedisFailure {
    assertThat(apply(unit, RULES, null).message()).isEqualTo("user shop was created");
    ActionResult again = apply(unit, RULES, null);

    assertThat(again.message()).isEqualTo("user shop is unchanged");
    assertThat(again.values()).containsOnlyKeys("rules");
    assertThat(again.values().get("rules")).contains("~orders:*", "&news", "(%R~stock:*");
    try (RedisSession shop = unit.session("shop", password())) {
      assertThatThrownBy(() -> shop.call("GET", "other")).hasMessageContaining("NOPERM");
      assertThat(shop.call("GET", "orders:1")).isEmpty();
      assertThat(shop.call("GET", "stock:1")).isEmpty();
      for (List<String> steering :
          List.of(
              List.of("ACL", "SETUSER", "admin", "off"),
              List.of("CONFIG", "GET", "masterauth"),
              List.of("REPLICAOF", "NO", "ONE"))) {
        assertThatThrownBy(() -> shop.call(steering.toArray(String[]::new)))
            .hasMessageContaining("NOPERM");
      }
    }
  }

  private void takesThePreviousPasswordForAWhile(RedisUnit unit) throws RedisFailure {
    String former = password();
    try (RedisSession loggedIn = unit.session("shop", former)) {
      secret.put("shop", "next");
      assertThat(apply(unit, RULES, null).values()).containsEntry("formerPasswordKept", "true");
      assertThat(loggedIn.call("GET", "orders:1")).isEmpty();
    }
    unit.session("shop", former).close();
    unit.session("shop", "next").close();

    assertThat(apply(unit, RULES, true).values()).doesNotContainKey("formerPasswordKept");
    assertThatThrownBy(() -> unit.session("shop", former)).hasMessageContaining("WRONGPASS");
  }

  private static void outlivesAStart(RedisUnit unit) throws RedisFailure {
    unit.kill();
    unit.start();
    unit.session("shop", "next").close();
    assertThatThrownBy(() -> unit.session("guest", "guest"))
        .as("nobody saved that one")
        .hasMessageContaining("WRONGPASS");
  }

  private void othersAreLeftAlone(RedisUnit unit) {
    for (String own : List.of("admin", "replication", "monitor", "default")) {
      assertThatThrownBy(() -> apply(unit, own, "+get", null))
          .isInstanceOf(PluginException.class)
          .hasMessageContaining("a system account of the UnitSet");
      assertThatThrownBy(
              () -> new DropAclUser().run(new DropAclUser.Parameters(own), context(unit)))
          .hasMessageContaining("a system account of the UnitSet");
    }
    assertThatThrownBy(() -> apply(unit, "+nosuchcommand", null))
        .isInstanceOf(PluginException.class)
        .hasMessageContaining("nosuchcommand");
    assertThat(apply(unit, RULES, null).message()).isEqualTo("user shop is unchanged");
  }

  private void isDropped(RedisUnit unit) {
    for (int repeated = 0; repeated < 2; repeated++) {
      new DropAclUser().run(new DropAclUser.Parameters("shop"), context(unit));
    }
    assertThatThrownBy(() -> unit.session("shop", "next")).hasMessageContaining("WRONGPASS");
    unit.box().own();
    unit.call("ACL", "LOAD");
    assertThatThrownBy(() -> unit.session("shop", "next")).hasMessageContaining("WRONGPASS");
  }

  private ActionResult apply(RedisUnit unit, String rules, @Nullable Boolean discardFormer) {
    return apply(unit, "shop", rules, discardFormer);
  }

  private ActionResult apply(
      RedisUnit unit, String name, String rules, @Nullable Boolean discardFormer) {
    return new ApplyAclUser()
        .run(
            new ApplyAclUser.Parameters(name, "shop", new Options(rules), discardFormer),
            context(unit));
  }

  private String password() {
    return Optional.ofNullable(secret.get("shop")).orElseThrow();
  }

  private RedisUnitContext context(RedisUnit unit) {
    return new RedisUnitContext(unit) {
      @Override
      public Optional<Password> secret(String key) {
        return Optional.ofNullable(secret.get(key)).map(Password::of);
      }
    };
  }
}
