package io.upm.acceptance.node.kafka;

import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.clients.TransactionalClients;
import io.upm.testkit.scenario.Bystander;

/** Takes {@link TransactionalClients} through a walk. A crash must not harm them either. */
final class KafkaBystander implements Bystander {
  private final TransactionalClients clients;

  KafkaBystander(KafkaClients superuser) throws Exception {
    clients = new TransactionalClients(superuser);
  }

  @Override
  public void beforeStep(Step step) {
    if (step.has(Trait.STOPPED_CONSUMERS)) {
      clients.stopConsumer();
    }
  }

  @Override
  public void resume() {
    clients.startConsumer();
  }

  @Override
  public void verify(Outcome outcome) {
    clients.awaitExactlyOnce();
  }

  @Override
  public String summary() {
    return clients.summary();
  }

  @Override
  public void close() {
    clients.close();
  }
}
