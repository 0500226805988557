package io.upm.plugin.redis;

/** The example manifests of the documentation. */
final class RedisDocumented {
  private RedisDocumented() {}

  static String replication() {
    return """
    apiVersion: upm.syntropycloud.io/v1alpha1
    kind: RedisReplication
    metadata:
      name: redis-replication
      namespace: default
    spec:
      secret:
        name: redis-secret
        redis: redis
      source:
        name: redis-0
        host: redis-0.redis-headless-svc.default
        port: 6379
      replica:
        - name: redis-1
          host: redis-1.redis-headless-svc.default
          port: 6379
          announceHost: 192.0.2.7
          announcePort: 30679
        - name: redis-2
          host: redis-2.redis-headless-svc.default
          port: 6379
          isolated: true
      service:
        type: NodePort
    """;
  }

  static String cluster() {
    return """
    apiVersion: upm.syntropycloud.io/v1alpha1
    kind: RedisCluster
    metadata:
      name: redis-cluster
      namespace: default
    spec:
      secret:
        name: redis-secret
        redis: redis
      members:
        shard-a:
          - name: redis-0
            host: redis-0.redis-headless-svc.default
            port: 6379
          - name: redis-1
            host: redis-1.redis-headless-svc.default
            port: 6379
        shard-b:
          - name: redis-2
            host: redis-2.redis-headless-svc.default
            port: 6379
          - name: redis-3
            host: redis-3.redis-headless-svc.default
            port: 6379
        shard-c:
          - name: redis-4
            host: redis-4.redis-headless-svc.default
            port: 6379
          - name: redis-5
            host: redis-5.redis-headless-svc.default
            port: 6379
    """;
  }
}
