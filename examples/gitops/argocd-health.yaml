# Health checks for Argo CD; see docs/operate/gitops-health.md. This is a patch, so don't apply it:
#   kubectl -n argocd patch configmap argocd-cm --type merge --patch-file argocd-health.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
  resource.customizations.health.upm.syntropycloud.io_UnitSet: |
    local status = obj.status or {}
    if status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "The UPM runtime has not observed this spec yet."}
    end
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready = conditions.Ready or {}
    local degraded = conditions.Degraded or {}
    local progressing = conditions.Progressing or {}
    if degraded.status == "True" then
      return {status = "Degraded", message = degraded.message}
    end
    -- With OnDelete, the rollout waits for a person.
    if progressing.status == "True" and progressing.reason ~= "OnDelete" then
      return {status = "Progressing", message = progressing.message}
    end
    -- Not "Suspended", for which a sync wave would keep waiting.
    if ready.reason == "Hibernated" then
      return {status = "Healthy", message = ready.message}
    end
    if ready.status ~= "True" then
      return {status = "Progressing", message = ready.message}
    end
    if progressing.reason == "Deferred" or progressing.reason == "OnDelete" then
      return {status = "Healthy", message = progressing.message}
    end
    return {status = "Healthy", message = ready.message}

  resource.customizations.health.upm.syntropycloud.io_Backup: &byPhase |
    local status = obj.status or {}
    local health = {Succeeded = "Healthy", Failed = "Degraded", Cancelled = "Degraded"}
    return {status = health[status.phase or "Pending"] or "Progressing", message = status.message}
  resource.customizations.health.upm.syntropycloud.io_GrpcCall: *byPhase

  resource.customizations.health.upm.syntropycloud.io_Database: &byReady |
    local status = obj.status or {}
    if status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "The UPM runtime has not observed this spec yet."}
    end
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready = conditions.Ready or {}
    if ready.status == "True" then
      return {status = "Healthy", message = ready.message}
    end
    local failures = {Failed = true, Invalid = true, InvalidSpec = true, HelpNeeded = true}
    if failures[ready.reason or ""] then
      return {status = "Degraded", message = ready.message}
    end
    return {status = "Progressing", message = ready.message}
  resource.customizations.health.upm.syntropycloud.io_DatabaseUser: *byReady
  resource.customizations.health.upm.syntropycloud.io_BackupSchedule: *byReady
  resource.customizations.health.upm.syntropycloud.io_Project: *byReady

  resource.customizations.health.platform.upm.syntropycloud.io_Clone: |
    local status = obj.status or {}
    if status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "The UPM runtime has not observed this spec yet."}
    end
    local health = "Progressing"
    for _, condition in ipairs(status.conditions or {}) do
      if condition.type == "Copied" and condition.status == "False" and status.phase ~= "Expired" then
        return {status = "Degraded", message = status.message}
      end
      if condition.status == "True" and (condition.type == "Copied" or condition.type == "Expired") then
        health = "Healthy"
      end
    end
    return {status = health, message = status.message}

  resource.customizations.health.upm.syntropycloud.io_Plugin: |
    local status = obj.status or {}
    if status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "The UPM runtime has not observed this spec yet."}
    end
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready = conditions.Ready or {}
    if ready.status == "True" then
      return {status = "Healthy", message = ready.message}
    end
    -- The runtime repeats a failed download.
    if ready.status == "False" and ready.reason ~= "FetchFailed" then
      return {status = "Degraded", message = ready.message}
    end
    return {status = "Progressing", message = ready.message}
