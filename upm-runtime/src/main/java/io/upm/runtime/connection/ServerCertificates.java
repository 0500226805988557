package io.upm.runtime.connection;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ProxySpec;
import io.upm.api.UnitSet;
import io.upm.runtime.kube.ClusterDomain;
import io.upm.runtime.kube.ForeignObjectException;
import io.upm.runtime.kube.SecretData;
import io.upm.runtime.pki.CaRotation;
import io.upm.runtime.pki.ServerCa;
import io.upm.spi.topology.NodeTls;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Maintains a UnitSet's CA, the certificate of its engine, and a copy of the CA's certificate for
 * applications.
 */
public final class ServerCertificates {
  private static final String CONTENT = "certificate";

  /** With this file beside the certificate, replicas and the runtime verify it. */
  private static final String VERIFY_PEERS = NodeTls.VERIFY_PEERS;

  private final KubernetesClient client;
  private final GeneratedSecrets secrets;
  private final InstantSource clock;
  private final String domain = ClusterDomain.detect();

  /**
   * The state of a set's certificates.
   *
   * @param ca the CA's Secret as it was read or created
   * @param trusted the CA certificates that clients must trust, in PEM
   */
  public record Issued(Secret ca, String trusted) {
    /** Omits the key. */
    @Override
    public String toString() {
      return ca.getMetadata().getName();
    }
  }

  public ServerCertificates(
      KubernetesClient client, GeneratedSecrets secrets, InstantSource clock) {
    this.client = client;
    this.secrets = secrets;
    this.clock = clock;
  }

  /**
   * Creates the Secrets, and issues a certificate if it is due or has other names than the spec.
   *
   * @param peerCas the CAs of other sets that its units verify, in PEM; empty to keep the last ones
   * @param problems gets the message for an invalid request to rotate the CA
   */
  public Issued ensure(UnitSet set, Optional<String> peerCas, Consumer<String> problems) {
    return ensure(
        set,
        peerCas,
        ensureCa(set),
        root -> CaRotation.advance(client, root, clock.instant(), problems),
        issued -> ServerCa.hasNames(issued, names(set)));
  }

  /**
   * Like {@link #ensure}, but a change of the spec is no reason for a new certificate. A rotation
   * of the CA waits, because the connection Secret of a halted set is not updated.
   */
  public Issued renew(UnitSet set, Optional<String> peerCas) {
    return ensure(set, peerCas, ensureCa(set), root -> root, _ -> true);
  }

  private Issued ensure(
      UnitSet set,
      Optional<String> peerCas,
      Secret root,
      UnaryOperator<Secret> rotate,
      Predicate<Map<String, String>> matchesSpec) {
    String name = set.getMetadata().getName();
    ServerCa ca;
    try {
      ca = new ServerCa(SecretData.values(rotate.apply(root)), clock);
    } catch (IllegalArgumentException e) {
      throw new ForeignObjectException(root);
    }
    Map<String, String> written =
        write(
            set,
            Names.serverCertificateSecret(name),
            stored -> {
              Map<String, String> current =
                  stored
                      .filter(ca::isCurrent)
                      .filter(matchesSpec)
                      .orElseGet(() -> ca.issue(name, names(set)));
              var values = new TreeMap<>(ca.withPeerCas(current, peerCas, stored.orElse(Map.of())));
              values.put(VERIFY_PEERS, "true");
              return values;
            });
    var issued = new Issued(root, ca.trustedBy(written));
    write(
        set,
        Names.caCertificateSecret(name),
        _ -> Map.of(Names.KEY_CA_CERTIFICATE, issued.trusted()));
    return issued;
  }

  /**
   * @param values derives the desired values from the stored ones
   * @return the values that the Secret has now
   */
  private Map<String, String> write(
      UnitSet set,
      String name,
      Function<Optional<Map<String, String>>, Map<String, String>> values) {
    var written = new TreeMap<String, String>();
    Function<Optional<Secret>, Secret> desired =
        live -> {
          written.clear();
          written.putAll(values.apply(live.map(SecretData::values)));
          return GeneratedSecrets.build(set, name, CONTENT, written);
        };
    if (!secrets.createForNewOwner(set, () -> desired.apply(Optional.empty()))) {
      Optional<Secret> live = secrets.findGenerated(set, name);
      secrets.apply(desired.apply(live), live);
    }
    return written;
  }

  private Secret ensureCa(UnitSet set) {
    String name = Names.caSecret(set.getMetadata().getName());
    Secret live =
        secrets
            .findGenerated(set, name)
            .orElseGet(() ->
                secrets.create(
                    GeneratedSecrets.build(set, name, CONTENT, ServerCa.newRoot(clock.instant()))));
    secrets.extend(live, Map.of(), List.of(Owners.reference(set)));
    return live;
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
