package io.upm.plugin.kafka.embedded;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;

/**
 * Limits where the superuser may connect from. Kafka's SCRAM server doesn't know a client's
 * address, so the login itself succeeds. The connection then gets a principal that has no
 * privileges.
 */
public final class ClientPrincipals extends DefaultKafkaPrincipalBuilder implements Configurable {
  private String superuser = "";
  private boolean outside;
  private String networks = "";

  public ClientPrincipals() {
    super(null, null);
  }

  @Override
  public void configure(Map<String, ?> configs) {
    superuser = Objects.requireNonNull(configs.get("upm.superuser.name")).toString();
    outside = "true".equals(configs.get("upm.superuser.outside"));
    networks = Objects.requireNonNull(configs.get("upm.superuser.networks")).toString();
  }

  @Override
  public KafkaPrincipal build(AuthenticationContext context) {
    KafkaPrincipal principal = super.build(context);
    return principal.getName().equals(superuser) && !isAllowed(context)
        ? new KafkaPrincipal("SuperuserFromForbiddenAddress", superuser)
        : principal;
  }

  private boolean isAllowed(AuthenticationContext context) {
    if (!outside && context.listenerName().startsWith("OUTSIDE")) {
      return false;
    }
    InetAddress client = context.clientAddress();
    try {
      for (String network : networks.split(",", -1)) {
        if (network.isEmpty() || contains(network, client)) {
          return true;
        }
      }
      return client.isLoopbackAddress() || NetworkInterface.getByInetAddress(client) != null;
    } catch (SocketException | UnknownHostException e) {
      return false;
    }
  }

  /** The agent passes only literal addresses with a prefix length, so nothing is looked up. */
  private static boolean contains(String network, InetAddress client) throws UnknownHostException {
    String[] parts = network.split("/", 2);
    byte[] base = InetAddress.getByName(parts[0]).getAddress();
    byte[] address = client.getAddress();
    int hostBits = base.length * Byte.SIZE - Integer.parseInt(parts[1]);
    return base.length == address.length
        && new BigInteger(1, base).xor(new BigInteger(1, address)).bitLength() <= hostBits;
  }
}
