package io.upm.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class AgentErrorsTest {
  @Test
  void aBusyNodeIsNotBlamedOnCertificates() {
    assertThat(about("handshake timed out after 10000ms")).startsWith("it does not answer in time");
    assertThat(about("unknown certificate")).startsWith("its certificate was not accepted");
  }

  private static String about(String failure) {
    return AgentErrors.of(
        Status.UNAVAILABLE.withCause(new SSLHandshakeException(failure)).asException());
  }
}
