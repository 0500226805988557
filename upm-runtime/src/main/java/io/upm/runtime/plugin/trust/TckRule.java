package io.upm.runtime.plugin.trust;

import io.upm.host.archive.TckEvidence;
import io.upm.host.archive.TckReport;
import io.upm.host.archive.TckReport.Capability;
import io.upm.runtime.plugin.source.DesiredBuild;
import io.upm.runtime.plugin.source.PluginRejectedException;
import io.upm.runtime.plugin.source.PluginRejectedException.Reason;
import io.upm.runtime.plugin.source.TckPolicy;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Rejects a build that has a capability that its TCK report does not prove. */
public final class TckRule {
  private final TckPolicy policy;
  private final SignatureVerifier signatures;

  public TckRule(TckPolicy policy, SignatureVerifier signatures) {
    this.policy = policy;
    this.signatures = signatures;
  }

  /**
   * Checks a build's report against the policy.
   *
   * @param capabilities the build's capabilities
   */
  public void check(DesiredBuild desired, TckEvidence evidence, Set<Capability> capabilities)
      throws PluginRejectedException {
    if (evidence.report().isEmpty()) {
      if (policy == TckPolicy.REQUIRED) {
        throw rejection(
            desired, "has %s, and the policy is Required".formatted(evidence.sentence()));
      }
      return;
    }
    if (evidence.signed().isPresent() && !signatures.isTrusted(evidence.signed().get())) {
      throw rejection(
          desired, "has a TCK report whose signature matches no key that the runtime trusts");
    }
    TckReport report = evidence.report().get();
    List<String> unproven =
        new TreeSet<>(capabilities)
            .stream().filter(one -> !report.proves(one)).map(Capability::word).toList();
    if (!unproven.isEmpty()) {
      throw rejection(
          desired,
          "has capabilities that its TCK report doesn't prove: %s (%s)"
              .formatted(String.join(", ", unproven), report.sentence()));
    }
  }

  private static PluginRejectedException rejection(DesiredBuild desired, String reason) {
    return new PluginRejectedException(
        Reason.NOT_PROVEN,
        "version %s at %s %s".formatted(desired.version(), desired.source().text(), reason));
  }
}
