name: upgrade-plugin
title: Upgrade a plugin
description: Activates another version of a plugin. No database restarts.
summary: Upgrade plugin ${parameters.plugin} in ${parameters.cluster} to ${parameters.version}
parameters:
  type: object
  required: [cluster, plugin, version]
  properties:
    cluster: {type: string, title: Cluster, x-picker: cluster}
    plugin: {type: string, title: Plugin, x-picker: plugin}
    version: {type: string, title: Version, examples: [1.2.0]}
    source:
      type: string
      title: Source
      description: An oci://, https:// or file:/// URL. Defaults to the current source. A bundled plugin has none.
    digest: {type: string, title: Digest, description: The SHA-256 of the zip., x-advanced: true}
steps:
  - name: check
    kind: check
    title: Check the plugin
    get: /clusters/${parameters.cluster}/plugins
    select:
      from: /items
      where: [{at: /id, equals: "${parameters.plugin}"}]
    require:
      - {exists: true, message: "Cluster ${parameters.cluster} has no plugin ${parameters.plugin}. Install it on the page Plugins."}
      - anyOf:
          - {at: /bundled, equals: false}
          - {value: "${parameters.source}", exists: true}
        message: ${parameters.plugin} is bundled with the runtime, so the new version needs a source.
  - name: install
    kind: apply
    title: Install the version over the bundled one
    when: [{value: "${steps.check.value.bundled}", equals: true}]
    method: POST
    path: /clusters/${parameters.cluster}/plugins
    body:
      id: ${parameters.plugin}
      version: ${parameters.version}
      source: ${parameters.source}
      digest: ${parameters.digest}
    remains: "The Plugin object still asks for ${parameters.version}. To go back to the bundled version, remove ${parameters.plugin} from cluster ${parameters.cluster} on the page Plugins."
  - name: upgrade
    kind: apply
    title: Change the version
    when: [{value: "${steps.check.value.bundled}", equals: false}]
    method: PATCH
    path: /clusters/${parameters.cluster}/plugins/${parameters.plugin}
    body:
      version: ${parameters.version}
      source: ${parameters.source}
      digest: ${parameters.digest}
    remains: "The Plugin object still asks for ${parameters.version}. To go back, roll ${parameters.plugin} back in cluster ${parameters.cluster} on the page Plugins."
  - name: active
    kind: await
    title: Wait until the new version is active
    get: /clusters/${parameters.cluster}/plugins
    select:
      from: /items
      where: [{at: /id, equals: "${parameters.plugin}"}]
    until:
      - {at: /state, equals: ready}
      - {at: /version, equals: "${value.desiredVersion}"}
    failIf: [{at: /state, equals: failed, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 24h
