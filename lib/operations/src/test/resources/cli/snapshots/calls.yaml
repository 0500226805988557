apiVersion: upm.syntropycloud.io/v1alpha1
kind: GrpcCall
metadata: {name: orders-0-next, namespace: shop, creationTimestamp: "2026-03-01T11:30:00Z"}
spec: {targetUnit: orders-0, type: engine, action: verify}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: GrpcCall
metadata: {name: orders-0-dump, namespace: shop, creationTimestamp: "2026-03-01T11:00:00Z"}
spec: {targetUnit: orders-0, type: engine, action: logical-backup}
status: {phase: Running, message: dumping tables, progress: {done: 40, total: 100, percent: 40, perSecond: 7, secondsLeft: 9}}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: GrpcCall
metadata: {name: orders-0-done, namespace: shop, creationTimestamp: "2026-03-01T10:00:00Z"}
spec: {targetUnit: orders-0, type: engine, action: logical-backup}
status: {phase: Succeeded, result: Success, message: done}
