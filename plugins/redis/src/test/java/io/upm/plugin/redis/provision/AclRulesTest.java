package io.upm.plugin.redis.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.PluginException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AclRulesTest {
  @ParameterizedTest
  @CsvSource({
    "~orders:* +get  +set, ~orders:* +get +set",
    "allkeys &news +@read -keys, allkeys &news +@read -keys -@admin",
    "~* +@all +role -@dangerous +slowlog|get, "
        + "~* +@all +role -@dangerous +slowlog|get -@admin +role +slowlog|get",
    "(%R~a:* +@all) ~b +get (~c +get), ~b +get (%R~a:* +@all -@admin) (~c +get)",
    "~* +cluster +client|list, ~* +cluster +client|list -@admin +client|list",
  })
  void whatUsersKnowIsTakenAndAdministrationLeftOut(String text, String words) {
    assertThat(String.join(" ", AclRules.parse(text))).isEqualTo(words);
  }

  @ParameterizedTest
  @ValueSource(strings = {">secret", "nopass", "off", "#12", "reset", "orders:*", "(~a", "+get,"})
  void whatIsNoRuleIsRefusedWithWhatIsAllowed(String text) {
    assertThatThrownBy(() -> AclRules.parse("~* " + text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageMatching(".*(parenthesis|none of keys as ~orders:\\*, .*)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"+@admin", "+config", "+CONFIG|SET", "+acl|setuser", "+replicaof", "+shutdown"})
  void whatSteersAServerIsLeftToUpm(String text) {
    assertThatThrownBy(() -> AclRules.parse("~* " + text)).hasMessageContaining("reserved for UPM");
  }

  /** Users are used to putting the password into the ACL rules. */
  @Test
  void aPasswordIsNotRepeated() {
    var options = new ApplyAclUser.Options("on >secret ~* +@all");
    var wanted = new ApplyAclUser.Parameters("shop", "key", options, null);

    assertThat(AclRules.containsPassword("~a>b &c#d (%R~e +get)")).isFalse();
    assertThatThrownBy(wanted::rules)
        .isInstanceOf(PluginException.class)
        .hasMessageContaining("put it in the Secret")
        .hasMessageNotContaining("secret ");
  }

  @Test
  void aMinusNeedsNoPermission() {
    assertThat(AclRules.parse("+@all -config -acl|setuser")).contains("-config");
  }

  @ParameterizedTest
  @CsvSource({
    "+@all, true",
    "&* +@read +@write, true",
    "~* resetkeys +get, true",
    "(+get), true",
    "~orders:* +get, false",
    "ALLKEYS +get, false",
    "+get (%R~stock:* +get), false",
    "&news -@all +@pubsub +ping, false"
  })
  void rulesWithoutKeysGetAWarning(String rules, boolean warns) {
    var user = new ApplyAclUser.Parameters("shop", "key", new ApplyAclUser.Options(rules), null);

    assertThat(user.warning().contains("no keys")).isEqualTo(warns);
  }

  @Test
  void aMistypedCategoryIsRefusedButThatOfAModuleIsNot() {
    assertThatThrownBy(() -> AclRules.parse("~a:* +@raed"))
        .hasMessage("@raed is no category; use @read");
    assertThat(AclRules.parse("+@READ +@json +@search +@bloom +@cms +@topk")).contains("+@json");
  }
}
