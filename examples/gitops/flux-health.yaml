# Health checks for Flux 2.5 or later; see docs/operate/gitops-health.md.
# Flux first compares status.observedGeneration. It then evaluates "failed" and "current", and waits if neither is true.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: databases
  namespace: flux-system
spec:
  sourceRef: {kind: GitRepository, name: flux-system}
  path: ./databases
  interval: 10m
  prune: false
  wait: true
  timeout: 30m
  healthCheckExprs:
    - apiVersion: upm.syntropycloud.io/v1alpha2
      kind: UnitSet
      failed: status.conditions.exists(c, c.type == 'Degraded' && c.status == 'True')
      current: >-
        status.conditions.exists(c, c.type == 'Ready' && (c.status == 'True' || c.reason == 'Hibernated')) &&
        !status.conditions.exists(c, c.type == 'Progressing' && c.status == 'True' && c.reason != 'OnDelete')
    - apiVersion: upm.syntropycloud.io/v1alpha1
      kind: Backup
      failed: status.phase == 'Failed'
      current: status.phase == 'Succeeded'
    - apiVersion: upm.syntropycloud.io/v1alpha1
      kind: GrpcCall
      failed: status.phase in ['Failed', 'Cancelled']
      current: status.phase == 'Succeeded'
    - apiVersion: upm.syntropycloud.io/v1alpha1
      kind: Database
      failed: status.conditions.exists(c, c.type == 'Ready' && c.reason in ['Failed', 'Invalid'])
      current: status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
    - apiVersion: upm.syntropycloud.io/v1alpha1
      kind: DatabaseUser
      failed: status.conditions.exists(c, c.type == 'Ready' && c.reason in ['Failed', 'Invalid'])
      current: status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
    - apiVersion: upm.syntropycloud.io/v1alpha1
      kind: BackupSchedule
      failed: status.conditions.exists(c, c.type == 'Ready' && c.reason in ['Failed', 'Invalid'])
      current: status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
    - apiVersion: platform.upm.syntropycloud.io/v1alpha1
      kind: Clone
      failed: status.conditions.exists(c, c.type == 'Copied' && c.status == 'False') && status.phase != 'Expired'
      current: status.conditions.exists(c, c.type in ['Copied', 'Expired'] && c.status == 'True')
    - apiVersion: upm.syntropycloud.io/v1alpha2
      kind: Project
      failed: status.conditions.exists(c, c.type == 'Ready' && c.reason in ['Failed', 'InvalidSpec', 'HelpNeeded'])
      current: status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
    - apiVersion: upm.syntropycloud.io/v1alpha1
      kind: Plugin
      failed: status.conditions.exists(c, c.type == 'Ready' && c.status == 'False' && c.reason != 'FetchFailed')
      current: status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
