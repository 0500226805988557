package io.upm.runtime.plugin.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.upm.api.PluginPackageSpec.SignaturePolicy;
import io.upm.host.archive.TckEvidence;
import io.upm.host.archive.TckReport;
import io.upm.host.archive.TckReport.Capability;
import io.upm.runtime.plugin.source.DesiredBuild;
import io.upm.runtime.plugin.source.PluginRejectedException;
import io.upm.runtime.plugin.source.PluginSource;
import io.upm.runtime.plugin.source.TckPolicy;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the rule that checks a plugin build against its TCK results. */
class TckRuleTest {
  private static final Set<Capability> ALL = EnumSet.allOf(Capability.class);
  private static final Set<Capability> LEAST = EnumSet.of(Capability.CONFIG, Capability.LIFECYCLE);
  private static final byte[] CONTENT = "report".getBytes(StandardCharsets.UTF_8);

  @Test
  void withoutAReportIsTakenUnlessOneIsRequired() {
    var none = new TckEvidence(Optional.empty(), "no TCK report", Optional.empty());

    assertThatCode(() -> check(TckPolicy.IF_PRESENT, none, ALL)).doesNotThrowAnyException();
    assertThat(refusal(TckPolicy.REQUIRED, none, LEAST))
        .isEqualTo("version 1.0.0 at oci://host/toy has no TCK report, and the policy is Required");
  }

  @Test
  void whatItCanDoMustBeProvenByAReportThatIsThere() {
    for (TckPolicy policy : TckPolicy.values()) {
      assertThatCode(() -> check(policy, proving(ALL), ALL)).doesNotThrowAnyException();
      assertThatCode(() -> check(policy, proving(ALL), LEAST)).doesNotThrowAnyException();
      assertThatCode(() -> check(policy, proving(LEAST), LEAST)).doesNotThrowAnyException();
      assertThat(refusal(policy, proving(LEAST), ALL))
          .contains(
              "has capabilities that its TCK report doesn't prove: actions, topology (config, life cyc");
    }
  }

  @Test
  void aSignedReportMustBeOfATrustedKey() throws GeneralSecurityException {
    KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    PublicKey other = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic();
    Signature signer = Signature.getInstance("Ed25519");
    signer.initSign(pair.getPrivate());
    signer.update(CONTENT);
    var signed = new TckEvidence.Signed(CONTENT, signer.sign());
    var evidence = new TckEvidence(proving(ALL).report(), "proven", Optional.of(signed));

    assertThatCode(() -> check(Map.of("us", other, "them", pair.getPublic()), evidence))
        .doesNotThrowAnyException();
    assertThatCode(() -> check(Map.of(), evidence))
        .as("where no key is trusted")
        .doesNotThrowAnyException();
    PluginRejectedException refusal =
        catchThrowableOfType(
            PluginRejectedException.class, () -> check(Map.of("us", other), evidence));
    assertThat(refusal.reason()).isEqualTo(PluginRejectedException.Reason.NOT_PROVEN);
    assertThat(refusal.sentence()).contains("matches no key that the runtime trusts");
  }

  private static TckEvidence proving(Set<Capability> capabilities) {
    var passed = new EnumMap<Capability, Integer>(Capability.class);
    capabilities.forEach(one -> passed.put(one, 3));
    var report = new TckReport("toy", "0.1.0", "sha256:1", passed);
    return new TckEvidence(Optional.of(report), report.sentence(), Optional.empty());
  }

  private static String refusal(TckPolicy policy, TckEvidence evidence, Set<Capability> has) {
    return catchThrowableOfType(PluginRejectedException.class, () -> check(policy, evidence, has))
        .sentence();
  }

  private static void check(TckPolicy policy, TckEvidence evidence, Set<Capability> has)
      throws PluginRejectedException {
    new TckRule(policy, new SignatureVerifier(Map.of())).check(desiredBuild(), evidence, has);
  }

  private static void check(Map<String, PublicKey> keys, TckEvidence evidence)
      throws PluginRejectedException {
    new TckRule(TckPolicy.REQUIRED, new SignatureVerifier(keys))
        .check(desiredBuild(), evidence, ALL);
  }

  private static DesiredBuild desiredBuild() {
    return new DesiredBuild(
        "toy",
        PluginSource.of("oci://host/toy", "1.0.0"),
        "1.0.0",
        Optional.empty(),
        false,
        SignaturePolicy.NONE,
        Optional.empty(),
        1);
  }
}
