package io.upm.spi.capability;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.validation.constraints.Pattern;
import org.junit.jupiter.api.Test;

class TargetSessionTest {
  /** Elasticsearch's node ids are in base64url. */
  @Test
  void idMayStartWithAHyphenButHasNoPath() throws NoSuchMethodException {
    String allowed = TargetSession.class.getMethod("session").getAnnotation(Pattern.class).regexp();

    assertThat("-28dCu57Shq-9D668exwMA:236@1799536000000").matches(allowed);
    assertThat("node/_cancel?actions=*").doesNotMatch(allowed);
  }
}
