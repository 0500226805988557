package io.upm.spi.topology;

/**
 * A network operation on one node. It opens the connections that it needs, and closes them again.
 */
@FunctionalInterface
public interface NodeCall<T> {
  /**
   * Runs the operation.
   *
   * @throws Exception any failure makes the node unknown in a read, or fails the step in a write
   */
  T on(Node node) throws Exception;
}
