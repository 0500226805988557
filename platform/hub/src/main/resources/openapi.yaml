openapi: 3.1.0
info:
  title: UPM hub
  version: '1'
  license: {name: Apache-2.0, identifier: Apache-2.0}
  description: Manages the databases that UPM runs. Authenticate with an API token. A request with the session cookie that is not a GET, and every
    login, also needs the header X-Requested-With.
servers:
  - {url: /api/v1}
security:
  - token: []
  - session: []
paths:
  /session:
    get:
      operationId: getSession
      tags: [Session]
      summary: Returns who is signed in, and the ways to sign in.
      security: []
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SessionState'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: signIn
      tags: [Session]
      summary: Signs in with a password.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Login'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Me'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: signOut
      tags: [Session]
      summary: Signs out.
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /session/link:
    post:
      operationId: signInWithLink
      tags: [Session]
      summary: Signs in with a one-time link.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LinkLogin'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Me'}
        default: {$ref: '#/components/responses/Problem'}
  /session/oidc:
    get:
      operationId: startOidc
      tags: [Session]
      summary: Redirects to the OIDC provider.
      security: []
      parameters:
        - name: next
          in: query
          description: The console's path to return to.
          schema: {type: string}
      responses:
        '302': {description: A redirect.}
        default: {$ref: '#/components/responses/Problem'}
  /session/oidc/callback:
    get:
      operationId: finishOidc
      tags: [Session]
      summary: Completes an OIDC login. A failure redirects to /login?error=REASON.
      description: REASON is expired, denied, provider, conflict or disabled.
      security: []
      parameters:
        - name: code
          in: query
          description: The authorization code.
          schema: {type: string}
        - name: state
          in: query
          description: The state of the request.
          schema: {type: string}
      responses:
        '302': {description: A redirect.}
        default: {$ref: '#/components/responses/Problem'}
  /me:
    get:
      operationId: getMe
      tags: [Session]
      summary: Returns the current user.
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Me'}
        default: {$ref: '#/components/responses/Problem'}
  /me/password:
    put:
      operationId: changePassword
      tags: [Session]
      summary: Changes the password, and ends all other sessions.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PasswordChange'}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /me/permissions:
    get:
      operationId: getPermissions
      tags: [Session]
      summary: Returns what the current user may do.
      parameters:
        - name: cluster
          in: query
          description: Defaults to the hub's own cluster.
          schema: {type: string}
        - name: project
          in: query
          description: Defaults to all projects.
          schema: {type: string}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Permissions'}
        default: {$ref: '#/components/responses/Problem'}
  /me/changes/{id}:
    get:
      operationId: getChangeOutcome
      tags: [Session]
      summary: Returns how a change of the current user has ended. The id is that of a Change with the state started.
      parameters:
        - {$ref: '#/components/parameters/id'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangeOutcome'}
        default: {$ref: '#/components/responses/Problem'}
  /me/sessions:
    get:
      operationId: listSessions
      tags: [Session]
      summary: Lists the sessions.
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SessionList'}
        default: {$ref: '#/components/responses/Problem'}
  /me/sessions/{id}:
    delete:
      operationId: revokeSession
      tags: [Session]
      summary: Ends a session.
      parameters:
        - {$ref: '#/components/parameters/id'}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /me/tokens:
    get:
      operationId: listTokens
      tags: [Session]
      summary: Lists the API tokens.
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TokenList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createToken
      tags: [Session]
      summary: Creates an API token.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewToken'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Token'}
        default: {$ref: '#/components/responses/Problem'}
  /me/tokens/{id}:
    delete:
      operationId: revokeToken
      tags: [Session]
      summary: Revokes an API token.
      parameters:
        - {$ref: '#/components/parameters/id'}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /users:
    get:
      operationId: listUsers
      tags: [Users]
      summary: Lists the accounts.
      parameters:
        - {$ref: '#/components/parameters/filter'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UserList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createUser
      tags: [Users]
      summary: Creates a local account.
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/confirm'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewUser'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
        default: {$ref: '#/components/responses/Problem'}
  /users/{user}:
    patch:
      operationId: changeUser
      tags: [Users]
      summary: Changes an account.
      parameters:
        - {$ref: '#/components/parameters/user'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UserChange'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteUser
      tags: [Users]
      summary: Deletes an account with its roles, sessions and tokens.
      parameters:
        - {$ref: '#/components/parameters/user'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /users/{user}/sessions:
    delete:
      operationId: revokeUserSessions
      tags: [Users]
      summary: Ends all sessions of an account, and revokes its tokens.
      parameters:
        - {$ref: '#/components/parameters/user'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /groups:
    get:
      operationId: listGroups
      tags: [Users]
      summary: Lists the groups.
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GroupList'}
        default: {$ref: '#/components/responses/Problem'}
  /groups/{group}:
    put:
      operationId: setGroupMembers
      tags: [Users]
      summary: Sets the members of a local group. A group exists while it has members or rights.
      parameters:
        - {$ref: '#/components/parameters/group'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GroupMembers'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Group'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteGroup
      tags: [Users]
      summary: Revokes the roles that the hub has granted to a group, and removes its members.
      parameters:
        - {$ref: '#/components/parameters/group'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /role-bindings:
    get:
      operationId: listRoleBindings
      tags: [Users]
      summary: Lists the roles that the caller may see.
      parameters:
        - name: cluster
          in: query
          description: Only this cluster.
          schema: {type: string}
        - name: project
          in: query
          description: Only this project.
          schema: {type: string}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RoleBindingList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: grantRole
      tags: [Users]
      summary: Grants a role. Nobody can grant more than they have.
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRoleBinding'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /role-bindings/{id}:
    delete:
      operationId: revokeRole
      tags: [Users]
      summary: Revokes a role.
      parameters:
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters:
    get:
      operationId: listClusters
      tags: [Fleet]
      summary: Lists the clusters.
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: addCluster
      tags: [Fleet]
      summary: Registers a cluster, and returns the token with which its link joins.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewCluster'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JoinToken'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}:
    patch:
      operationId: changeCluster
      tags: [Fleet]
      summary: Replaces a cluster's labels.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ClusterChange'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cluster'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeCluster
      tags: [Fleet]
      summary: Disconnects a cluster and refuses its link from then on. Its databases keep running. Confirm with its name.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/join-token:
    post:
      operationId: renewJoinToken
      tags: [Fleet]
      summary: Returns a new join token. The link that uses it replaces the previous one.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JoinToken'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/nodes:
    get:
      operationId: listNodes
      tags: [Fleet]
      summary: Lists the nodes.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NodeList'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/storage-classes:
    get:
      operationId: listStorageClasses
      tags: [Fleet]
      summary: Lists the storage classes.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StorageClassList'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/engines:
    get:
      operationId: listEngines
      tags: [Fleet]
      summary: Lists the engines of the active plugins.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EngineList'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/engines/{engine}:
    get:
      operationId: getEngine
      tags: [Fleet]
      summary: Returns an engine with its parameters.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/engine'}
        - name: pluginVersion
          in: query
          description: Defaults to the active version.
          schema: {type: string}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Engine'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/plugins:
    get:
      operationId: listPlugins
      tags: [Fleet]
      summary: Lists the plugins.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PluginList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: installPlugin
      tags: [Fleet]
      summary: Installs a plugin.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPlugin'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/plugins/{id}:
    patch:
      operationId: upgradePlugin
      tags: [Fleet]
      summary: Upgrades a plugin. The plan shows the impact on each UnitSet.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PluginUpgrade'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removePlugin
      tags: [Fleet]
      summary: Removes a plugin. This needs confirmation if UnitSets use it.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/plugins/{id}/rollback:
    post:
      operationId: rollBackPlugin
      tags: [Fleet]
      summary: Rolls a plugin back to a cached version.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PluginRollback'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /projects:
    get:
      operationId: listProjects
      tags: [Fleet]
      summary: Lists the projects that the caller may see.
      parameters:
        - name: cluster
          in: query
          description: Only this cluster.
          schema: {type: string}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProjectList'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects:
    post:
      operationId: createProject
      tags: [Fleet]
      summary: Creates a project.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewProject'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}:
    patch:
      operationId: changeProject
      tags: [Fleet]
      summary: Protects a project or changes its labels.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProjectChange'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteProject
      tags: [Fleet]
      summary: Deletes a Project object. Its namespace and databases are kept.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /coverage:
    get:
      operationId: listCoverage
      tags: [Databases]
      summary: Lists the backup coverage of the UnitSets of all clusters, the unprotected first.
      description: The filter has the keys cluster, project, name, engine and state.
      parameters:
        - {$ref: '#/components/parameters/filter'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CoverageList'}
        default: {$ref: '#/components/responses/Problem'}
  /problems:
    get:
      operationId: listProblems
      tags: [Databases]
      summary: Returns counts by health, and the problems, worst first.
      parameters:
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProblemList'}
        default: {$ref: '#/components/responses/Problem'}
  /unitsets:
    get:
      operationId: listUnitSets
      tags: [Databases]
      summary: Lists the UnitSets of all clusters.
      description: The filter has the keys cluster, project, engine and health.
      parameters:
        - {$ref: '#/components/parameters/filter'}
        - name: sort
          in: query
          description: name, project, cluster, engine, version, health (the default), units, storageSize, lastBackup or created. The prefix -
            reverses the order.
          schema: {type: string}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnitSetList'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets:
    post:
      operationId: createUnitSet
      tags: [Databases]
      summary: Creates a database.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewUnitSet'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}:
    get:
      operationId: getUnitSet
      tags: [Databases]
      summary: Returns the status, or the object itself as YAML.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnitSetDetail'}
            application/yaml:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: patchUnitSet
      tags: [Databases]
      summary: Changes the spec.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UnitSetPatch'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteUnitSet
      tags: [Databases]
      summary: Deletes a UnitSet.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - name: deleteVolumes
          in: query
          description: Also deletes the PVCs with all data.
          schema: {type: boolean}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/plan:
    post:
      operationId: planUnitSet
      tags: [Databases]
      summary: Previews a change of the spec.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UnitSetPatch'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/operations:
    get:
      operationId: listOperations
      tags: [Databases]
      summary: Lists what can be done now, and what was done.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OperationList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: startOperation
      tags: [Databases]
      summary: Starts an operation.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewOperation'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/operations/{id}:
    delete:
      operationId: cancelOperation
      tags: [Databases]
      summary: Cancels a running action.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/events:
    get:
      operationId: listEvents
      tags: [Databases]
      summary: Returns the latest 200 entries of the timeline, newest first.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/parameters:
    get:
      operationId: listParameters
      tags: [Databases]
      summary: Lists the parameters of the engine's version.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ParameterList'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: changeParameters
      tags: [Databases]
      summary: Changes parameters.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ParameterChange'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/connection:
    get:
      operationId: getConnection
      tags: [Databases]
      summary: Returns how to connect.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Connection'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/connection/reveal:
    post:
      operationId: revealCredentials
      tags: [Databases]
      summary: Returns a connection Secret with its password. This is audited.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Reveal'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Credentials'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/units/{unit}/logs:
    get:
      operationId: getLogs
      tags: [Databases]
      summary: Returns a unit's log.
      description: Passwords are masked. So are statements and values, unless the caller may operate or develop.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/unit'}
        - name: tail
          in: query
          description: Number of last lines, from 1 to 5000. Defaults to 500.
          schema: {type: integer}
        - name: since
          in: query
          description: Only lines after this time.
          schema: {type: string}
        - name: source
          in: query
          description: all (the default), agent, engine or the name of a log file.
          schema: {type: string}
        - name: previous
          in: query
          description: The log from before the container's last restart.
          schema: {type: boolean}
        - name: follow
          in: query
          description: Streams one LogLine per line, as application/x-ndjson, for up to an hour.
          schema: {type: boolean}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LogLineList'}
            application/x-ndjson:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /load:
    get:
      operationId: listLoad
      tags: [Databases]
      summary: Returns the CPU, memory, connections and used storage of UnitSets.
      description: It waits at most 2 s for their agents. UnitSets that don't exist, or that the caller may not view, are left out.
      parameters:
        - name: unitSets
          in: query
          required: true
          description: Up to 50 names as CLUSTER/PROJECT/NAME, separated by commas.
          schema: {type: string}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoadList'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/units/{unit}/metrics:
    get:
      operationId: getMetrics
      tags: [Databases]
      summary: Returns a unit's metrics.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/unit'}
        - name: range
          in: query
          description: Such as 15m (the default) or 24h. More than 15m needs Prometheus.
          schema: {type: string}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Metrics'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/units/{unit}/activity:
    get:
      operationId: getActivity
      tags: [Databases]
      summary: Returns a unit's sessions and statements. Viewers get them without literals.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/unit'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Activity'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/database-users/{id}/password:
    post:
      operationId: rotatePassword
      tags: [Databases]
      summary: Replaces a user's generated password.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/databases:
    get:
      operationId: listDatabases
      tags: [Databases]
      summary: Lists the declared databases.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DatabaseList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createDatabase
      tags: [Databases]
      summary: Creates a database in the engine.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDatabase'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/databases/{id}:
    delete:
      operationId: deleteDatabase
      tags: [Databases]
      summary: Deletes a Database object.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/id'}
        - name: drop
          in: query
          description: Also drops the database with its data.
          schema: {type: boolean}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/database-users:
    get:
      operationId: listDatabaseUsers
      tags: [Databases]
      summary: Lists the declared users.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DatabaseUserList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createDatabaseUser
      tags: [Databases]
      summary: Creates a user in the engine.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDatabaseUser'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/database-users/{id}:
    patch:
      operationId: changeDatabaseUser
      tags: [Databases]
      summary: Changes a user's privileges.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DatabaseUserChange'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteDatabaseUser
      tags: [Databases]
      summary: Deletes a DatabaseUser object.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/id'}
        - name: drop
          in: query
          description: Whether to drop the user from the engine. Without a drop, it can still sign in. Defaults to its deletionPolicy.
          schema: {type: boolean}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/declarations:
    delete:
      operationId: deleteLeftoverDeclarations
      tags: [Databases]
      summary: Deletes the Database and DatabaseUser objects that a deleted UnitSet has left. It is refused while the UnitSet exists.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/backups:
    get:
      operationId: listBackups
      tags: [Backups]
      summary: Lists the backups of a UnitSet, newest first, without log backups. The UnitSet may have been deleted.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createBackup
      tags: [Backups]
      summary: Takes a backup now.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewBackup'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/backups/{id}:
    delete:
      operationId: discardBackup
      tags: [Backups]
      summary: Deletes a backup from its bucket, or a snapshot.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/backup-schedules:
    get:
      operationId: listBackupSchedules
      tags: [Backups]
      summary: Lists the schedules.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupScheduleList'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: setBackupPolicy
      tags: [Backups]
      summary: Sets spec.backup.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BackupPolicy'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeBackupPolicy
      tags: [Backups]
      summary: Removes spec.backup. No backup is deleted.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/backups:
    get:
      operationId: listProjectBackups
      tags: [Backups]
      summary: Lists the backups of a project, also those of deleted UnitSets.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupList'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/rollout:
    get:
      operationId: getRollout
      tags: [Databases]
      summary: Says whether all changes of a UnitSet, including a restart, have taken effect.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {name: primary, in: query, description: Asks only whether this unit has become the primary., schema: {type: string}}
        - {name: epoch, in: query, description: The topology's epoch when that was requested. It has failed if a later epoch has settled on another primary., schema: {type: integer}}
        - {name: fenced, in: query, description: Asks only whether this unit has been fenced., schema: {type: string}}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rollout'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/upgrade-check:
    get:
      operationId: getUpgradeCheck
      tags: [Databases]
      summary: Returns the progress or the result of the last upgrade check.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LastUpgradeCheck'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: checkUpgrade
      tags: [Databases]
      summary: Starts the check of an upgrade, and leaves the spec as it is.
      description: Its action for approval rules and the audit log is operation.check-upgrade.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewUpgradeCheck'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/upgrades:
    get:
      operationId: getUpgrades
      tags: [Databases]
      summary: Returns the online upgrade of a UnitSet and its rehearsal, which may have ended.
      description: The operations of the group upgrade change them. The action of each, for approval rules and the audit log, is operation.upgrade.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Upgrades'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/standbys:
    get:
      operationId: getStandbyTopology
      tags: [Databases]
      summary: Lists the source and the standbys that a UnitSet belongs to, in all clusters.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StandbyTopology'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/switchover-check:
    get:
      operationId: checkSwitchover
      tags: [Databases]
      summary: Checks that a UnitSet can switch over to its standby, the peer. A problem says why not.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {name: peerCluster, in: query, required: true, schema: {type: string}}
        - {name: peerProject, in: query, schema: {type: string}}
        - {name: peerName, in: query, schema: {type: string}}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SwitchoverPeer'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/switchover:
    get:
      operationId: getSwitchoverProgress
      tags: [Databases]
      summary: Says how far the switchover from a UnitSet to its standby, the peer, has come.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {name: peerCluster, in: query, required: true, schema: {type: string}}
        - {name: peerProject, in: query, schema: {type: string}}
        - {name: peerName, in: query, schema: {type: string}}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SwitchoverProgress'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: requestSwitchoverRole
      tags: [Databases]
      summary: Requests the new role of one side of a switchover. It takes effect once the peer has the opposite request.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SwitchoverRole'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/move-check:
    get:
      operationId: checkMove
      tags: [Backups]
      summary: Checks that a UnitSet can move to another cluster or project. A problem says why not.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {name: targetCluster, in: query, required: true, schema: {type: string}}
        - {name: targetProject, in: query, schema: {type: string}}
        - {name: targetStore, in: query, schema: {type: string}}
        - {name: storageClass, in: query, schema: {type: string}}
        - {name: method, in: query, description: 'With auto, the hub prefers standby. Defaults to restore.', schema: {type: string, enum: [auto, standby, restore]}}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MoveCheck'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/move:
    get:
      operationId: getMoveProgress
      tags: [Backups]
      summary: Says how far the source of a move has come.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MoveProgress'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: startMovePhase
      tags: [Backups]
      summary: Starts one phase of a move on its source. The workflow move-database calls this.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MovePhase'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/moves:
    post:
      operationId: createMovedDatabase
      tags: [Backups]
      summary: Creates the target of a move, or its test restore. The workflow move-database calls this.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewMoveTarget'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/moves/{name}:
    get:
      operationId: getMoveArrival
      tags: [Backups]
      summary: Says whether the target of a move, or its test restore, serves with all data.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MoveArrival'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteMoveTest
      tags: [Backups]
      summary: Deletes the test restore of a move with its volumes. It deletes no other UnitSet.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/accidents:
    get:
      operationId: listAccidents
      tags: [Backups]
      summary: Lists the accidents and restore points that the latest search with this filter has found, newest first.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - name: database
          in: query
          description: Limits the search to this database.
          schema: {type: string}
        - name: table
          in: query
          description: Limits the search to this table.
          schema: {type: string}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccidentList'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/accidents/search:
    post:
      operationId: searchAccidents
      tags: [Backups]
      summary: Starts a search of the logs, unless one is running. It needs the role operator, and no ticket.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AccidentFilter'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccidentList'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/restore-points:
    post:
      operationId: createRestorePoint
      tags: [Backups]
      summary: Gives the present moment in the UnitSet's log a name. The next search lists it.
      description: Its action for approval rules and the audit log is restore-point.create.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRestorePoint'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/recoveries:
    get:
      operationId: listRecoveries
      tags: [Backups]
      summary: Lists the recoveries of a UnitSet, newest first.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecoveryList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: recover
      tags: [Backups]
      summary: Recovers tables, schemas or a database into the running UnitSet, and overwrites nothing.
      description: Its action for approval rules and the audit log is unitset.restore.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRecovery'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/unitsets/{name}/recoveries/{id}:
    patch:
      operationId: changeRecovery
      tags: [Backups]
      summary: Moves the temporary server of an inspected recovery forward, or loads its data.
      description: Its action for approval rules and the audit log is unitset.restore.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RecoveryChange'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteRecovery
      tags: [Backups]
      summary: Cancels a recovery, or deletes the record of one that has ended. Recovered data stays.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/clones:
    get:
      operationId: listClones
      tags: [Clones]
      summary: Lists the clones in a project.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {name: from, in: query, description: Lists only the clones of this UnitSet of the project., schema: {type: string}}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CloneList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createClone
      tags: [Clones]
      summary: Creates a clone, which replaces a failed or expired one of its name.
      description: Its action is clone.create. Approval rules for unitset.restore apply too, also with a script, except to a plain copy of a masked clone.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewClone'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/clones/{id}:
    get:
      operationId: getClone
      tags: [Clones]
      summary: Returns a clone.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/id'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Clone'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: changeClone
      tags: [Clones]
      summary: Changes when a clone expires.
      description: Its action is clone.extend for a later expiry, and otherwise clone.delete.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CloneChange'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteClone
      tags: [Clones]
      summary: Deletes a clone with its UnitSet and its volumes.
      description: Its action is clone.delete, which rules for unitset.delete cover too.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/clones/{id}/refresh:
    post:
      operationId: refreshClone
      tags: [Clones]
      summary: Replaces a clone's data by a new copy. Its address and its passwords stay.
      description: Its action is clone.refresh. Approval rules for unitset.restore apply too, unless a masked clone gets neither a new script nor a time.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CloneRefresh'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/restores:
    post:
      operationId: restore
      tags: [Backups]
      summary: Restores into a new UnitSet.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Restore'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/backup-stores:
    get:
      operationId: listBackupStores
      tags: [Backups]
      summary: Lists the BackupStores.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupStoreList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createBackupStore
      tags: [Backups]
      summary: Creates a BackupStore.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewBackupStore'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/backup-stores/{id}:
    patch:
      operationId: changeBackupStore
      tags: [Backups]
      summary: Changes where a store leads, or its keys. The hub first tries to list the bucket.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BackupStoreChange'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteBackupStore
      tags: [Backups]
      summary: Deletes a BackupStore object. Nothing in its bucket is deleted.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/backup-stores/{id}/keys:
    put:
      operationId: replaceStoreKeys
      tags: [Backups]
      summary: Replaces a store's access keys.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/emergency'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/reviewed'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StoreKeys'}
      responses:
        '200': {$ref: '#/components/responses/Changed'}
        '202': {$ref: '#/components/responses/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/projects/{project}/backup-stores/{id}/content:
    get:
      operationId: listStoredSets
      tags: [Backups]
      summary: Lists the databases that have backups in a store's bucket.
      parameters:
        - {$ref: '#/components/parameters/cluster'}
        - {$ref: '#/components/parameters/project'}
        - {$ref: '#/components/parameters/id'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StoredSetList'}
        default: {$ref: '#/components/responses/Problem'}
  /workflows:
    get:
      operationId: listWorkflows
      tags: [Tickets]
      summary: Lists the workflows.
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WorkflowList'}
        default: {$ref: '#/components/responses/Problem'}
  /workflows/{id}:
    put:
      operationId: saveWorkflow
      tags: [Tickets]
      summary: Adds or replaces a workflow. Existing tickets keep the version that they were requested with.
      parameters:
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/dryRun'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WorkflowSource'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Workflow'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteWorkflow
      tags: [Tickets]
      summary: Deletes a workflow that is not built in.
      parameters:
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /tickets:
    get:
      operationId: listTickets
      tags: [Tickets]
      summary: Lists the tickets that the caller may see, newest first.
      parameters:
        - name: view
          in: query
          description: Which tickets. awaiting are those that the caller can approve or review now. Defaults to all.
          schema: {type: string, enum: [awaiting, mine, open, all]}
        - name: cluster
          in: query
          description: Only tickets that change this cluster.
          schema: {type: string}
        - name: project
          in: query
          description: Only tickets that change this project.
          schema: {type: string}
        - name: name
          in: query
          description: Only tickets that change this database.
          schema: {type: string}
        - {$ref: '#/components/parameters/filter'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TicketPage'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createTicket
      tags: [Tickets]
      summary: Requests a run of a workflow. It starts at once if no rule asks for an approval or a window. A dry run returns the preview.
      parameters:
        - {$ref: '#/components/parameters/dryRun'}
        - {name: reviewed, in: query, description: The digest of the preview's plan. The request is refused with 412 if the plan has changed since., schema: {type: string}}
        - {$ref: '#/components/parameters/confirm'}
        - {$ref: '#/components/parameters/idempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewTicket'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TicketPreview'}
        '202':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
        default: {$ref: '#/components/responses/Problem'}
  /tickets/{ticket}:
    get:
      operationId: getTicket
      tags: [Tickets]
      summary: Returns a ticket with its plan, history and run.
      parameters:
        - {$ref: '#/components/parameters/ticket'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
        default: {$ref: '#/components/responses/Problem'}
  /tickets/{ticket}/decisions:
    post:
      operationId: decideTicket
      tags: [Tickets]
      summary: Approves or rejects a ticket, or reviews an emergency change. The requester can do neither.
      parameters:
        - {$ref: '#/components/parameters/ticket'}
        - {$ref: '#/components/parameters/idempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDecision'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
        default: {$ref: '#/components/responses/Problem'}
  /tickets/{ticket}/comments:
    post:
      operationId: commentOnTicket
      tags: [Tickets]
      summary: Adds a comment.
      parameters:
        - {$ref: '#/components/parameters/ticket'}
        - {$ref: '#/components/parameters/idempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewComment'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
        default: {$ref: '#/components/responses/Problem'}
  /runs/{ticket}:
    get:
      operationId: getRun
      tags: [Tickets]
      summary: Returns the steps of a ticket's run.
      parameters:
        - {$ref: '#/components/parameters/ticket'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Run'}
        default: {$ref: '#/components/responses/Problem'}
  /runs/{ticket}/cancel:
    post:
      operationId: cancelRun
      tags: [Tickets]
      summary: Withdraws a ticket, or stops its run. Completed steps are not undone.
      parameters:
        - {$ref: '#/components/parameters/ticket'}
        - {$ref: '#/components/parameters/idempotencyKey'}
      responses:
        '202':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Run'}
        default: {$ref: '#/components/responses/Problem'}
  /runs/{ticket}/retry:
    post:
      operationId: retryRun
      tags: [Tickets]
      summary: Continues a failed run at the step that failed.
      parameters:
        - {$ref: '#/components/parameters/ticket'}
        - {$ref: '#/components/parameters/idempotencyKey'}
      responses:
        '202':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Run'}
        default: {$ref: '#/components/responses/Problem'}
  /approval-rules:
    get:
      operationId: listApprovalRules
      tags: [Tickets]
      summary: Lists the approval rules.
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ApprovalRuleList'}
        default: {$ref: '#/components/responses/Problem'}
  /approval-rules/{id}:
    put:
      operationId: saveApprovalRule
      tags: [Tickets]
      summary: Adds or replaces an approval rule.
      parameters:
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/ifMatch'}
        - {$ref: '#/components/parameters/dryRun'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ApprovalRuleSpec'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ApprovalRule'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteApprovalRule
      tags: [Tickets]
      summary: Deletes an approval rule. Existing tickets still need its approvals.
      parameters:
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /webhooks:
    get:
      operationId: listWebhooks
      tags: [Tickets]
      summary: Lists the webhooks.
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookList'}
        default: {$ref: '#/components/responses/Problem'}
  /webhooks/{id}:
    put:
      operationId: saveWebhook
      tags: [Tickets]
      summary: Adds or replaces a webhook.
      parameters:
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/ifMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WebhookSpec'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteWebhook
      tags: [Tickets]
      summary: Deletes a webhook.
      parameters:
        - {$ref: '#/components/parameters/id'}
        - {$ref: '#/components/parameters/idempotencyKey'}
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /webhooks/{id}/test:
    post:
      operationId: testWebhook
      tags: [Tickets]
      summary: Sends a test event, and returns how the receiver answered.
      parameters:
        - {$ref: '#/components/parameters/id'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookDelivery'}
        default: {$ref: '#/components/responses/Problem'}
  /audit:
    get:
      operationId: listAudit
      tags: [Audit]
      summary: Lists the audit log, newest first.
      description: 'The filter has the keys user, cluster, project, object, action and outcome. A word such as 2026-03-01, 12:30 or 2026-03-01T12:30:15 also finds the entries of that time.'
      parameters:
        - {$ref: '#/components/parameters/filter'}
        - name: from
          in: query
          description: Only entries from this time on.
          schema: {type: string}
        - name: until
          in: query
          description: Only entries before this time.
          schema: {type: string}
        - name: zone
          in: query
          description: The time zone of the dates and times in the filter, such as Asia/Shanghai. Defaults to UTC.
          schema: {type: string}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditList'}
        default: {$ref: '#/components/responses/Problem'}
  /audit/export:
    get:
      operationId: exportAudit
      tags: [Audit]
      summary: Exports the audit log, newest first.
      parameters:
        - {$ref: '#/components/parameters/filter'}
        - name: from
          in: query
          description: Only entries from this time on.
          schema: {type: string}
        - name: until
          in: query
          description: Only entries before this time.
          schema: {type: string}
        - name: zone
          in: query
          description: The time zone of the dates and times in the filter, such as Asia/Shanghai. Defaults to UTC.
          schema: {type: string}
        - name: format
          in: query
          description: Defaults to jsonl.
          schema:
            type: string
            enum: [jsonl, csv]
      responses:
        '200':
          description: The request succeeded.
          content:
            application/x-ndjson:
              schema: {type: string}
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /audit/verify:
    get:
      operationId: verifyAudit
      tags: [Audit]
      summary: Checks the hash chain.
      responses:
        '200':
          description: The request succeeded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditVerification'}
        default: {$ref: '#/components/responses/Problem'}
  /stream:
    get:
      operationId: stream
      tags: [Stream]
      summary: Sends the server-sent event change, with a StreamEvent, whenever something changes that the caller may see.
      responses:
        '200':
          description: The request succeeded.
          content:
            text/event-stream:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /openapi.yaml:
    get:
      operationId: getOpenApi
      tags: [Stream]
      summary: Returns this document.
      responses:
        '200':
          description: The request succeeded.
          content:
            application/yaml:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
    session: {type: apiKey, in: cookie, name: upm_session}
  parameters:
    cluster:
      name: cluster
      in: path
      required: true
      description: Name of the cluster.
      schema: {type: string}
    project:
      name: project
      in: path
      required: true
      description: Name of the project, which is a namespace.
      schema: {type: string}
    name:
      name: name
      in: path
      required: true
      description: Name of the UnitSet.
      schema: {type: string}
    unit:
      name: unit
      in: path
      required: true
      description: Name of the unit.
      schema: {type: string}
    engine:
      name: engine
      in: path
      required: true
      description: The value of spec.type.
      schema: {type: string}
    user:
      name: user
      in: path
      required: true
      description: Name of the account.
      schema: {type: string}
    group:
      name: group
      in: path
      required: true
      description: Name of the group.
      schema: {type: string}
    id:
      name: id
      in: path
      required: true
      description: Name or id of the object.
      schema: {type: string}
    filter:
      name: filter
      in: query
      description: Words that must all occur, and terms of the form key:value or key:value1,value2.
      schema: {type: string}
    cursor:
      name: cursor
      in: query
      description: The nextCursor of the previous page.
      schema: {type: string}
    limit:
      name: limit
      in: query
      description: Size of a page, from 1 to 500. Defaults to 50.
      schema: {type: integer}
    dryRun:
      name: dryRun
      in: query
      description: Checks and previews the change without making it.
      schema: {type: boolean}
    confirm:
      name: confirm
      in: query
      description: The confirmation that the preview asks for.
      schema: {type: string}
    reviewed:
      name: reviewed
      in: query
      description: The review of the dry run. The change is refused with 412 if one of its objects has been deleted or recreated since.
      schema: {type: string}
    ifMatch:
      name: If-Match
      in: header
      description: The etag of the object that was read, or none to only create it. The request is refused with 412 if the object has another version.
      schema: {type: string}
    reason:
      name: reason
      in: query
      description: Why the change is needed. It is shown on the ticket, if the change needs approval.
      schema: {type: string}
    emergency:
      name: emergency
      in: query
      description: Runs the change without waiting for approval or a window. It needs a reason, and a second user reviews it afterwards.
      schema: {type: boolean}
    ticket:
      name: ticket
      in: path
      required: true
      description: Number of the ticket, which is also that of its run.
      schema: {type: integer}
    idempotencyKey:
      name: Idempotency-Key
      in: header
      description: Up to 128 characters. For 24 hours, a repeated request with the same key gets the first response and changes nothing.
      schema: {type: string}
  responses:
    Changed:
      description: The change was planned or applied.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Change'}
    Started:
      description: The change has started.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Change'}
    Problem:
      description: The request failed.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
  schemas:
    Problem:
      type: object
      description: An error, as RFC 9457 defines it.
      required: [type, title, status, detail]
      properties:
        type: {type: string, description: 'A URN that ends with the reason, such as urn:upm:problem:invalid. The manual lists the reasons.'}
        title: {type: string}
        status: {type: integer}
        detail: {type: string, description: 'What happened, why, and what to do.'}
        errors:
          type: array
          items: {$ref: '#/components/schemas/FieldError'}
        etag: {$ref: '#/components/schemas/Etag'}
        current: {type: object, additionalProperties: true, description: 'With the reason stale: the editable fields as they are now. Absent if the object was deleted.'}
        remedy: {$ref: '#/components/schemas/Remedy'}
    Etag: {type: string, description: 'The version of an object, for the header If-Match. It changes only with what can be edited.'}
    Remedy:
      type: object
      description: The operation of the same UnitSet that removes the cause of a refusal.
      required: [cause, operation, parameters]
      properties:
        cause: {type: string, description: The detail without its command.}
        operation: {type: string}
        parameters: {type: object, additionalProperties: {type: string}}
    FieldError:
      type: object
      description: An invalid value.
      required: [field, detail]
      properties:
        field: {type: string, description: 'Name or path of the field in the request, or in the manifest that it stands for.'}
        detail: {type: string, description: 'The value, and what is allowed.'}
    Change:
      type: object
      description: A change to a cluster. With dryRun it is only planned.
      required: [state, summary, command, warnings, mayLoseData, plan]
      properties:
        state:
          type: string
          enum: [planned, applied, started, requested]
          description: started means that the operator is still working on it. requested means that a ticket will make the change.
        summary: {type: string}
        command: {type: string, description: The upm or kubectl command that does the same.}
        manifest: {type: string, description: 'The changed objects as YAML, without passwords.'}
        warnings:
          type: array
          items: {type: string}
        risks: {type: array, items: {$ref: '#/components/schemas/Risk'}}
        mayLoseData: {type: boolean}
        confirmation: {type: string, description: 'If present, the change is made only with this text in the parameter confirm.'}
        managedBy: {type: string, description: The GitOps tool that manages the object. The hub then refuses the change; commit the manifest instead.}
        plan:
          type: array
          items: {$ref: '#/components/schemas/ObjectPlan'}
        planFailed: {type: boolean, description: 'If true, the runtime gave no plan, and a warning has the cause. Pods and files may change although the plan lists none.'}
        created: {$ref: '#/components/schemas/ObjectReference'}
        approval: {$ref: '#/components/schemas/ApprovalNeeds'}
        ticket: {type: integer, description: The number of the ticket that was created for it.}
        review: {type: string, description: 'In a dry run: identifies its objects, for the parameter reviewed.'}
        id: {type: integer, description: 'With the state started: the number of its audit entry, for /me/changes/{id}.'}
    ChangeOutcome:
      type: object
      description: How a change has ended. The hub follows it for 24 hours.
      required: [state, message]
      properties:
        state:
          type: string
          enum: [running, succeeded, deferred, failed, unknown]
          description: deferred means that the spec is saved, and its rollout waits for the maintenance window.
        message: {type: string}
    RiskKind:
      type: string
      description: What a change can do.
      enum: [interruptsClients, losesData, reducesRecovery, widensAccess]
    Risk:
      type: object
      description: A risk that follows from the difference between the old and the new state.
      required: [kind, message]
      properties:
        kind: {$ref: '#/components/schemas/RiskKind'}
        message: {type: string}
    Activity:
      type: object
      description: What a unit's engine is doing.
      required: [unit, tables, problem]
      properties:
        unit: {type: string}
        tables: {type: array, items: {$ref: '#/components/schemas/ActivityTable'}}
        problem: {type: string, description: Why there are no tables. It is empty if there are.}
    ActivityTable:
      type: object
      description: A table from the engine's plugin. Each waiting row follows a row that blocks it.
      required: [title, columns, rows, note]
      properties:
        title: {type: string}
        columns: {type: array, items: {type: string}}
        rows: {type: array, items: {$ref: '#/components/schemas/ActivityRow'}}
        note: {type: string}
    ActivityRow:
      type: object
      description: A session, a statement or the like.
      required: [cells, blockedBy, depth, blocks, session, actions]
      properties:
        cells: {type: array, items: {type: string}}
        blockedBy: {type: array, items: {type: string}, description: The first cells of the rows that it waits for.}
        depth: {type: integer, description: Its level in the tree of who blocks whom.}
        blocks: {type: integer, description: How many rows wait for it directly or indirectly.}
        session: {type: string, description: The parameter session of its actions.}
        actions: {type: array, items: {type: string}, description: The plugin's actions that can interrupt it.}
    StoreKeys:
      type: object
      description: The access keys of a bucket.
      required: [accessKey, secretKey]
      properties:
        accessKey: {type: string}
        secretKey: {type: string, format: password}
      additionalProperties: false
    BackupStoreChange:
      type: object
      description: The fields of a store to change. An empty prefix, endpoint or region removes that field.
      properties:
        bucket: {type: string}
        prefix: {type: string}
        endpoint: {type: string}
        region: {type: string}
        accessKey: {type: string}
        secretKey: {type: string, format: password}
        caCertificate: {type: string}
        encryptionKeySaved: {type: boolean, description: Records that you have a copy of its encryption keys outside the cluster.}
      additionalProperties: false
    StoredSetList:
      type: object
      description: The databases that have backups in a bucket.
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StoredSet'}}
        warnings: {type: array, items: {type: string}, description: One message for each unusable manifest of the databases that have no usable backup.}
    StoredSet:
      type: object
      description: A database that has backups in a bucket.
      required: [path, engine, backups, newest, pointInTime]
      properties:
        path: {type: string, description: 'NAMESPACE/SET, for the field from of a restore.'}
        engine: {type: string}
        backups: {type: integer}
        newest: {type: string, format: date-time}
        pointInTime: {type: boolean}
        recoveryWindow: {$ref: '#/components/schemas/RecoveryWindow'}
        databases:
          type: array
          description: If several databases have had this name, each of them, oldest first.
          items: {$ref: '#/components/schemas/StoredDatabase'}
        warnings: {type: array, items: {type: string}, description: One message for each manifest that can't be used.}
    StoredDatabase:
      type: object
      description: One of the databases that have had a name.
      required: [backup, newest, bytes]
      properties:
        created: {type: string, format: date-time}
        backup: {type: string, description: 'Its last backup, for the field backup of a restore.'}
        newest: {type: string, format: date-time, description: The time of that backup.}
        bytes: {type: integer, description: The size of that backup before compression.}
        recoveryWindow: {$ref: '#/components/schemas/RecoveryWindow'}
    RecoveryWindow:
      type: object
      description: The times that a set can be restored to, if it archives logs.
      required: [from, failing, gaps]
      properties:
        from: {type: string, format: date-time}
        until: {type: string, format: date-time, description: Absent while continuous archiving keeps up.}
        failing: {type: boolean, description: Whether the window has stopped growing.}
        gaps: {$ref: '#/components/schemas/RecoveryGaps'}
        unknown: {type: boolean, description: Whether the archive's end is unknown. The field until is then the last known time.}
        observed: {type: string, format: date-time, description: When a window with an unknown end was last reported.}
    ObjectReference:
      type: object
      description: A Kubernetes object.
      required: [kind, name]
      properties:
        kind: {type: string}
        name: {type: string}
    ObjectPlan:
      type: object
      description: What happens to one object, as upm plan shows it.
      required: [kind, namespace, name, verb, fields, problems, notes, units, files]
      properties:
        kind: {type: string}
        namespace: {type: string}
        name: {type: string}
        verb:
          type: string
          enum: [CREATE, CHANGE, DELETE, NOTHING]
        fields:
          type: array
          items: {$ref: '#/components/schemas/FieldChange'}
        problems:
          type: array
          items: {type: string}
          description: Why the change would be refused.
        notes:
          type: array
          items: {type: string}
        units:
          type: array
          items: {$ref: '#/components/schemas/UnitPlan'}
        files:
          type: array
          items: {$ref: '#/components/schemas/FileChange'}
    FieldChange:
      type: object
      description: A changed field. The values are JSON, or empty if the field is absent.
      required: [path, before, after]
      properties:
        path: {type: string}
        before: {type: string}
        after: {type: string}
    UnitPlan:
      type: object
      description: What happens to one Pod.
      required: [name, fate, turn, why]
      properties:
        name: {type: string}
        fate:
          type: string
          enum: [MADE, REPLACED, RESIZED, KEPT, HELD_BACK, REMOVED]
        turn: {type: integer, description: 'Its position in the rollout, or 0.'}
        why: {type: string}
    FileChange:
      type: object
      description: Changed lines of a configuration file, with the prefixes - and +.
      required: [units, file, lines]
      properties:
        units:
          type: array
          items: {type: string}
        file: {type: string}
        lines:
          type: array
          items: {type: string}
    SessionState:
      type: object
      description: Whether the caller is signed in, and how to sign in.
      properties:
        user: {$ref: '#/components/schemas/Me'}
        oidcProvider: {type: string, description: 'Name of the OIDC provider, if one is configured.'}
    Me:
      type: object
      description: The signed-in user.
      required: [name, displayName, source, groups, hubVersion]
      properties:
        name: {type: string}
        displayName: {type: string}
        source:
          type: string
          enum: [local, oidc]
        groups:
          type: array
          items: {type: string}
        hubVersion: {type: string}
    Login:
      type: object
      description: Credentials of a local account.
      required: [name, password]
      properties:
        name: {type: string}
        password: {type: string, format: password}
      additionalProperties: false
    LinkLogin:
      type: object
      description: The token of a one-time login link, which signs in the local account admin.
      required: [token]
      properties:
        token: {type: string, format: password}
        password: {type: string, format: password, description: A new password. It is required while admin has none.}
      additionalProperties: false
    PasswordChange:
      type: object
      description: A new password has 12 to 256 characters.
      required: [currentPassword, password]
      properties:
        currentPassword: {type: string, format: password}
        password: {type: string, format: password}
      additionalProperties: false
    BrowserSession:
      type: object
      description: A session of the current user.
      required: [id, created, expires, address, current]
      properties:
        id: {type: string}
        created: {type: string, format: date-time}
        expires: {type: string, format: date-time}
        address: {type: string}
        current: {type: boolean}
    SessionList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/BrowserSession'}
    Token:
      type: object
      description: An API token.
      required: [id, name, readOnly, created, expires]
      properties:
        id: {type: string}
        name: {type: string}
        readOnly: {type: boolean}
        created: {type: string, format: date-time}
        expires: {type: string, format: date-time}
        lastUsed: {type: string, format: date-time}
        secret: {type: string, description: 'The value for the header Authorization. It is returned only once, on creation.'}
    TokenList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Token'}
    NewToken:
      type: object
      description: An API token to create.
      required: [name]
      properties:
        name: {type: string}
        expiresIn: {type: string, description: 'Lifetime such as 12h or 90d, at most 366d. Defaults to 30d.'}
        readOnly: {type: boolean}
      additionalProperties: false
    Permission:
      type: string
      description: What a user may do. Kubernetes RBAC decides each of them.
      enum: [view, operate, develop, own, grantRoles, readNodes, readPlugins, managePlugins, manageProjects, manageUsers, readAudit, manageClusters,
        manageApprovals]
    Permissions:
      type: object
      description: The permissions in a project, in its cluster, and in the hub.
      required: [permissions]
      properties:
        permissions:
          type: array
          items: {$ref: '#/components/schemas/Permission'}
    User:
      type: object
      description: An account.
      required: [name, displayName, source, disabled, groups, created, etag]
      properties:
        name: {type: string}
        displayName: {type: string}
        source:
          type: string
          enum: [local, oidc]
        disabled: {type: boolean}
        groups:
          type: array
          items: {type: string}
        created: {type: string, format: date-time}
        lastLogin: {type: string, format: date-time}
        etag: {$ref: '#/components/schemas/Etag'}
    UserList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/User'}
    NewUser:
      type: object
      description: A local account to create.
      required: [name, password]
      properties:
        name: {type: string}
        displayName: {type: string}
        password: {type: string, format: password}
        groups:
          type: array
          items: {type: string}
      additionalProperties: false
    UserChange:
      type: object
      description: The fields of an account to change. A new password and disabling end its sessions. A new password also revokes its API tokens.
      properties:
        displayName: {type: string}
        password: {type: string, format: password}
        disabled: {type: boolean}
        groups:
          type: array
          items: {type: string}
      additionalProperties: false
    Group:
      type: object
      description: A group. Those from the OIDC provider have the prefix oidc:.
      required: [name, source, members, etag, rights]
      properties:
        name: {type: string}
        source:
          type: string
          enum: [local, oidc]
        members:
          type: array
          items: {type: string}
        etag: {$ref: '#/components/schemas/Etag'}
        rights: {type: array, items: {$ref: '#/components/schemas/GroupRight'}}
    GroupRight:
      type: object
      description: A role of a group, or an approval rule that names it.
      properties:
        role: {$ref: '#/components/schemas/Role'}
        cluster: {type: string}
        project: {type: string, description: Absent for the whole cluster.}
        rule: {type: string}
    GroupList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Group'}
    GroupMembers:
      type: object
      description: All members of a local group.
      required: [members]
      properties:
        members:
          type: array
          items: {type: string}
      additionalProperties: false
    Role:
      type: string
      description: A ClusterRole of the chart.
      enum: [viewer, operator, developer, owner, admin]
    RoleBinding:
      type: object
      description: A role of a user or group.
      required: [id, cluster, role, subjectKind, subject, removable]
      properties:
        id: {type: string}
        cluster: {type: string}
        project: {type: string, description: Absent for the whole cluster.}
        role: {$ref: '#/components/schemas/Role'}
        subjectKind:
          type: string
          enum: [user, group]
        subject: {type: string}
        removable: {type: boolean, description: False if the hub did not create the binding.}
        accounts: {type: integer, description: The number of enabled accounts that it applies to. Absent while the hub's store is down.}
    RoleBindingList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/RoleBinding'}
    NewRoleBinding:
      type: object
      description: A role to grant.
      required: [cluster, role, subjectKind, subject]
      properties:
        cluster: {type: string}
        project: {type: string, description: Omit it for the whole cluster.}
        role: {$ref: '#/components/schemas/Role'}
        subjectKind:
          type: string
          enum: [user, group]
        subject: {type: string}
      additionalProperties: false
    Cluster:
      type: object
      description: A Kubernetes cluster.
      required: [name, local, reachable, unitSets, etag]
      properties:
        name: {type: string}
        local: {type: boolean, description: Whether the hub runs in it.}
        reachable: {type: boolean}
        since: {type: string, format: date-time, description: When it became reachable or unreachable.}
        message: {type: string, description: Why it is unreachable.}
        unitSets: {type: integer, description: Number of UnitSets that the caller may see.}
        labels: {$ref: '#/components/schemas/Labels'}
        joined: {type: boolean, description: False until its link has used a join token.}
        tokenExpires: {type: string, format: date-time, description: When its unused join token expires.}
        linkVersion: {type: string}
        etag: {$ref: '#/components/schemas/Etag'}
    ClusterList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Cluster'}
    Node:
      type: object
      description: A Kubernetes node.
      required: [name, ready, schedulable, kubeletVersion, architecture, cpu, memoryBytes, units, labels, taints]
      properties:
        name: {type: string}
        ready: {type: boolean}
        schedulable: {type: boolean}
        zone: {type: string}
        kubeletVersion: {type: string}
        architecture: {type: string}
        cpu: {type: number, description: Allocatable cores.}
        memoryBytes: {type: integer, description: Allocatable memory.}
        units: {type: integer, description: Number of database units on it.}
        labels:
          type: object
          additionalProperties: {type: string}
        taints:
          type: array
          items: {type: string}
    NodeList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Node'}
    StorageClass:
      type: object
      description: A storage class.
      required: [name, provisioner, isDefault, expandable, reclaimPolicy, bindingMode]
      properties:
        name: {type: string}
        provisioner: {type: string}
        isDefault: {type: boolean}
        expandable: {type: boolean}
        reclaimPolicy: {type: string}
        bindingMode: {type: string}
    StorageClassList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/StorageClass'}
    Project:
      type: object
      description: A namespace that has a Project object or UnitSets.
      required: [cluster, name, declared, ready, unitSets, permissions, etag]
      properties:
        cluster: {type: string}
        name: {type: string}
        declared: {type: boolean, description: Whether it has a Project object.}
        protected: {type: boolean, description: Whether the cluster refuses changes that don't come from an approved ticket.}
        limitEmergencies: {type: boolean, description: Whether irreversible changes are refused as emergencies. A new protection turns it on.}
        labels: {$ref: '#/components/schemas/Labels'}
        ready: {type: boolean}
        message: {type: string, description: 'Why it is not ready, or else a warning.'}
        unitSets: {type: integer}
        permissions:
          type: array
          items: {$ref: '#/components/schemas/Permission'}
        etag: {$ref: '#/components/schemas/Etag'}
    ProjectList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Project'}
    NewProject:
      type: object
      description: A Project to create. An existing namespace is adopted.
      required: [name]
      properties:
        name: {type: string}
      additionalProperties: false
    FormSchema: {type: object, additionalProperties: true, description: 'The JSON Schema of a form. It is an object whose properties are strings
        (with enum, pattern, minLength, maxLength), integers and numbers (with minimum, maximum), booleans, arrays, maps (additionalProperties)
        or nested objects. Each may have a description and a default. With x-accounts, a string is a comma-separated list of accounts or roles.'}
    Engine:
      type: object
      description: The descriptors that the runtime publishes for one version of a plugin, in the kind Engine.
      required: [type, displayName, plugin, series, modes, actions, topologies, parameters]
      properties:
        type: {type: string, description: The value of spec.type.}
        displayName: {type: string}
        plugin: {$ref: '#/components/schemas/EnginePlugin'}
        series:
          type: array
          items: {$ref: '#/components/schemas/EngineSeries'}
        editions:
          type: array
          items: {$ref: '#/components/schemas/EngineEdition'}
        databaseTerm: {type: string, description: 'Its word for what a Database declares, such as topic.'}
        verifiableModes: {type: array, items: {type: string}, description: The modes in which a new set's scheduled backups can have a test restore.}
        stateless: {type: boolean, description: 'Whether it has no accounts, topology or data, so that a new set needs no PVC.'}
        defaults: {$ref: '#/components/schemas/EngineDefaults'}
        minimumMemory: {type: string}
        modes:
          type: array
          items: {$ref: '#/components/schemas/EngineMode'}
        proxyFor: {type: string, description: The engine that this one is a proxy for.}
        actions:
          type: array
          items: {$ref: '#/components/schemas/EngineAction'}
        topologies:
          type: array
          items: {$ref: '#/components/schemas/EngineTopology'}
        parameters:
          type: array
          items: {$ref: '#/components/schemas/EngineParameter'}
          description: Empty in lists.
        databases: {$ref: '#/components/schemas/Provisioning'}
        users: {$ref: '#/components/schemas/Provisioning'}
        requiredSettings: {type: array, items: {$ref: '#/components/schemas/RequiredSetting'}}
    EngineList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Engine'}
    EnginePlugin:
      type: object
      description: The plugin that provides an engine.
      required: [id, version, active, bundled]
      properties:
        id: {type: string}
        version: {type: string}
        active: {type: boolean, description: Whether UnitSets without a pinned version use it.}
        bundled: {type: boolean, description: Whether it is part of the runtime's image.}
    EngineSeries:
      type: object
      description: A release series, from since up to but not including until.
      required: [name, since, until]
      properties:
        name: {type: string}
        since: {type: string}
        until: {type: string}
    EngineEdition:
      type: object
      description: An edition with its own versions and images. The series that no edition lists belong to the standard edition.
      required: [name, displayName, defaultVersion, series]
      properties:
        name: {type: string, description: The value of spec.edition.}
        displayName: {type: string}
        defaultVersion: {type: string}
        series:
          type: array
          items: {type: string}
    EngineDefaults:
      type: object
      description: What a new UnitSet gets for omitted fields. Without defaults, the version is required.
      required: [version, memory, cpu, tls]
      properties:
        version: {type: string}
        singleUnitMode: {type: string}
        replicatedMode: {type: string}
        memory: {type: string}
        cpu: {type: string}
        tls: {type: boolean}
    EngineMode:
      type: object
      description: A value of spec.topology.mode.
      required: [name, minimumUnits, description, archivesLogs]
      properties:
        name: {type: string}
        minimumUnits: {type: integer}
        topologyKind: {type: string}
        description: {type: string}
        backupAction: {type: string, description: The action of scheduled backups. Absent if spec.backup has no default for this mode.}
        logAction: {type: string, description: The action that backs up logs.}
        archivesLogs: {type: boolean, description: Whether the agents archive logs continuously.}
    RequiredSetting:
      type: object
      description: An environment variable that a new set must have in one mode.
      required: [mode, variable, description, relatedEngine, relatedModes, sharesAccounts, listedIn]
      properties:
        mode: {type: string, description: Empty for an engine without modes.}
        variable: {type: string}
        description: {type: string}
        relatedEngine: {type: string, description: 'If the value names a database of the same project, its engine. Otherwise it is empty.'}
        relatedModes: {type: array, items: {type: string}, description: The modes that this database may have. Empty for any.}
        sharesAccounts: {type: boolean, description: Whether the new set gets its Secret and user names.}
        listedIn: {type: string, description: The field of its topology object that will list the new units. It may be empty.}
    EngineAction:
      type: object
      description: An action that a GrpcCall can run.
      required: [name, description, purpose, destructive, engineState, cancellable, schema]
      properties:
        name: {type: string}
        description: {type: string}
        purpose:
          type: string
          enum: [general, backup, restore, internal]
        destructive: {type: boolean}
        engineState:
          type: string
          enum: [running, stopped, any]
        cancellable: {type: boolean}
        schema: {$ref: '#/components/schemas/FormSchema'}
    EngineTopology:
      type: object
      description: A topology kind, and the operations that its spec supports.
      required: [kind, apiVersion, plural, roles, switchover, promotion, fencing]
      properties:
        kind: {type: string}
        apiVersion: {type: string}
        plural: {type: string}
        roles:
          type: array
          items: {type: string}
        switchover: {type: boolean}
        promotion: {type: boolean}
        fencing: {type: boolean}
    EngineParameter:
      type: object
      description: An entry of spec.parameters. A * in the name stands for any text.
      required: [name, type, values, allowed, defaultValue, impact, series, description]
      properties:
        name: {type: string}
        type:
          type: string
          enum: [integer, size, decimal, boolean, enumeration, set, string]
        unit: {type: string}
        minimum: {type: string}
        maximum: {type: string}
        values:
          type: array
          items: {type: string}
        allowed: {type: string}
        defaultValue: {type: string}
        impact:
          type: string
          enum: [dynamic, restart, immutable]
        since: {type: string}
        until: {type: string}
        series:
          type: array
          items: {type: string}
        description: {type: string}
    Provisioning:
      type: object
      description: The fields that a Database or DatabaseUser of this engine may have.
      required: [owner, host, grants, privileges]
      properties:
        options: {$ref: '#/components/schemas/FormSchema'}
        owner: {type: boolean}
        host: {type: boolean}
        grants: {type: boolean}
        privileges:
          type: array
          items: {type: string}
          description: The privileges of a grant. Empty if the engine does not list them.
    Plugin:
      type: object
      description: An installed or bundled plugin.
      required: [id, bundled, state, unitSets, versions, etag]
      properties:
        id: {type: string}
        engine: {type: string}
        bundled: {type: boolean, description: 'True if there is no Plugin object, so it comes from the runtime''s image.'}
        version: {type: string}
        desiredVersion: {type: string}
        source: {type: string}
        state:
          type: string
          enum: [ready, working, failed]
        message: {type: string}
        unitSets: {type: integer}
        versions:
          type: array
          items: {$ref: '#/components/schemas/PluginVersion'}
        etag: {$ref: '#/components/schemas/Etag'}
    PluginList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Plugin'}
    PluginVersion:
      type: object
      description: A cached version.
      required: [version, digest, phase, active, unitSets]
      properties:
        version: {type: string}
        digest: {type: string}
        phase: {type: string}
        active: {type: boolean}
        unitSets: {type: integer}
        signedBy: {type: string}
        tck: {type: string}
    NewPlugin:
      type: object
      description: A plugin to install. It replaces a bundled plugin with the same id.
      required: [id, version, source]
      properties:
        id: {type: string}
        version: {type: string}
        source: {type: string, description: 'A URL with oci://, https:// or file:///, in which {version} stands for the version.'}
        digest: {type: string}
        signaturePolicy:
          type: string
          enum: [Required, IfPresent, None]
        pullSecret: {type: string}
        images:
          type: object
          additionalProperties: {type: string}
          description: Images by engine version or release series.
      additionalProperties: false
    PluginUpgrade:
      type: object
      description: Another version of a plugin.
      required: [version]
      properties:
        version: {type: string}
        source: {type: string}
        digest: {type: string}
      additionalProperties: false
    PluginRollback:
      type: object
      description: A rollback.
      properties:
        version: {type: string, description: A cached version. Defaults to the previously active one.}
      additionalProperties: false
    Health:
      type: string
      description: 'Worst first. down: no unit is ready. degraded: not all of it is ready, or its spec is refused. warning: it is ready, but a
        unit, schedule, database or user has a problem. changing: it is starting or updating.'
      enum: [down, degraded, warning, changing, stopped, healthy]
    UnitSetRow:
      type: object
      description: One UnitSet in a list.
      required: [cluster, project, name, engine, version, mode, health, state, message, units, readyUnits, backupScheduled, created, stale]
      properties:
        cluster: {type: string}
        project: {type: string}
        name: {type: string}
        engine: {type: string}
        version: {type: string}
        mode: {type: string}
        health: {$ref: '#/components/schemas/Health'}
        state: {type: string, description: The UnitSet's status.state.}
        message: {type: string}
        since: {type: string, format: date-time}
        units: {type: integer}
        readyUnits: {type: integer}
        primary: {type: string}
        storageSize: {type: string}
        memory: {type: string}
        lastBackup: {type: string, format: date-time}
        backupScheduled: {type: boolean}
        cloned: {type: boolean, description: Whether a clone has created it.}
        created: {type: string, format: date-time}
        stale: {type: boolean, description: True while its cluster is unreachable. The row is then the last known state.}
    UnitSetList:
      type: object
      description: A list.
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/UnitSetRow'}
        total: {type: integer, description: Number of matching rows on all pages.}
        nextCursor: {type: string}
    CoverageState:
      type: string
      description: How well its backups protect a UnitSet.
      enum: [Unprotected, AtRisk, Unknown, Unsupported, Protected, Exempt]
    Coverage:
      type: object
      description: The backups of a UnitSet, as upm coverage shows them.
      required: [state, findings]
      properties:
        state: {$ref: '#/components/schemas/CoverageState'}
        findings:
          type: array
          description: The reasons for the state, the most important first.
          items:
            type: object
            required: [reason, message]
            properties:
              reason:
                type: string
                enum: [NoBackup, FirstBackupPending, UnitsWithoutBackup, NotScheduled, ScheduleSuspended, ScheduleInvalid, BackupFailed, BackupOverdue,
                  BackupTooOld, ArchiveStalled, ArchiveUnknown, GapSinceBackup, TestRestoreFailed, TestRestoreTooOld, RestoreTooSlow,
                  RestoreTimeUnknown, NotReported, EngineWithoutBackups, Disposable, Temporary, Standby, NoData, ClusterMember]
              message: {type: string}
        lastBackup:
          type: object
          description: The last successful backup of all data of this database.
          required: [name, time, bytes]
          properties:
            name: {type: string}
            time: {type: string, format: date-time}
            bytes: {type: integer, description: Size of the data in the last full backup.}
        lastTestRestore:
          type: object
          description: The last test restore that has ended.
          required: [backup, time, passed]
          properties:
            backup: {type: string}
            time: {type: string, format: date-time}
            passed: {type: boolean}
        window:
          type: object
          description: The recovery window, if the set archives logs. It lists the last ten gaps.
          required: [from, failing, unknown, gapCount, gaps]
          properties:
            from: {type: string, format: date-time}
            until: {type: string, format: date-time, description: Absent while continuous archiving keeps up.}
            failing: {type: boolean, description: Whether the window has stopped growing.}
            unknown: {type: boolean, description: Whether the archive's end is unknown.}
            gapCount: {type: integer}
            gaps: {$ref: '#/components/schemas/RecoveryGaps'}
        restoreTime:
          type: object
          description: The duration of the last measured restore. Absent if none was measured.
          required: [seconds, source, measured, lowerBound]
          properties:
            seconds: {type: integer}
            source: {type: string, description: TestRestore or Restore.}
            measured: {type: string, format: date-time}
            lowerBound: {type: boolean, description: Whether the data has grown by more than a quarter since.}
    CoverageRow:
      type: object
      description: The backup coverage of one UnitSet.
      required: [cluster, project, name, engine, coverage, stale]
      properties:
        cluster: {type: string}
        project: {type: string}
        name: {type: string}
        engine: {type: string}
        coverage: {$ref: '#/components/schemas/Coverage'}
        stale: {type: boolean, description: True while its cluster is unreachable. The row then comes from the last known backups.}
    CoverageList:
      type: object
      description: A list.
      required: [counts, items, total]
      properties:
        counts:
          type: object
          description: Numbers of UnitSets by state. They ignore the filter's key state.
          required: [Unprotected, AtRisk, Unknown, Unsupported, Protected, Exempt]
          properties:
            Unprotected: {type: integer}
            AtRisk: {type: integer}
            Unknown: {type: integer}
            Unsupported: {type: integer}
            Protected: {type: integer}
            Exempt: {type: integer}
        items:
          type: array
          items: {$ref: '#/components/schemas/CoverageRow'}
        total: {type: integer, description: Number of matching rows on all pages.}
        nextCursor: {type: string}
    HealthCounts:
      type: object
      description: Numbers of UnitSets.
      required: [down, degraded, warning, changing, stopped, healthy]
      properties:
        down: {type: integer}
        degraded: {type: integer}
        warning: {type: integer}
        changing: {type: integer}
        stopped: {type: integer}
        healthy: {type: integer}
    DatabaseProblem:
      type: object
      description: A UnitSet with a problem.
      required: [unitSet, writable, concerns]
      properties:
        unitSet: {$ref: '#/components/schemas/UnitSetRow'}
        writable:
          type: string
          enum: ['yes', 'no', unknown]
        concerns:
          type: array
          items: {$ref: '#/components/schemas/Concern'}
    ProblemList:
      type: object
      description: The overview.
      required: [counts, withoutBackup, items, total, unreachableClusters]
      properties:
        counts: {$ref: '#/components/schemas/HealthCounts'}
        withoutBackup: {type: integer, description: 'Number of UnitSets whose engine has backups, but that have no schedule and are not exempt.'}
        items:
          type: array
          items: {$ref: '#/components/schemas/DatabaseProblem'}
        total: {type: integer}
        nextCursor: {type: string}
        unreachableClusters:
          type: array
          items: {$ref: '#/components/schemas/Cluster'}
    Concern:
      type: object
      description: A problem with its hint, as upm status shows it.
      required: [about, condition, reason, message, advice]
      properties:
        about: {type: string}
        condition: {type: string, description: 'Type and status of the condition, or waiting.'}
        reason: {type: string, description: 'The condition''s reason, or the awaited state.'}
        message: {type: string}
        since: {type: string, format: date-time}
        deadline: {type: string, format: date-time}
        advice: {type: string}
        node: {type: string}
        remedies:
          type: array
          items: {$ref: '#/components/schemas/StatusRemedy'}
    StatusRemedy:
      type: object
      description: What a user can do about a problem or warning. It has an operation or a page.
      properties:
        operation: {type: string, description: The id of an operation of the same UnitSet.}
        page:
          type: string
          enum: [spec, parameters, backups, access, operations, activity, logs, clone]
          description: 'The part of the UnitSet that has the cause, or the settings to change.'
        parameters: {type: object, additionalProperties: {type: string}, description: 'The operation''s fields to fill in, or the unit that the page shows.'}
    UnitSetDetail:
      type: object
      description: The status of a UnitSet.
      required: [row, writable, status, spec, permissions, etag]
      properties:
        row: {$ref: '#/components/schemas/UnitSetRow'}
        writable:
          type: string
          enum: ['yes', 'no', unknown]
        status: {$ref: '#/components/schemas/Status', description: What upm status -o json prints.}
        spec: {type: object, additionalProperties: true, description: 'The spec, with the recorded defaults filled in.'}
        capabilities:
          type: array
          description: "What the plugin offers in the set's mode: backups, logArchive, recovery, import, standby, activity, upgradeCheck, onlineUpgrade and snapshots. Absent while the plugin is missing."
          items: {type: string}
        pluginVersion: {type: string, description: The pinned plugin version.}
        managedBy: {type: string}
        proxyOf: {type: string, description: The database whose spec.proxy created this set.}
        writesMovedTo: {type: string, description: 'The copy that takes its writes after the cutover of an online upgrade. The field writable then describes that copy.'}
        copyOf: {type: string, description: The database whose running upgrade or rehearsal created this set. The hub doesn't edit or delete such a copy.}
        clonable: {type: boolean, description: Whether its engine can be cloned.}
        maskable: {type: boolean, description: Whether a script can mask its clones.}
        asClone: {$ref: '#/components/schemas/Clone', description: The clone that this set belongs to. Deleting the set deletes it.}
        staging: {type: boolean, description: Whether it is the temporary set that prepares a clone's data. The hub doesn't edit such a set.}
        permissions:
          type: array
          items: {$ref: '#/components/schemas/Permission'}
        etag: {$ref: '#/components/schemas/Etag'}
    Status:
      type: object
      description: The status of a UnitSet or its proxy.
      required: [subject, units, topologies, services, declared, calls, backups, concerns]
      properties:
        subject: {$ref: '#/components/schemas/StatusSubject'}
        units:
          type: array
          items: {$ref: '#/components/schemas/UnitStatus'}
        topologies:
          type: array
          items: {$ref: '#/components/schemas/TopologyStatus'}
        services:
          type: array
          items: {$ref: '#/components/schemas/ServiceStatus'}
        declared:
          type: array
          items: {$ref: '#/components/schemas/DeclaredStatus'}
        calls:
          type: array
          items: {$ref: '#/components/schemas/CallStatus'}
        backups:
          type: array
          items: {$ref: '#/components/schemas/BackupStatus'}
        concerns:
          type: array
          items: {$ref: '#/components/schemas/Concern'}
        warnings:
          type: array
          items: {type: string}
        warningRemedies:
          type: array
          description: 'The remedies of each warning, in the same order.'
          items:
            type: array
            items: {$ref: '#/components/schemas/StatusRemedy'}
        connectionSecrets:
          type: array
          items: {type: string}
        recoveryWindow: {$ref: '#/components/schemas/RecoveryWindow'}
        proxy: {$ref: '#/components/schemas/Status'}
    StatusSubject:
      type: object
      description: The UnitSet itself.
      required: [kind, namespace, name, ready, engine, version, mode, wantedUnits, readyUnits]
      properties:
        kind: {type: string}
        namespace: {type: string}
        name: {type: string}
        ready: {type: boolean}
        engine: {type: string}
        version: {type: string}
        runningVersion: {type: string, description: "The versions that the servers report, separated by commas."}
        mode: {type: string}
        wantedUnits: {type: integer}
        readyUnits: {type: integer}
        paused: {type: boolean}
        stopped: {type: string}
        movedTo: {type: string, description: CLUSTER/PROJECT if it is the source of a move.}
    UnitStatus:
      type: object
      description: A unit.
      required: [name, role, ready, state, position, node, address, agentVersion, plugin, restarts, volumes]
      properties:
        name: {type: string}
        role: {type: string}
        ready: {type: boolean}
        state: {type: string}
        lagSeconds: {type: integer}
        position: {type: string}
        node: {type: string}
        address: {type: string}
        agentVersion: {type: string}
        plugin: {type: string}
        restarts: {type: integer}
        engineStarts: {type: integer}
        volumes:
          type: array
          items: {$ref: '#/components/schemas/VolumeStatus'}
    VolumeStatus:
      type: object
      description: A PVC.
      required: [name, size, phase]
      properties:
        name: {type: string}
        size: {type: string}
        phase: {type: string}
    TopologyStatus:
      type: object
      description: A topology object.
      required: [kind, name, ready, source, message]
      properties:
        kind: {type: string}
        name: {type: string}
        ready: {type: boolean}
        source: {type: string, description: The primary; empty if there is none.}
        message: {type: string}
    ServiceStatus:
      type: object
      description: A Service.
      required: [name, type, address, dnsAddress, unit, endpoints]
      properties:
        name: {type: string}
        type: {type: string}
        address: {type: string}
        dnsAddress: {type: string}
        unit: {type: string}
        endpoints:
          type: array
          items: {type: string}
    DeclaredStatus:
      type: object
      description: A Database or DatabaseUser.
      required: [kind, name, inEngine, ready]
      properties:
        kind: {type: string}
        name: {type: string}
        inEngine: {type: string}
        ready: {type: boolean}
    CallStatus:
      type: object
      description: A pending or running action.
      required: [name, unit, action, running, message]
      properties:
        name: {type: string}
        unit: {type: string}
        action: {type: string}
        running: {type: boolean}
        percent: {type: integer}
        secondsLeft: {type: integer}
        message: {type: string}
    BackupStatus:
      type: object
      description: One of the latest backups.
      required: [name, unit, phase, verified, location]
      properties:
        name: {type: string}
        unit: {type: string}
        phase: {type: string}
        ended: {type: string, format: date-time}
        storedBytes: {type: integer}
        verified: {type: string}
        location: {type: string}
    NewUnitSet:
      type: object
      description: A database to create. Omitted fields get the defaults of upm create, and passwords are generated.
      required: [name, engine]
      properties:
        name: {type: string}
        engine: {type: string}
        edition: {type: string, description: One of the engine's editions. It has its own default version.}
        version: {type: string}
        mode: {type: string}
        units: {type: integer}
        storageSize: {type: string, description: 'Such as 10Gi or 10 GB. Defaults to 10Gi, or to no PVC for a stateless engine.'}
        storageClass: {type: string}
        memory: {type: string}
        cpu: {type: string}
        parameters:
          type: object
          additionalProperties: {type: string}
        nodeSelector:
          type: object
          additionalProperties: {type: string}
        antiAffinity:
          type: string
          enum: [soft, hard]
          description: Whether units should (soft) or must (hard) run on different nodes.
        serviceType:
          type: string
          enum: [ClusterIP, NodePort, LoadBalancer]
        backup: {$ref: '#/components/schemas/BackupPolicy'}
        database: {type: string, description: 'A database to create in it, with an owner.'}
        owner: {type: string}
        reuseDeclarations: {type: boolean, description: 'Gives it the databases and users that are already declared for its name, with their passwords. Without it, such a name is refused, unless the database gets its kept volumes.'}
        proxy: {type: string, description: The engine of a proxy to put in front of it.}
        spec: {type: object, additionalProperties: true, description: 'Further fields of the spec, which are merged over the others.'}
        settings: {type: object, additionalProperties: {type: string}, description: The values of the mode's requiredSettings by variable.}
      additionalProperties: false
    UnitSetPatch:
      type: object
      description: A JSON merge patch of a UnitSet.
      required: [spec]
      properties:
        spec: {type: object, additionalProperties: true}
      additionalProperties: false
    OperationOffer:
      type: object
      description: An operation, and whether it is possible now.
      required: [id, description, group, mayLoseData, available, schema]
      properties:
        id: {type: string, description: 'switchover, promote, fence, unfence, rebuild, restart, scale, resize, upgrade, stop, start, hibernate,
            pause, resume, rehearse-upgrade, start-upgrade, a step of a running upgrade, or action: and the name of a plugin''s action.'}
        description: {type: string}
        group:
          type: string
          enum: [topology, lifecycle, capacity, upgrade, policy, engine]
        mayLoseData: {type: boolean}
        available: {type: boolean}
        reason: {type: string, description: Why it is not available.}
        schema: {$ref: '#/components/schemas/FormSchema'}
    OperationRecord:
      type: object
      description: An action that runs or has run as a GrpcCall.
      required: [name, action, unit, phase, message, created, cancellable, values, log]
      properties:
        name: {type: string}
        action: {type: string}
        unit: {type: string}
        phase:
          type: string
          enum: [Pending, Running, Succeeded, Failed, Cancelled]
        message: {type: string}
        created: {type: string, format: date-time}
        ended: {type: string, format: date-time}
        percent: {type: integer}
        secondsLeft: {type: integer}
        cancellable: {type: boolean}
        waitingFor: {$ref: '#/components/schemas/Wait'}
        values:
          type: object
          additionalProperties: {type: string}
        log:
          type: array
          items: {type: string}
    Wait:
      type: object
      description: What is awaited, since when, and what the user can do.
      required: [predicate]
      properties:
        predicate: {type: string}
        since: {type: string, format: date-time}
        unblock: {type: string}
    OperationList:
      type: object
      description: The operations of a UnitSet.
      required: [offers, items]
      properties:
        offers:
          type: array
          items: {$ref: '#/components/schemas/OperationOffer'}
        progress: {type: string, description: 'What the operator is doing now, such as a rollout or a switchover.'}
        items:
          type: array
          items: {$ref: '#/components/schemas/OperationRecord'}
          description: The latest 50, newest first.
    NewOperation:
      type: object
      description: An operation to start.
      required: [operation]
      properties:
        operation: {type: string}
        parameters: {type: object, additionalProperties: true, description: The values of its form.}
      additionalProperties: false
    Event:
      type: object
      description: An entry of the timeline.
      required: [time, kind, severity, object, title, message]
      properties:
        time: {type: string, format: date-time}
        kind:
          type: string
          enum: [event, failover, operation, backup, change]
        severity:
          type: string
          enum: [info, warning]
        object: {type: string}
        title: {type: string}
        message: {type: string}
        count: {type: integer}
        user: {type: string, description: Who made the change through the hub.}
        millis: {type: integer}
        phases:
          type: array
          items: {$ref: '#/components/schemas/EventPhase'}
    EventList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Event'}
    EventPhase:
      type: object
      description: A phase of a failover or switchover.
      required: [name, millis]
      properties:
        name: {type: string}
        millis: {type: integer}
    ParameterState:
      type: object
      description: A parameter of a UnitSet.
      required: [name, pendingRestart, drifted]
      properties:
        name: {type: string}
        definition: {$ref: '#/components/schemas/EngineParameter'}
        desired: {type: string, description: The value in the spec.}
        effective: {type: string, description: 'The value in effect, as far as it is known.'}
        pendingRestart:
          type: array
          items: {type: string}
          description: The units that need a restart for it.
        drifted:
          type: array
          items: {type: string}
          description: The units on which it was changed in the engine.
    ParameterList:
      type: object
      description: A list.
      required: [items, open]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/ParameterState'}
        open: {type: boolean, description: Whether the engine accepts parameters that are not listed.}
    ParameterChange:
      type: object
      description: New values by name. null returns a parameter to its default.
      required: [parameters]
      properties:
        parameters:
          type: object
          additionalProperties:
            type: [string, 'null']
      additionalProperties: false
    Connection:
      type: object
      description: How to connect. It has no passwords.
      required: [endpoints, tls, logins, command]
      properties:
        endpoints:
          type: array
          items: {$ref: '#/components/schemas/ServiceStatus'}
        settings:
          type: object
          additionalProperties: {type: string}
          description: What else a client needs, by the name that the plugin gives it, such as masterName.
        tls: {type: boolean}
        logins:
          type: array
          items: {$ref: '#/components/schemas/ConnectionLogin'}
        command: {type: string, description: The command that opens a shell.}
    ConnectionLogin:
      type: object
      description: A connection Secret.
      required: [secret, administrator, revealable]
      properties:
        secret: {type: string}
        administrator: {type: boolean}
        user: {type: string, description: The name of a DatabaseUser in the engine.}
        revealable: {type: boolean}
    Reveal:
      type: object
      description: The connection Secret to read.
      required: [secret]
      properties:
        secret: {type: string}
      additionalProperties: false
    Credentials:
      type: object
      description: The entries of a connection Secret, such as host, port, username, password and uri.
      required: [entries]
      properties:
        entries:
          type: object
          additionalProperties: {type: string}
    Backup:
      type: object
      description: A backup.
      required: [name, unitSet, engine, action, content, phase, message, created, scheduled, restorable]
      properties:
        name: {type: string}
        unitSet: {type: string}
        engine: {type: string}
        action: {type: string}
        content:
          type: string
          enum: [full, incremental, partial, snapshot]
        phase:
          type: string
          enum: [Pending, Running, Succeeded, Failed, Discarding]
        message: {type: string}
        created: {type: string, format: date-time}
        ended: {type: string, format: date-time}
        percent: {type: integer}
        storedBytes: {type: integer}
        location: {type: string}
        verified: {type: boolean}
        scheduled: {type: boolean}
        restorable: {type: boolean, description: Whether a new UnitSet can start from it.}
        earlierDatabase:
          type: boolean
          description: Whether it belongs to an earlier database than the one that had its set's name last.
        databaseSince:
          type: string
          format: date-time
          description: If several databases have had its set's name, since when its own is known to have existed.
    BackupList:
      type: object
      description: A list.
      required: [items, total, pointInTime, actions]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Backup'}
        total: {type: integer}
        nextCursor: {type: string}
        lastVerified: {type: string, format: date-time}
        restorableFrom: {type: string, format: date-time, description: Start of the range for a point-in-time restore.}
        restorableUntil: {type: string, format: date-time, description: 'Its end. Absent while archiving keeps up, when it is close to now.'}
        verifiable: {type: boolean, description: False if the engine has no test restores.}
        archivingFails: {type: boolean, description: Whether the range has stopped growing.}
        endUnknown: {type: boolean, description: Whether the archive's end is unknown. The field restorableUntil is then the last known time.}
        lastObserved: {type: string, format: date-time, description: When a range with an unknown end was last reported.}
        gaps: {$ref: '#/components/schemas/RecoveryGaps'}
        pointInTime: {type: boolean}
        actions:
          type: array
          items: {$ref: '#/components/schemas/EngineAction'}
          description: The engine's backup actions.
    Rollout:
      type: object
      description: Whether the changes of a UnitSet have taken effect. A status from before a change never counts.
      required: [done, failed, held, deferred, message, generation, version]
      properties:
        done: {type: boolean, description: 'Nothing is left to do, apart from what is held.'}
        failed: {type: boolean, description: 'The spec was refused, a restore has failed, or the rollout has stopped until the user acts.'}
        held: {type: boolean, description: 'A pause, stopped units or the update strategy keep changes from some units.'}
        deferred: {type: boolean, description: Some units get their changes only in the maintenance window.}
        message: {type: string}
        generation: {type: integer, format: int64}
        version: {type: string, description: The engine version of the spec.}
      additionalProperties: false
    NewUpgradeCheck:
      type: object
      description: An upgrade to check.
      required: [version]
      properties:
        version: {type: string, description: The new version of the engine.}
      additionalProperties: false
    LastUpgradeCheck:
      type: object
      description: It is empty if no check was requested.
      properties:
        check: {$ref: '#/components/schemas/UpgradeCheck'}
      additionalProperties: false
    UpgradeCheck:
      type: object
      description: The check of a version's image, configuration and data, while the previous version serves.
      required: [version, state, message, irreversible, needsConsent]
      properties:
        version: {type: string}
        image: {type: string, description: The image of a check that upm upgrade has requested.}
        state: {type: string, enum: [pending, checking, failed, passed], description: It is pending until the runtime has seen the request.}
        message: {type: string, description: 'What is awaited, why it has failed, or what it has noticed. It is masked for a viewer.'}
        irreversible: {type: boolean, description: The previous version can't open the data afterwards.}
        needsConsent: {type: boolean, description: 'It is irreversible, and the set has no backups. The operation upgrade then needs the parameter withoutBackup.'}
      additionalProperties: false
    Upgrades:
      type: object
      description: The Upgrades of a UnitSet. Of several rehearsals, it has a running one, or else the newest.
      properties:
        online: {$ref: '#/components/schemas/Upgrade'}
        rehearsal: {$ref: '#/components/schemas/Upgrade'}
      additionalProperties: false
    Upgrade:
      type: object
      description: An online upgrade or a rehearsal. The values in its texts are masked for a viewer.
      required: [name, version, stage, phase, since, cancelling, message, original, copy, reversible, requiredParameters, obstacles, warnings, nextSteps]
      properties:
        name: {type: string}
        version: {type: string, description: The new version.}
        fromVersion: {type: string}
        stage: {type: string, enum: [Rehearse, Prepare, Cutover, Finish], description: How far it should go.}
        phase:
          type: string
          enum: [Checking, Publishing, Restoring, Preparing, Converting, Verifying, Rehearsed, Expanding, Following, PreparingMove, Holding, Fencing, Opening,
            Detaching, AwaitingVersion, Finishing, CleaningUp, Succeeded, Failed]
        since: {type: string, format: date-time, description: When this phase began.}
        cancelling: {type: boolean}
        message: {type: string, description: 'What happens now, or the outcome.'}
        problem: {type: string, description: 'Why it has failed, or why its last step has.'}
        original: {$ref: '#/components/schemas/UpgradeSide'}
        copy: {$ref: '#/components/schemas/UpgradeSide'}
        reversible: {type: boolean, description: Whether the writes can return to the previous version.}
        replication: {$ref: '#/components/schemas/UpgradeReplication'}
        pauseMillis: {type: integer, description: The length of the last pause of the writes.}
        conversionSeconds: {type: integer, description: 'How long the copy was unavailable, as the set would be in an upgrade in place.'}
        requiredParameters: {type: object, additionalProperties: {type: string}, description: What apply-upgrade-parameters sets.}
        obstacles: {type: array, items: {type: string}, description: What prevents an online upgrade.}
        warnings: {type: array, items: {type: string}, description: 'What the upgrade of the copy has shown, such as the indexes that are rebuilt.'}
        nextSteps:
          type: array
          description: The operations that fit its stage, with the usual one first. The list of operations says whether each is available now.
          items:
            type: string
            enum: [apply-upgrade-parameters, cut-over, finish-upgrade, set-upgraded-version, postpone-finish, roll-back, cancel-upgrade, cancel-rehearsal]
      additionalProperties: false
    UpgradeSide:
      type: object
      description: The upgraded UnitSet or its copy.
      required: [name, version, writer]
      properties:
        name: {type: string}
        version: {type: string, description: 'That of its spec. For a copy that doesn''t exist, the new version.'}
        writer: {type: boolean, description: Whether it takes the writes.}
        row: {$ref: '#/components/schemas/UnitSetRow', description: Absent if the set doesn't exist.}
      additionalProperties: false
    UpgradeReplication:
      type: object
      description: How the other set follows the one that takes the writes.
      properties:
        state: {type: string, enum: [Following, Blocked, Copying, Stalled, Unknown]}
        lagMillis: {type: integer, description: Absent if it is too large to measure.}
        message: {type: string}
        checkedAt: {type: string, format: date-time}
      additionalProperties: false
    StandbyTopology:
      type: object
      description: A source and its standbys, as far as the user may view them. It has no members for a UnitSet that is neither.
      required: [members, unreachableClusters]
      properties:
        sourceFolder: {type: string, description: The folder of the source's backups.}
        members: {type: array, items: {$ref: '#/components/schemas/StandbyMember'}, description: The source comes first.}
        unreachableClusters: {type: array, items: {type: string}, description: 'The clusters that have not answered, and may have further members.'}
      additionalProperties: false
    StandbyMember:
      type: object
      description: A source or a standby.
      required: [row, role, reason, message, units, streaming]
      properties:
        row: {$ref: '#/components/schemas/UnitSetRow'}
        role: {type: string, enum: [source, standby]}
        reason: {type: string, description: 'The reason of its condition Standby, such as Following, Fenced, Detaching or Detached. A detached set has the role source. Empty without that condition.'}
        message: {type: string}
        units:
          type: array
          items:
            type: object
            required: [name, role, ready]
            properties:
              name: {type: string}
              role: {type: string}
              ready: {type: boolean}
        lagSeconds: {type: integer, description: The largest lag of a standby's units.}
        dataUntil: {type: string, format: date-time, description: The time up to which its most current unit has every commit.}
        streaming: {type: boolean}
        delay: {type: string}
        held: {type: boolean, description: The standby has spec.standbyOf.hold or spec.standbyOf.until.}
        until: {type: string, description: The time after which a held standby applies no commits.}
      additionalProperties: false
    SwitchoverPeer:
      type: object
      description: A standby that can take over now.
      required: [cluster, project, name]
      properties:
        cluster: {type: string}
        project: {type: string}
        name: {type: string}
      additionalProperties: false
    SwitchoverProgress:
      type: object
      description: The state of a switchover to a standby.
      required: [promoted, done, failed, message]
      properties:
        promoted: {type: boolean, description: The two UnitSets have exchanged their roles.}
        done: {type: boolean, description: Both are ready in their new roles.}
        failed: {type: boolean}
        message: {type: string}
      additionalProperties: false
    SwitchoverRole:
      type: object
      description: The role of a UnitSet after a switchover with its peer.
      required: [role, peerCluster]
      properties:
        role: {type: string, enum: [source, standby]}
        peerCluster: {type: string}
        peerProject: {type: string, description: Defaults to this project's name.}
        peerName: {type: string, description: Defaults to this UnitSet's name.}
        address: {type: string, description: 'For the role standby, HOST or HOST:PORT to stream from.'}
      additionalProperties: false
    MoveCheck:
      type: object
      description: A move that is possible now.
      required: [targetCluster, targetProject, targetStore, units, method, needsBackup, warnings]
      properties:
        method: {type: string, enum: [standby, restore]}
        needsBackup: {type: boolean, description: False if a standby can start from an existing backup.}
        safeguards: {type: object, additionalProperties: true, description: "The source's `deletionProtection` and `finalBackup`, if it sets any."}
        targetCluster: {type: string}
        targetProject: {type: string}
        targetStore: {type: string}
        units: {type: integer}
        warnings: {type: array, items: {type: string}}
      additionalProperties: false
    MoveProgress:
      type: object
      description: The state of the source of a move.
      required: [unstoppedUnits]
      properties:
        target: {type: string, description: As CLUSTER/PROJECT. Absent unless a move has begun.}
        finalPosition: {type: string, description: The end of the log archive. Present only while the source has stayed hibernated.}
        unstoppedUnits: {type: array, items: {type: string}, description: The units whose agents do not report a stopped engine.}
      additionalProperties: false
    MovePhase:
      type: object
      description: One phase of a move. Each requires that the previous ones have taken effect.
      required: [phase]
      properties:
        phase: {type: string, enum: [back-up, begin, stop-replicas, stop-primary, finish-archive, hibernate, retire], description: A move through a standby has only back-up and retire.}
        method: {type: string, enum: [standby, restore], description: For back-up. Defaults to restore.}
        targetCluster: {type: string, description: Required from begin on.}
        targetProject: {type: string, description: Defaults to the source's project.}
        targetStore: {type: string}
        storageClass: {type: string}
        backup: {type: string, description: The Backup of the phase back-up. Required from stop-replicas to hibernate.}
      additionalProperties: false
    NewMoveTarget:
      type: object
      description: A UnitSet to copy here, with its passwords, Databases and DatabaseUsers.
      required: [sourceCluster, name]
      properties:
        method: {type: string, enum: [standby, restore], description: 'Defaults to restore, which requires backup.'}
        sourceCluster: {type: string}
        sourceProject: {type: string, description: Defaults to this project's name.}
        name: {type: string}
        backup: {type: string}
        targetStore: {type: string, description: Defaults to the only store with the source's bucket.}
        storageClass: {type: string}
        deferSafeguards: {type: boolean, description: 'Omits `deletionProtection` and `finalBackup`, so that an abandoned target can be deleted.'}
        testName: {type: string, description: 'Creates only a temporary UnitSet with this name, while the source serves.'}
      additionalProperties: false
    MoveArrival:
      type: object
      description: The state of the target of a move.
      required: [done, failed, message]
      properties:
        done: {type: boolean}
        failed: {type: boolean}
        message: {type: string}
      additionalProperties: false
    NewBackup:
      type: object
      description: A backup to take now.
      properties:
        store: {type: string, description: 'Defaults to that of the schedule, or the only one in the project.'}
        action: {type: string}
        parameters: {type: object, additionalProperties: true, description: Those that the store does not provide.}
        verify: {type: boolean}
        keep: {type: boolean, description: Exempts it from retention.}
        snapshot: {type: boolean, description: 'Takes a snapshot of the data volume, instead of store, action and parameters.'}
      additionalProperties: false
    BackupPolicy:
      type: object
      description: The spec.backup of a UnitSet.
      required: [store]
      properties:
        store: {type: string}
        schedule: {type: string, description: In cron format.}
        timeZone: {type: string}
        keepFor: {type: string, description: Such as 14d.}
        action: {type: string}
        archiveLogs: {type: boolean}
        logSchedule: {type: string}
        fullEvery: {type: string}
        verify: {type: boolean}
        snapshots: {type: object, additionalProperties: true, description: The schedule of snapshots. A new policy keeps it. Only a change of the spec edits it.}
      additionalProperties: false
    BackupSchedule:
      type: object
      description: A BackupSchedule.
      required: [name, schedule, timeZone, action, suspended]
      properties:
        name: {type: string}
        schedule: {type: string}
        timeZone: {type: string}
        action: {type: string}
        suspended: {type: boolean}
        lastSuccess: {type: string, format: date-time}
        next: {type: string, format: date-time}
        problem: {type: string}
    BackupScheduleList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/BackupSchedule'}
        policy: {$ref: '#/components/schemas/BackupPolicy'}
        method: {type: string, description: 'The action of the scheduled backups. Without a policy, the one that the engine recommends.'}
    BackupStore:
      type: object
      description: A bucket for backups.
      required: [name, bucket, encrypted, agentOptions, etag, tested]
      properties:
        name: {type: string}
        bucket: {type: string}
        prefix: {type: string}
        endpoint: {type: string}
        region: {type: string}
        encrypted: {type: boolean}
        agentOptions: {type: boolean, description: 'Whether it has settings that only the agent applies, such as Azure, a KMS key or a proxy.'}
        asOf: {type: string, description: 'A time with its zone. The store is a read-only view of a versioned bucket as it was then.'}
        protection: {type: string, description: The bucket's versioning and lock period. Absent if they are unknown.}
        problem: {type: string, description: 'Why the last test from a database''s Pod has failed, or what the store''s encryption lacks.'}
        etag: {$ref: '#/components/schemas/Etag'}
        tested: {type: boolean, description: Whether a database's Pod has tested it.}
    BackupStoreList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/BackupStore'}
    NewBackupStore:
      type: object
      description: A BackupStore to create. The keys go into a new Secret. Without them, the Pods' role is used.
      required: [name, bucket]
      properties:
        name: {type: string}
        bucket: {type: string}
        prefix: {type: string}
        endpoint: {type: string}
        region: {type: string}
        accessKey: {type: string, format: password}
        secretKey: {type: string, format: password}
        asOf: {type: string, description: 'A time with its zone. The store is a read-only view of a versioned bucket as it was then.'}
        caCertificate: {type: string, description: A private CA in PEM format.}
        encryption: {type: string, enum: [AES256, none], description: 'Required, unless encryptionKey is given, which means AES256.'}
        encryptionKey: {type: string, format: password, description: 32 bytes in base64.}
        encryptionKeySaved: {type: boolean, description: 'Records that a copy of the key exists outside the cluster. Without that record, the Secret and its namespace can''t be deleted once there are backups.'}
        requireAuthentication: {type: boolean, description: 'Defaults to true with AES256. With false, restores also accept unencrypted backups and those of UPM 0.3.0.'}
      additionalProperties: false
    Accident:
      type: object
      description: What one transaction has destroyed of one object, or a restore point. A name that the logs don't have is empty.
      required: [time, kind, database, schema, table, qualifiedTable, transaction, target]
      properties:
        time: {type: string, format: date-time}
        kind:
          type: string
          enum: [DROP_TABLE, TRUNCATE, DROP_DATABASE, DROP_SCHEMA, DROP_COLUMN, DROP_PARTITION, DROP_DEFINITION, ALTER_COLUMN, UPDATE, DELETE, RESTORE_POINT]
        database: {type: string}
        schema: {type: string}
        table: {type: string}
        qualifiedTable: {type: string, description: The value for a recovery's field table.}
        transaction: {type: string}
        target: {type: string, description: The position in the logs at which a restore stops.}
        detail: {type: string, description: 'The name of the column, the partitions or the restore point.'}
        rows: {type: integer, description: 'The updated or deleted rows, or an estimate of the dropped ones. It is 0 if that is unknown.'}
      additionalProperties: false
    AccidentGroup:
      type: object
      description: The entries of one database that belong together, and what they have hit. A restore point has what was hit since. Without schemas and tables, that is the whole database.
      required: [statements, database, schemas, tables, routine]
      properties:
        statements:
          type: array
          items: {type: integer}
          description: Indexes of the list's items, the oldest first. A recovery of the whole accident stops before the first.
        database: {type: string, description: 'Empty if it is unknown, or if no database or several were hit since a restore point.'}
        schemas:
          type: array
          items: {type: string}
        tables:
          type: array
          items: {type: string}
        routine: {type: boolean, description: Whether it is one run of a job that changes the same tables again and again.}
    NewRestorePoint:
      type: object
      description: A restore point to create.
      required: [name]
      properties:
        name: {type: string, description: 'Up to 40 letters, digits, hyphens, underscores and dots, starting with a letter.'}
      additionalProperties: false
    AccidentFilter:
      type: object
      description: Limits a search.
      properties:
        database: {type: string}
        table: {type: string}
      additionalProperties: false
    AccidentList:
      type: object
      description: The result of the latest successful search. It is kept for an hour.
      required: [items, groups, incomplete, notes, searching]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Accident'}
        groups:
          type: array
          items: {$ref: '#/components/schemas/AccidentGroup'}
        incomplete: {type: boolean, description: 'Whether entries may be missing, so that a group may not be the whole accident.'}
        notes:
          type: array
          items: {type: string}
          description: What the list may lack.
        searched: {type: string, format: date-time, description: 'When that search began. Without it, the accidents are unknown.'}
        searching: {type: boolean}
        problem: {type: string, description: Why a later search has failed.}
    NewClone:
      type: object
      description: A copy of a UnitSet with one unit and its own passwords.
      required: [name, from]
      properties:
        name: {type: string}
        from: {type: string, description: The UnitSet to copy. It may be another clone.}
        fromProject: {type: string, description: 'Its project, if that is another one. It must then be a masked clone that allows this project.'}
        until: {type: string, description: 'The time of the data, with its zone. Defaults to the present.'}
        backup: {type: string, description: A backup or snapshot to start from.}
        via: {type: string, enum: [Snapshot, Bucket], description: Defaults to a snapshot if the volume has them.}
        mask: {type: string, description: 'The script that masks the data before the first login, with up to 60,000 characters. The audit log gets only its digest.'}
        omit:
          type: array
          description: The kinds of data that the clone may lack, as in a restore.
          items: {type: string}
        expiresAfter: {type: string, description: 'Such as 3d. By default, it does not expire.'}
        refreshSchedule: {type: string, description: In cron format.}
        timeZone: {type: string, description: That of the schedule. Defaults to Etc/UTC.}
        allowedProjects:
          type: array
          description: The projects that may copy this clone. It needs a script.
          items: {type: string}
      additionalProperties: false
    CloneRefresh:
      type: object
      description: The new copy of a clone.
      properties:
        until: {type: string, description: 'The time of the data, with its zone. Defaults to the present.'}
        mask: {type: string, description: A new script for a clone that has one.}
      additionalProperties: false
    CloneChange:
      type: object
      description: Either a new expiry, or projects that may no longer copy the clone.
      properties:
        expiresIn: {type: string, description: 'The time from now, such as 3d.'}
        stopSharingWith: {type: array, items: {type: string}}
      additionalProperties: false
    CloneList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Clone'}
    Clone:
      type: object
      description: A clone. While it has data, its UnitSet has the same name.
      required: [etag, name, from, fromProject, phase, deleting, message, failed, masked, allowedProjects, created]
      properties:
        etag: {$ref: '#/components/schemas/Etag'}
        name: {type: string}
        from: {type: string}
        fromProject: {type: string}
        phase:
          type: string
          enum: [Creating, Ready, Refreshing, Failed, Expired]
        deleting: {type: boolean}
        message: {type: string, description: 'The current step, or the result.'}
        failed: {type: boolean, description: Whether its last copy has failed. After a refresh it is then Ready with its previous data.}
        masked: {type: boolean, description: 'Whether a script masks its data, here or in its source.'}
        maskDigest: {type: string, description: The SHA-256 of its own script.}
        data:
          type: object
          description: The copy that it has.
          required: [method, time, version]
          properties:
            method: {type: string, enum: [Snapshot, Bucket]}
            time: {type: string, format: date-time}
            version: {type: string}
            note: {type: string, description: 'Why the bucket was used, or why the data are not current.'}
        until: {type: string, description: The time that was requested for its data.}
        refresh: {type: string, description: It changes with each requested refresh.}
        expires: {type: string, format: date-time}
        refreshSchedule: {type: string}
        timeZone: {type: string}
        nextRefresh: {type: string, format: date-time}
        allowedProjects:
          type: array
          items: {type: string}
        secret: {type: string, description: The connection Secret of its administrator.}
        created: {type: string, format: date-time}
    NewRecovery:
      type: object
      description: What to recover. It needs either before or until.
      required: [database]
      properties:
        database: {type: string}
        table: {type: string, description: 'Optionally with its schema. Without any table or schema, the whole database is recovered.'}
        tables:
          type: array
          items: {type: string}
          description: Several tables.
        schemas:
          type: array
          items: {type: string}
          description: Schemas to recover with all their objects.
        skipMissing: {type: boolean, description: 'With before: skips the tables and schemas that did not exist yet, and names them in the result.'}
        inspect: {type: boolean, description: 'Waits before the load, so that the temporary server can be queried and moved forward.'}
        before: {$ref: '#/components/schemas/Accident', description: 'A listed accident, unchanged.'}
        until: {type: string, description: A time with its zone.}
      additionalProperties: false
    RecoveryList:
      type: object
      description: A list.
      required: [items, supported]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Recovery'}
        supported: {type: boolean, description: Whether the engine's plugin can recover tables.}
        direct: {type: boolean, description: 'Whether it recovers whole databases, such as topics, without a temporary server.'}
        obstacle: {type: string, description: Why nothing can be recovered now.}
    Recovery:
      type: object
      description: The progress and the result of a recovery.
      required: [name, database, tables, schemas, until, created, phase, deleting, message, warnings]
      properties:
        name: {type: string}
        database: {type: string}
        table: {type: string}
        tables:
          type: array
          items: {type: string}
          description: All named tables.
        schemas:
          type: array
          items: {type: string}
        until: {type: string, description: A time or a position in the logs.}
        created: {type: string, format: date-time}
        phase:
          type: string
          enum: [Pending, Checking, Archiving, Restoring, Inspecting, Replaying, Exporting, Loading, CleaningUp, Succeeded, Failed]
        deleting: {type: boolean}
        message: {type: string}
        problem: {type: string, description: Why it has failed.}
        warnings:
          type: array
          items: {type: string}
          description: What could not be restored or cleaned up.
        inspection: {$ref: '#/components/schemas/Inspection'}
        recovered: {$ref: '#/components/schemas/RecoveredData'}
    Inspection:
      type: object
      description: The temporary server of a recovery that waits for its user.
      required: [temporarySet, until, expires]
      properties:
        temporarySet: {type: string, description: The UnitSet to query.}
        until: {type: string, description: The time or the position in the logs that it shows.}
        expires: {type: string, format: date-time}
        problem: {type: string, description: Why the last target was refused.}
    RecoveryChange:
      type: object
      description: A later target, the load, or both.
      properties:
        until: {type: string, description: A time with its zone.}
        before: {$ref: '#/components/schemas/Accident', description: 'Stops just before this listed accident, instead of until.'}
        load: {type: boolean, description: 'Ends the inspection, and loads the data.'}
        inspected: {type: string, description: The request is refused if inspection.until has another value by now.}
    RecoveredData:
      type: object
      description: What a recovery has added, under the names that it has now.
      required: [database, tableCount, rows, tables]
      properties:
        database: {type: string}
        tableCount: {type: integer}
        rows: {type: integer}
        tables:
          type: array
          description: The 500 largest.
          items:
            type: object
            required: [name, rows]
            properties:
              name: {type: string}
              rows: {type: integer}
    Restore:
      type: object
      description: A restore into a new UnitSet. Without backup, until and before, the latest state is restored.
      required: [name, from]
      properties:
        name: {type: string}
        from: {type: string, description: The UnitSet that was backed up. It may have been deleted.}
        store: {type: string, description: 'A BackupStore whose bucket is read instead of the Backup objects. from may then be NAMESPACE/SET.'}
        backup: {type: string, description: A snapshot can't be combined with until or store.}
        until: {type: string, description: 'A time with its zone, or latest.'}
        before: {$ref: '#/components/schemas/Accident', description: 'Stops just before this listed accident, instead of backup and until.'}
        units: {type: integer}
        storageSize: {type: string}
        continueBackups: {type: boolean, description: 'Schedules backups of the new database. By default, only the replacement of a lost database of the same name gets them.'}
        copyDeclared: {type: boolean, description: Declares the original's databases and users in the new set. The users of a copy get new passwords.}
        omit:
          type: array
          description: The kinds of data that a copy may lack. Without its kind, a copy that would lack the rows of unlogged or MEMORY tables, or invalid views or stored programs, is refused.
          items: {type: string, enum: [unlogged-rows, memory-rows, invalid-views, invalid-programs]}
        memory: {type: string, description: Defaults to that of the original.}
        parameters:
          type: object
          description: Added to those of the original.
          additionalProperties: {type: string}
      additionalProperties: false
    RecoveryGaps:
      type: array
      description: The periods of a recovery window whose logs are missing.
      items:
        type: object
        required: [from, until]
        properties:
          from: {type: string, format: date-time}
          until: {type: string, format: date-time}
    Database:
      type: object
      description: A declared database.
      required: [name, inEngine, options, ready, message, dropsOnDelete, deleting]
      properties:
        name: {type: string}
        inEngine: {type: string, description: Its name in the engine.}
        owner: {type: string}
        options:
          type: object
          additionalProperties: {type: string}
        ready: {type: boolean}
        message: {type: string}
        dropsOnDelete: {type: boolean}
        deleting: {type: boolean, description: Whether its drop is pending. A deletion with drop=false cancels that.}
    DatabaseList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Database'}
    NewDatabase:
      type: object
      description: A database to create.
      required: [name]
      properties:
        name: {type: string, description: Its name in the engine.}
        owner: {type: string}
        options:
          type: object
          additionalProperties: {type: string}
      additionalProperties: false
    Grant:
      type: object
      description: Privileges in one database.
      required: [database, privileges]
      properties:
        database: {type: string}
        privileges:
          type: array
          items: {type: string}
      additionalProperties: false
    DatabaseUser:
      type: object
      description: A declared user.
      required: [name, inEngine, grants, options, ready, message, dropsOnDelete, deleting, etag]
      properties:
        name: {type: string}
        inEngine: {type: string}
        host: {type: string}
        grants:
          type: array
          items: {$ref: '#/components/schemas/Grant'}
        options:
          type: object
          additionalProperties: {type: string}
        ready: {type: boolean}
        message: {type: string}
        connectionSecret: {type: string}
        ownerOf: {type: string, description: The Database that created it. Such a user is changed and deleted through that.}
        dropsOnDelete: {type: boolean}
        deleting: {type: boolean, description: Whether its drop is pending. A deletion with drop=false cancels that.}
        etag: {$ref: '#/components/schemas/Etag'}
    DatabaseUserList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/DatabaseUser'}
    NewDatabaseUser:
      type: object
      description: A user to create, with a generated password.
      required: [name]
      properties:
        name: {type: string, description: Its name in the engine.}
        host: {type: string}
        grants:
          type: array
          items: {$ref: '#/components/schemas/Grant'}
        options:
          type: object
          additionalProperties: {type: string}
      additionalProperties: false
    DatabaseUserChange:
      type: object
      description: All privileges and options of a user.
      required: [grants]
      properties:
        grants:
          type: array
          items: {$ref: '#/components/schemas/Grant'}
        options:
          type: object
          additionalProperties: {type: string}
      additionalProperties: false
    LogLine:
      type: object
      description: A line of a log.
      required: [time, source, text]
      properties:
        time: {type: string, description: RFC 3339 with nanoseconds.}
        source: {type: string, description: 'agent, engine, or the name of one of the engine''s log files.'}
        text: {type: string}
    LogLineList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/LogLine'}
    MetricSeries:
      type: object
      description: A time series. A counter is returned as its rate per second.
      required: [name, labels, help, rate, values]
      properties:
        name: {type: string}
        labels:
          type: object
          additionalProperties: {type: string}
        help: {type: string}
        rate: {type: boolean}
        values:
          type: array
          items:
            type: [number, 'null']
          description: One for each timestamp.
    LoadList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Load'}
    Load:
      type: object
      description: The load of a UnitSet's primary. Without one, each figure is the highest of the first 12 units. An unknown figure is absent.
      required: [cluster, project, name, pending]
      properties:
        cluster: {type: string}
        project: {type: string}
        name: {type: string}
        pending: {type: boolean, description: Whether more will be known in a few seconds. The CPU needs two readings.}
        cpu: {$ref: '#/components/schemas/Usage', description: In cores.}
        memory: {$ref: '#/components/schemas/Usage', description: In bytes.}
        connections: {$ref: '#/components/schemas/Usage'}
        storage: {$ref: '#/components/schemas/Usage', description: 'The fullest volume, in bytes. The limit is the size of its file system.'}
        message: {type: string, description: Why a unit can't be read.}
    Usage:
      type: object
      description: How much of a resource a unit uses.
      required: [unit, used]
      properties:
        unit: {type: string, description: The name of the Unit.}
        used: {type: number}
        limit: {type: number}
        request: {type: number, description: What the container or the PVC requests.}
    Metrics:
      type: object
      description: The metrics of a unit.
      required: [source, timestamps, series]
      properties:
        source:
          type: string
          enum: [agent, prometheus]
        timestamps:
          type: array
          items: {type: integer}
          description: Unix times in seconds.
        series:
          type: array
          items: {$ref: '#/components/schemas/MetricSeries'}
        message: {type: string, description: Why the last sample is missing.}
    AuditEntry:
      type: object
      description: A change or login.
      required: [sequence, time, user, via, address, action, cluster, project, object, summary, diff, outcome, message, hash]
      properties:
        sequence: {type: integer}
        time: {type: string, format: date-time}
        user: {type: string}
        via: {type: string, description: 'session, or token: and the token''s name.'}
        address: {type: string}
        action: {type: string}
        cluster: {type: string}
        project: {type: string}
        object: {type: string}
        summary: {type: string}
        diff: {type: string, description: 'What was requested, without secrets.'}
        outcome:
          type: string
          enum: [started, succeeded, deferred, failed, denied]
          description: started means that the change is still being carried out, or that its result is not known. deferred means that its rollout waits for the maintenance window.
        message: {type: string}
        hash: {type: string}
        outcomeTime: {type: string, format: date-time, description: When the hub recorded this outcome. It is absent while the outcome is started.}
    AuditList:
      type: object
      description: A list.
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/AuditEntry'}
        nextCursor: {type: string}
    AuditVerification:
      type: object
      description: The result of checking the hash chain.
      required: [intact, rows, head, message]
      properties:
        intact: {type: boolean}
        rows: {type: integer}
        head: {type: string, description: The last hash. Keep it elsewhere to detect that the whole chain was rewritten.}
        message: {type: string}
    StreamEvent:
      type: object
      description: The data of the event change.
      required: [key, revision]
      properties:
        key: {type: string, description: 'unitsets/CLUSTER/PROJECT/NAME, projects/CLUSTER, engines/CLUSTER, plugins/CLUSTER, clusters, users,
            audit, tickets, approvals (for workflows, rules and webhooks), roles/CLUSTER, or all after a connect or a gap.'}
        revision: {type: integer}
    Labels: {type: object, additionalProperties: {type: string}, description: 'Keys and values, as in Kubernetes.'}
    NewCluster:
      type: object
      description: A cluster to register.
      required: [name]
      properties:
        name: {type: string}
        labels: {$ref: '#/components/schemas/Labels'}
      additionalProperties: false
    ClusterChange:
      type: object
      description: The new labels of a cluster.
      required: [labels]
      properties:
        labels: {$ref: '#/components/schemas/Labels'}
      additionalProperties: false
    JoinToken:
      type: object
      description: A token that works once, within an hour. It is not shown again.
      required: [cluster, token, expires, command]
      properties:
        cluster: {type: string}
        token: {type: string}
        expires: {type: string, format: date-time}
        command: {type: string, description: The command to run against the cluster. It asks for the token.}
    ProjectChange:
      type: object
      description: The fields to change. labels replaces the labels that users have set.
      properties:
        protected: {type: boolean}
        limitEmergencies: {type: boolean, description: Whether irreversible changes are refused as emergencies. A new protection turns it on.}
        labels: {$ref: '#/components/schemas/Labels'}
      additionalProperties: false
    Workflow:
      type: object
      description: A sequence of steps that a ticket can request.
      required: [name, title, description, builtIn, requestable, schema, steps, source, etag]
      properties:
        name: {type: string}
        title: {type: string}
        description: {type: string}
        builtIn: {type: boolean}
        requestable: {type: boolean, description: 'False if only the hub requests it, for a change that needs approval.'}
        schema: {$ref: '#/components/schemas/FormSchema'}
        steps: {type: array, items: {$ref: '#/components/schemas/WorkflowStep'}}
        source: {type: string, description: The file.}
        etag: {$ref: '#/components/schemas/Etag'}
    StepKind: {type: string, enum: [check, plan, approve, waitUntil, apply, await, notify], description: What a step does.}
    WorkflowStep:
      type: object
      description: A step of a workflow.
      required: [name, kind, title]
      properties:
        name: {type: string}
        kind: {$ref: '#/components/schemas/StepKind'}
        title: {type: string}
    WorkflowList:
      type: object
      description: A list.
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Workflow'}}
    WorkflowSource:
      type: object
      description: A workflow file.
      required: [source]
      properties:
        source: {type: string, description: YAML.}
      additionalProperties: false
    RunState:
      type: string
      description: The state of a ticket and its run.
      enum: [requested, awaitingApproval, awaitingWindow, running, done, failed, rejected, cancelled, expired]
    RunPlan:
      type: object
      description: What a run will do. An approval covers its digest.
      required: [digest, text, summary, changes]
      properties:
        digest: {type: string}
        text: {type: string, description: The lines that the digest covers.}
        summary: {type: string}
        confirmation: {type: string, description: 'If present, the ticket is created only with this text in the parameter confirm.'}
        changes: {type: array, items: {$ref: '#/components/schemas/RunChange'}}
    RunChange:
      type: object
      description: A step that changes a cluster.
      required: [step, action, cluster, project, object, summary, command, warnings, mayLoseData, replacesPods, previewed, plan]
      properties:
        step: {type: string}
        action: {type: string}
        cluster: {type: string}
        project: {type: string}
        object: {type: string}
        summary: {type: string}
        command: {type: string}
        manifest: {type: string}
        warnings: {type: array, items: {type: string}}
        risks: {type: array, items: {$ref: '#/components/schemas/Risk'}}
        mayLoseData: {type: boolean}
        replacesPods: {type: boolean}
        previewed: {type: boolean, description: 'False if it depends on an earlier step, so that only its request is known.'}
        plan: {type: array, items: {$ref: '#/components/schemas/ObjectPlan'}}
    Run:
      type: object
      description: The progress of a ticket.
      required: [id, workflow, parameters, state, message, attempt, cancelling, remains, steps]
      properties:
        id: {type: integer, description: The number of its ticket.}
        workflow: {type: string}
        parameters: {type: object, additionalProperties: true, description: Without secrets.}
        state: {$ref: '#/components/schemas/RunState'}
        message: {type: string}
        attempt: {type: integer, description: 'Starts at 1, and grows with each retry.'}
        cancelling: {type: boolean}
        remains: {type: array, items: {type: string}, description: 'After a failure or cancellation, what the run has left behind and what to do.'}
        steps: {type: array, items: {$ref: '#/components/schemas/RunStep'}}
    RunStep:
      type: object
      description: A step of a run.
      required: [name, kind, title, state, message]
      properties:
        name: {type: string}
        kind: {$ref: '#/components/schemas/StepKind'}
        title: {type: string}
        state: {type: string, enum: [pending, running, done, skipped, failed, cancelled]}
        message: {type: string, description: 'What it is waiting for, or its result.'}
        started: {type: string, format: date-time}
        ended: {type: string, format: date-time}
        deadline: {type: string, format: date-time, description: When it fails if it is still waiting.}
    TimeWindow:
      type: object
      description: A time of the week. If to is not after from, it ends on the next day.
      required: [from, to]
      properties:
        days: {type: array, items: {type: string}, description: 'The days on which it starts: mon to sun. Defaults to all.'}
        from: {type: string, description: 'Such as 22:00.'}
        to: {type: string}
        timeZone: {type: string, description: Such as Europe/Berlin. Defaults to UTC.}
      additionalProperties: false
    ApprovalRuleSpec:
      type: object
      description: Which changes need which approvals. A change matches if all given conditions hold; during compares the time of the request. window is the maintenance window in which it may start.
      required: [approvals]
      properties:
        description: {type: string}
        clusterLabels: {$ref: '#/components/schemas/Labels'}
        projectLabels: {$ref: '#/components/schemas/Labels'}
        clusters: {type: array, items: {type: string}, description: Names of clusters.}
        projects: {type: array, items: {type: string}, description: Names of projects.}
        actions: {type: array, items: {type: string}, description: 'Actions as in the audit log, such as unitset.delete or operation.*.'}
        mayLoseData: {type: boolean, description: 'If true, only changes that may lose data match.'}
        replacesPods: {type: boolean, description: 'If true, only changes that replace Pods match.'}
        risks: {type: array, items: {$ref: '#/components/schemas/RiskKind'}, description: Only changes with one of these risks match.}
        during: {$ref: '#/components/schemas/TimeWindow'}
        approvals: {type: integer, description: 'How many users must approve, from 0 to 10.'}
        group: {type: string, description: 'The group of the approvers. Without one, the owners of the project approve.'}
        window: {$ref: '#/components/schemas/TimeWindow'}
        allowEmergency: {type: boolean, description: Defaults to true.}
      additionalProperties: false
    ApprovalRule:
      type: object
      description: A rule with its name.
      required: [name, approvals, etag, matches]
      properties:
        name: {type: string}
        description: {type: string}
        clusterLabels: {$ref: '#/components/schemas/Labels'}
        projectLabels: {$ref: '#/components/schemas/Labels'}
        clusters: {type: array, items: {type: string}, description: Names of clusters.}
        projects: {type: array, items: {type: string}, description: Names of projects.}
        actions: {type: array, items: {type: string}, description: 'Actions as in the audit log, such as unitset.delete or operation.*.'}
        mayLoseData: {type: boolean, description: 'If true, only changes that may lose data match.'}
        replacesPods: {type: boolean, description: 'If true, only changes that replace Pods match.'}
        risks: {type: array, items: {$ref: '#/components/schemas/RiskKind'}, description: Only changes with one of these risks match.}
        during: {$ref: '#/components/schemas/TimeWindow'}
        approvals: {type: integer, description: 'How many users must approve, from 0 to 10.'}
        group: {type: string, description: 'The group of the approvers. Without one, the owners of the project approve.'}
        window: {$ref: '#/components/schemas/TimeWindow'}
        allowEmergency: {type: boolean, description: Defaults to true.}
        etag: {$ref: '#/components/schemas/Etag'}
        matches: {$ref: '#/components/schemas/RuleMatches'}
    RuleMatches:
      type: object
      description: What a rule matches now.
      required: [projects, total, warnings]
      properties:
        projects: {type: array, items: {type: string}, description: 'The first 20 projects, as CLUSTER/PROJECT.'}
        total: {type: integer, description: The number of all projects.}
        warnings: {type: array, items: {type: string}, description: One message for each name or label that matches nothing.}
    ApprovalRuleList:
      type: object
      description: A list.
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ApprovalRule'}}
    ApprovalRequirement:
      type: object
      description: What one rule asks of a ticket.
      required: [rule, approvals, approvedBy]
      properties:
        rule: {type: string, description: 'Its name, or protected-project.'}
        approvals: {type: integer}
        group: {type: string, description: 'Without one, the owners of the project approve.'}
        approvedBy: {type: array, items: {type: string}, description: The users whose approvals count for the current plan.}
        window: {$ref: '#/components/schemas/TimeWindow'}
    ApprovalNeeds:
      type: object
      description: What a change needs before it runs. It is absent if the change needs nothing.
      required: [requirements, emergencyAllowed, warnings]
      properties:
        requirements: {type: array, items: {$ref: '#/components/schemas/ApprovalRequirement'}}
        emergencyAllowed: {type: boolean}
        nextWindow: {type: string, format: date-time, description: When all windows are open next. Absent while they are open.}
        warnings: {type: array, items: {type: string}, description: Such as that the group has too few members.}
    NewTicket:
      type: object
      description: A request to run a workflow.
      required: [workflow, parameters]
      properties:
        workflow: {type: string}
        parameters: {type: object, additionalProperties: true, description: The values of the workflow's form.}
        title: {type: string, description: Defaults to the summary of the plan.}
        reason: {type: string, description: Required for an emergency change.}
        emergency: {type: boolean}
        notBefore: {type: string, format: date-time, description: The run starts no earlier.}
      additionalProperties: false
    TicketPreview:
      type: object
      description: What a ticket would do and need.
      required: [plan]
      properties:
        plan: {$ref: '#/components/schemas/RunPlan'}
        approval: {$ref: '#/components/schemas/ApprovalNeeds'}
    TicketTarget:
      type: object
      description: What a ticket changes. project is empty for a change of the whole cluster.
      required: [cluster, project, object]
      properties:
        cluster: {type: string}
        project: {type: string}
        object: {type: string}
    TicketSummary:
      type: object
      description: A row of the list of tickets.
      required: [number, title, workflow, state, message, requester, created, updated, emergency, awaitsReview, targets, mayLoseData, canDecide]
      properties:
        number: {type: integer}
        title: {type: string}
        workflow: {type: string}
        state: {$ref: '#/components/schemas/RunState'}
        message: {type: string, description: 'What it is waiting for, or why it has ended.'}
        requester: {type: string}
        created: {type: string, format: date-time}
        updated: {type: string, format: date-time}
        emergency: {type: boolean}
        awaitsReview: {type: boolean, description: An emergency change that no second user has reviewed yet.}
        targets: {type: array, items: {$ref: '#/components/schemas/TicketTarget'}}
        mayLoseData: {type: boolean}
        canDecide: {type: boolean, description: 'Whether the caller can approve, reject or review it now.'}
    TicketPage:
      type: object
      description: A page of tickets.
      required: [items, awaiting]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/TicketSummary'}}
        awaiting: {type: integer, description: How many tickets the caller can approve or review now.}
        nextCursor: {type: string}
    Ticket:
      type: object
      description: A requested change with its approvals and its run.
      required: [number, title, workflow, state, message, requester, created, updated, emergency, awaitsReview, targets, mayLoseData, canDecide, reason, plan, canReject, canCancel, canRetry, history, run]
      properties:
        number: {type: integer}
        title: {type: string}
        workflow: {type: string}
        state: {$ref: '#/components/schemas/RunState'}
        message: {type: string, description: 'What it is waiting for, or why it has ended.'}
        requester: {type: string}
        created: {type: string, format: date-time}
        updated: {type: string, format: date-time}
        emergency: {type: boolean}
        awaitsReview: {type: boolean, description: An emergency change that no second user has reviewed yet.}
        targets: {type: array, items: {$ref: '#/components/schemas/TicketTarget'}}
        mayLoseData: {type: boolean}
        canDecide: {type: boolean, description: 'Whether the caller can approve, reject or review it now.'}
        reason: {type: string}
        notBefore: {type: string, format: date-time}
        expires: {type: string, format: date-time, description: When it expires if it has not started.}
        plan: {$ref: '#/components/schemas/RunPlan'}
        planDiff: {type: string, description: 'If the plan has changed, the removed and added lines of its text, marked with - and +.'}
        approval: {$ref: '#/components/schemas/ApprovalNeeds'}
        whyNotDecide: {type: string, description: 'Why the caller can''t decide, while the ticket awaits a decision.'}
        canReject: {type: boolean, description: 'Whether the caller can reject it now. That is also possible if they can''t approve it, such as when its requester is gone.'}
        canCancel: {type: boolean}
        canRetry: {type: boolean}
        history: {type: array, items: {$ref: '#/components/schemas/TicketEvent'}, description: Oldest first.}
        run: {$ref: '#/components/schemas/Run'}
    TicketEventType:
      type: string
      description: What happened to a ticket.
      enum: [requested, planChanged, approved, rejected, commented, emergency, reviewed, running, notified, done, failed, cancelled, expired, retried]
    TicketEvent:
      type: object
      description: A decision, a comment or a change of state.
      required: [type, time, text]
      properties:
        type: {$ref: '#/components/schemas/TicketEventType'}
        time: {type: string, format: date-time}
        user: {type: string, description: Absent for what the hub did.}
        via: {type: string, description: 'session, or token: and its name.'}
        text: {type: string}
    NewDecision:
      type: object
      description: A decision on the plan that the user has read.
      required: [decision]
      properties:
        decision: {type: string, enum: [approve, reject, review]}
        digest: {type: string, description: 'The plan''s digest. An approval needs it, and is refused if the plan has changed.'}
        comment: {type: string, description: Required for a rejection.}
      additionalProperties: false
    NewComment:
      type: object
      description: A comment.
      required: [text]
      properties:
        text: {type: string}
      additionalProperties: false
    WebhookSpec:
      type: object
      description: Where the hub posts the events of tickets.
      properties:
        url: {type: string, description: 'Required for a new webhook. If it is omitted later, the URL is kept.'}
        secret: {type: string, description: 'The key of the HMAC signature. If it is omitted, the key is kept.'}
        events: {type: array, items: {$ref: '#/components/schemas/TicketEventType'}, description: Defaults to all.}
      additionalProperties: false
    Webhook:
      type: object
      description: A receiver of events.
      required: [name, origin, signed, urlVersion, events, pending, etag]
      properties:
        name: {type: string}
        origin: {type: string, description: 'The URL''s scheme, host and port. Its path may be a secret.'}
        signed: {type: boolean}
        urlVersion: {type: string, description: It changes when the URL is replaced.}
        keyVersion: {type: string, description: It changes when the signing key is replaced.}
        events: {type: array, items: {$ref: '#/components/schemas/TicketEventType'}}
        pending: {type: integer, description: Events that have not been delivered yet.}
        lastDelivery: {$ref: '#/components/schemas/WebhookDelivery'}
        etag: {$ref: '#/components/schemas/Etag'}
    WebhookList:
      type: object
      description: A list.
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Webhook'}}
    WebhookDelivery:
      type: object
      description: The result of an attempt.
      required: [time, succeeded, message]
      properties:
        time: {type: string, format: date-time}
        succeeded: {type: boolean}
        message: {type: string}
