package io.upm.runtime.connection;

import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ProxySpec;
import io.upm.api.UnitSet;
import io.upm.runtime.kube.ClusterDomain;
import io.upm.runtime.kube.ForeignObjectException;
import io.upm.runtime.pki.ServerCa;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Maintains a UnitSet's CA, the certificate of its engine, and a copy of the CA's certificate for
 * applications.
 */
public final class ServerCertificates {
  private static final String CONTENT = "certificate";

  private final GeneratedSecrets secrets;
  private final InstantSource clock;
  private final String domain = ClusterDomain.detect();

  public ServerCertificates(GeneratedSecrets secrets, InstantSource clock) {
    this.secrets = secrets;
    this.clock = clock;
  }

  /**
   * Creates the Secrets, and issues a certificate if it is due or has other names than the spec.
   */
  public void ensure(UnitSet set) {
    ensure(set, issued -> ServerCa.hasNames(issued, names(set)));
  }

  /** Like {@link #ensure}, but a change of the spec is no reason for a new certificate. */
  public void renew(UnitSet set) {
    ensure(set, _ -> true);
  }

  private void ensure(UnitSet set, Predicate<Map<String, String>> matchesSpec) {
    String name = set.getMetadata().getName();
    ServerCa ca = ensureCa(set);
    String server = Names.serverCertificateSecret(name);
    Optional<Secret> live = secrets.findGenerated(set, server);
    Map<String, String> values =
        live.map(GeneratedSecrets::values)
            .filter(ca::isCurrent)
            .filter(matchesSpec)
            .orElseGet(() -> ca.issue(name, names(set)));
    secrets.apply(GeneratedSecrets.build(set, server, CONTENT, values), live);
    String published = Names.caCertificateSecret(name);
    secrets.apply(
        GeneratedSecrets.build(
            set, published, CONTENT, Map.of(Names.KEY_CA_CERTIFICATE, ca.certificate())),
        secrets.findGenerated(set, published));
  }

  private ServerCa ensureCa(UnitSet set) {
    String name = Names.caSecret(set.getMetadata().getName());
    Secret live =
        secrets
            .findGenerated(set, name)
            .orElseGet(() ->
                secrets.create(
                    GeneratedSecrets.build(set, name, CONTENT, ServerCa.newRoot(clock.instant()))));
    secrets.extend(live, Map.of(), List.of(Owners.reference(set)));
    try {
      return new ServerCa(GeneratedSecrets.values(live), clock);
    } catch (IllegalArgumentException e) {
      throw new ForeignObjectException(live);
    }
  }

  /**
   * The names don't depend on the number of units. Only this set's clients trust the CA, so a
   * wildcard for the units' Services is safe.
   */
  private List<String> names(UnitSet set) {
    String name = set.getMetadata().getName();
    String namespace = set.getMetadata().getNamespace();
    var names = new ArrayList<>(List.of("localhost", "127.0.0.1"));
    for (String owner : List.of(name, name + ProxySpec.SUFFIX)) {
      String headless = Names.headlessService(owner);
      for (String host :
          List.of(
              Names.readWriteService(owner),
              owner + "-readonly",
              Names.service(owner),
              headless,
              "*." + headless)) {
        String service = host + "." + namespace + ".svc";
        names.addAll(List.of(host, host + "." + namespace, service, service + "." + domain));
      }
    }
    names.addAll(List.of("*." + namespace + ".svc", "*." + namespace + ".svc." + domain));
    Optional.ofNullable(set.getSpec().tls()).ifPresent(tls -> names.addAll(tls.hosts()));
    return names;
  }
}
