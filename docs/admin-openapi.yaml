openapi: 3.1.0
info:
  title: Laurel Admin API
  version: "1"
  summary: Lets operators and tenant members manage tenants, projects, members, keys, plans, nodes and shards.
  description: See reference/admin-api.md for conventions and error codes.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: http://127.0.0.1:8081
security:
  - operator: []
  - member: []
paths:
  /admin/v1/projects/{project}/keys:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listKeys
      summary: List a project's API keys, without their secrets.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_all"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/KeyPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createKey
      summary: Create an API key.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewKey"}}}}
      responses:
        "201": {description: The resource was created., content: {application/json: {schema: {$ref: "#/components/schemas/FreshKey"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/keys/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showKey
      summary: Get an API key, without its secret.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Key"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeKey
      summary: Update an API key's name, permissions, rate or expiry.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/KeyChange"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Key"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/keys/{key}/rotate:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: rotateKey
      summary: Rotate an API key. The old key stays valid for `overlap_seconds`.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Rotation"}}}}
      responses:
        "201": {description: The resource was created., content: {application/json: {schema: {$ref: "#/components/schemas/FreshKey"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/keys/{key}/revoke:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: revokeKey
      summary: Revoke an API key immediately and permanently.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Key"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/members:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listMembers
      summary: List a tenant's members.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_all"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/MemberPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: addMember
      summary: Add a member.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewMember"}}}}
      responses:
        "201": {description: The resource was created., content: {application/json: {schema: {$ref: "#/components/schemas/Member"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/members/{member}:
    parameters:
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showMember
      summary: Get a member.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Member"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: setRole
      summary: Change a member's role.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/RoleChoice"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Member"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: removeMember
      summary: Remove a member and revoke their tokens.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Member"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/invitations:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listInvitations
      summary: List a tenant's pending invitations.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/InvitationPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: inviteMember
      summary: Invite a member.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewMember"}}}}
      responses:
        "201": {description: The invitation was created., content: {application/json: {schema: {$ref: "#/components/schemas/FreshInvitation"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/invitations:
    get:
      operationId: listCustomerInvitations
      summary: List pending invitations of new customers (operator only).
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/InvitationPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: inviteCustomer
      summary: Invite the owner of a new tenant (operator only).
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewCustomer"}}}}
      responses:
        "201": {description: The invitation was created., content: {application/json: {schema: {$ref: "#/components/schemas/FreshInvitation"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/invitations/{invitation}:
    parameters:
      - {name: invitation, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    delete:
      operationId: revokeInvitation
      summary: Revoke an invitation.
      responses:
        "200": {description: The revoked invitation., content: {application/json: {schema: {$ref: "#/components/schemas/Invitation"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/members/{member}/account:
    parameters:
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showAccount
      summary: Show how a member signs in.
      responses:
        "200": {description: The state of the account., content: {application/json: {schema: {$ref: "#/components/schemas/MemberAccount"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/members/{member}/recover:
    parameters:
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: recoverAccount
      summary: Create a link that resets the password and second factor (operator only).
      responses:
        "200": {description: A single-use link., content: {application/json: {schema: {$ref: "#/components/schemas/RecoveryLink"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/members/{member}/sessions:
    parameters:
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listSessions
      summary: List a member's dashboard sessions.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/SessionPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: endSessions
      summary: End all of a member's sessions.
      responses:
        "200": {description: The number of sessions ended., content: {application/json: {schema: {$ref: "#/components/schemas/EndedSessions"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/members/{member}/sessions/{session}:
    parameters:
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: session, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    delete:
      operationId: endSession
      summary: End one session.
      responses:
        "200": {description: The number of sessions ended., content: {application/json: {schema: {$ref: "#/components/schemas/EndedSessions"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/members/{member}/tokens:
    parameters:
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listTokens
      summary: List a member's tokens, without their secrets.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_all"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/TokenPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createToken
      summary: Create a member token.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewToken"}}}}
      responses:
        "201": {description: The resource was created., content: {application/json: {schema: {$ref: "#/components/schemas/FreshToken"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tokens/{token}:
    parameters:
      - {name: token, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showToken
      summary: Get a token, without its secret.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Token"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tokens/{token}/rotate:
    parameters:
      - {name: token, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: rotateToken
      summary: Rotate a token. The old token stays valid for `overlap_seconds`.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Rotation"}}}}
      responses:
        "201": {description: The resource was created., content: {application/json: {schema: {$ref: "#/components/schemas/FreshToken"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tokens/{token}/revoke:
    parameters:
      - {name: token, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: revokeToken
      summary: Revoke a token immediately and permanently.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Token"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/plans:
    get:
      operationId: listPlans
      summary: List plans.
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/PlanPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createPlan
      summary: Create a plan.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewPlan"}}}}
      responses:
        "201": {description: The resource was created., content: {application/json: {schema: {$ref: "#/components/schemas/Plan"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/plans/{plan}:
    parameters:
      - {name: plan, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showPlan
      summary: Get a plan.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Plan"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changePlan
      summary: Update a plan. The change applies immediately to all tenants on it.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/PlanChange"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Plan"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects:
    get:
      operationId: listProjects
      summary: List projects, optionally for one tenant. Members see only their own tenant's projects.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_all"
        - $ref: "#/components/parameters/query_tenant"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/ProjectPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/projects:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: createProject
      summary: Create a project.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewProject"}}}}
      responses:
        "201": {description: The resource was created., content: {application/json: {schema: {$ref: "#/components/schemas/Project"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showProject
      summary: Get a project.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Project"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: renameProject
      summary: Rename a project.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewName"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Project"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteProject
      summary: Delete a project.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Project"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/deleted-projects:
    get:
      operationId: listDeletedProjects
      summary: List the deleted projects that can be brought back. A page may be empty although more follow.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_tenant"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/ProjectPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/undelete:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: undeleteProject
      summary: Bring back a deleted project.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Project"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/export:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: exportProject
      summary: Download all of a project's data. An error during the download closes the connection.
      responses:
        "200":
          description: One record on each line, as described in docs/run/leaving.md. The last has the type `end`.
          content: {application/json: {schema: {type: array, items: {type: object, additionalProperties: true}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/purge:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: purgeProject
      summary: Permanently remove the data of a deleted project, starting within a minute.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Project"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/undelete:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: undeleteTenant
      summary: Bring back a deleted tenant and the projects that were deleted with it.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/settings:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showSettings
      summary: Get a project's settings, without secrets.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/ShownSettings"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeSettings
      summary: Update a project's settings with a merge patch.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Settings"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/ShownSettings"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/limits:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showLimits
      summary: Get a project's quotas, quota usage and rate limits.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Limits"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/refusals:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showRefusals
      summary: Get the origins and tokens that any node has recently refused.
      responses:
        "200": {description: "The refusals, newest first.", content: {application/json: {schema: {$ref: "#/components/schemas/Refusals"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/protection:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showProtection
      summary: Get the heaviest players and addresses of the last 30 to 60 minutes, and what was refused.
      responses:
        "200": {description: "The counts of all nodes, largest first.", content: {application/json: {schema: {$ref: "#/components/schemas/Traffic"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/me:
    get:
      operationId: showCaller
      summary: Get the holder of the request's token.
      responses:
        "200": {description: The caller., content: {application/json: {schema: {$ref: "#/components/schemas/Caller"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/access:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showAccess
      summary: Get the address of the HTTP API, and a member's access token for the project.
      responses:
        "200": {description: The address and a new token., content: {application/json: {schema: {$ref: "#/components/schemas/ProjectAccess"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/unprotected-projects:
    get:
      operationId: listUnprotectedProjects
      summary: List the projects that have limits but no fair shares.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_tenant"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/ProjectPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/filter:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showFilter
      summary: Get the request filter's rules and their matches since this node started.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Filter"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/usage:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showUsage
      summary: Get end-of-day usage counters, totals and current usage.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Usage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/players/summary:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showPlayers
      summary: Get daily, 7-day and 28-day active players.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/PlayersRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/players/retention:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showRetention
      summary: Get new player retention by day or week.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_step"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/RetentionRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/activity:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showActivity
      summary: Get submission counts and peaks by day or hour.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_step"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/ActivityRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/trends:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showTrends
      summary: Get the growth or decline of the `limit` busiest leaderboards.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/TrendsRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/leaderboards/{leaderboard}/activity:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: leaderboard, in: path, required: true, schema: {type: string}}
    get:
      operationId: showLeaderboardActivity
      summary: Get a leaderboard's submission counts by day or hour.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_step"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/LeaderboardActivityRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/leaderboards/{leaderboard}/distribution:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: leaderboard, in: path, required: true, schema: {type: string}}
    get:
      operationId: showDistributions
      summary: Get a leaderboard's score percentiles for each day.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/DistributionsRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/meters:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showMeters
      summary: Get the five billing meters for each day. A value is null if no reading was taken.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/MetersRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/meters/keys:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showKeyMeters
      summary: Get daily request counts per API key.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/KeyMetersRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/plans/{plan}/prices:
    parameters:
      - {name: plan, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listPrices
      summary: List a plan's price versions.
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/PriceVersion"}}}}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setPrices
      summary: Add a price version, unless it is identical to the latest one.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Prices"}}}}
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {$ref: "#/components/schemas/PriceVersion"}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/plans/{plan}/prices/preview:
    parameters:
      - {name: plan, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: previewPrices
      summary: Preview what the plan's tenants would have paid last month, or in `month`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Prices"}}}}
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/PreviewPricesRow"}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/statements/{month}:
    parameters:
      - {name: month, in: path, required: true, schema: {type: string, pattern: "^([0-9]{4}-[0-9]{2}|current|last)$"}}
    get:
      operationId: listMonth
      summary: List all tenants' statements for a month.
      parameters:
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/StatementRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/statements:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listStatements
      summary: List a tenant's statements, newest first.
      parameters:
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/StatementRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/statements/{month}:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: month, in: path, required: true, schema: {type: string, pattern: "^([0-9]{4}-[0-9]{2}|current|last)$"}}
    get:
      operationId: showStatement
      summary: Get a statement in a given `format`, or export a date range of usage for a `customer` of a billing provider.
      parameters:
        - $ref: "#/components/parameters/query_format"
        - $ref: "#/components/parameters/query_customer"
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Statement"}}
            text/csv: {}
            text/html: {}
            application/pdf: {}
            application/x-ndjson: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/statements/{month}/verify:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: month, in: path, required: true, schema: {type: string, pattern: "^([0-9]{4}-[0-9]{2}|current|last)$"}}
    post:
      operationId: verifyStatement
      summary: Recompute a statement and compare the results.
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {$ref: "#/components/schemas/StatementVerdict"}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/budgets:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showBudgets
      summary: Get a tenant's budgets and how much of each is used.
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/Budget"}}}}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setBudgets
      summary: Replace a tenant's budgets. Each has either an `amount`, or a `meter` and a `quantity`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Budgets"}}}}
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/Budget"}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/offers:
    get:
      operationId: listOffers
      summary: List the plans that owners can choose, cheapest first.
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/Offer"}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/plans/{plan}/offer:
    parameters:
      - {name: plan, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    put:
      operationId: setOffer
      summary: Let owners choose a plan.
      requestBody: {required: true, content: {application/json: {schema: {type: object, additionalProperties: false, properties: {stripe_prices: {type: array, maxItems: 10, items: {type: string, maxLength: 255}}}}}}}
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Offer"}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: withdrawOffer
      summary: Stop offering a plan. Its tenants keep it.
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Offer"}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/subscription:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showSubscription
      summary: Get a tenant's plan, payment status and next change.
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Subscription"}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: changeSubscription
      summary: Choose an offered plan. Choosing the current one withdraws a requested change.
      requestBody: {required: true, content: {application/json: {schema: {type: object, additionalProperties: false, required: [plan], properties: {plan: {$ref: "#/components/schemas/ID"}}}}}}
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Subscription"}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/subscription/portal:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: openPortal
      summary: Create a short-lived link to Stripe's customer portal.
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [url], properties: {url: {type: string}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/anomalies:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listProjectAnomalies
      summary: List a project's anomalies, newest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
      responses:
        "200": {description: "All results, in a single page.", content: {application/json: {schema: {$ref: "#/components/schemas/AnomalyPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/events:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listProjectEvents
      summary: List a project's events, oldest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_since"
        - $ref: "#/components/parameters/query_type"
        - $ref: "#/components/parameters/query_leaderboard"
        - $ref: "#/components/parameters/query_user"
      responses:
        "200": {description: "A page of events, which may be empty.", content: {application/json: {schema: {$ref: "#/components/schemas/EventPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/feed:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showProjectFeed
      summary: Get the lag and gaps of a project's score events.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/ProjectFeed"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listEndpoints
      summary: List a project's webhook endpoints, with their status and last week's delivery counts.
      responses:
        "200": {description: All endpoints., content: {application/json: {schema: {$ref: "#/components/schemas/EndpointPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createEndpoint
      summary: Create a webhook endpoint for future events.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewEndpoint"}}}}
      responses:
        "201": {description: The resource was created., content: {application/json: {schema: {$ref: "#/components/schemas/FreshEndpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showEndpoint
      summary: Get an endpoint, without its secret.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeEndpoint
      summary: Update an endpoint's URL or event selection.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/EndpointChange"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteEndpoint
      summary: Delete an endpoint and stop its deliveries.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: The deletion succeeded., content: {application/json: {schema: {$ref: "#/components/schemas/DeletedEndpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/rotate:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: rotateEndpoint
      summary: Rotate the signing secret. The old secret stays valid for `overlap_seconds`.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Rotation"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/FreshEndpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/pause:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: pauseEndpoint
      summary: Pause deliveries. Events are queued in the meantime.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/resume:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: resumeEndpoint
      summary: Resume deliveries.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Resumption"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/test:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: testEndpoint
      summary: Send a test event with the current ranking.
      description: The event is `result.settled` if the endpoint lists that type and the leaderboard has a window, and otherwise `season.closed`. A verifier that subscribes to neither gets a test `run.pending` instead.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/EndpointTest"}}}}
      responses:
        "200": {description: The event is queued for delivery., content: {application/json: {schema: {$ref: "#/components/schemas/Delivery"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/replay:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: replayEvents
      summary: Resend past events, up to about 100,000 per request.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/EventReplay"}}}}
      responses:
        "200": {description: The number of matching events. `done` is false for a dry run., content: {application/json: {schema: {$ref: "#/components/schemas/ReplayedEvents"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/deliveries:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listDeliveries
      summary: List an endpoint's deliveries, newest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_state"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/DeliveryPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/deliveries/{event}:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: event, in: path, required: true, schema: {$ref: "#/components/schemas/EventID"}}
    get:
      operationId: showDelivery
      summary: Get a delivery. `tried` lists all attempts, each with its time (`at`) and the response (`answer`).
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/TriedDelivery"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/deliveries/{event}/retry:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: event, in: path, required: true, schema: {$ref: "#/components/schemas/EventID"}}
    post:
      operationId: retryDelivery
      summary: Retry a delivery.
      description: A run returns `not_possible`, because Laurel retries it for as long as it is pending.
      responses:
        "200": {description: The event is queued for delivery., content: {application/json: {schema: {$ref: "#/components/schemas/Delivery"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/feed:
    get:
      operationId: showFeed
      summary: Get the event history's lag and gaps.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/FeedStatus"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/databases/accept-loss:
    post:
      operationId: acceptDatabaseLoss
      summary: Accept that the control database or the history has lost data.
      responses:
        "200": {description: The losses that were accepted., content: {application/json: {schema: {$ref: "#/components/schemas/AcceptedDatabaseLosses"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/catch-up:
    post:
      operationId: catchUp
      summary: Run the due background jobs on all nodes, and wait until they have caught up.
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/CatchUpOrder"}}}}
      responses:
        "200": {description: The work that has caught up., content: {application/json: {schema: {$ref: "#/components/schemas/CaughtUp"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/anomalies:
    get:
      operationId: listAnomalies
      summary: List anomalies, newest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_tenant"
      responses:
        "200": {description: "All results, in a single page.", content: {application/json: {schema: {$ref: "#/components/schemas/AnomalyPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/diagnostics:
    get:
      operationId: listDiagnostics
      summary: List the live nodes with the faults that their health checks report.
      responses:
        "200": {description: "All results, in a single page.", content: {application/json: {schema: {$ref: "#/components/schemas/DiagnosisPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/slow-log:
    get:
      operationId: listSlowSteps
      summary: List the slow steps of this node's event loops, newest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
      responses:
        "200": {description: "All results, in a single page.", content: {application/json: {schema: {$ref: "#/components/schemas/SlowStepPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/cluster:
    get:
      operationId: showCluster
      summary: Get the cluster's health and a summary of its nodes, shards and logs.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/ClusterStatus"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/cluster/jobs:
    get:
      operationId: listJobs
      summary: List the node that runs each project's background jobs.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_tenant"
      responses:
        "200": {description: "A page of projects. The first page begins with the jobs of the `tenant` itself, or else the coordinator's.", content: {application/json: {schema: {$ref: "#/components/schemas/JobPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/nodes:
    get:
      operationId: listNodes
      summary: List the cluster's nodes.
      responses:
        "200": {description: "All results, in a single page.", content: {application/json: {schema: {$ref: "#/components/schemas/NodePage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/nodes/{node}/drain:
    parameters:
      - $ref: "#/components/parameters/path_node"
    post:
      operationId: drainNode
      summary: Drain a node, so that it neither owns nor follows any shards.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/DryRun"}}}}
      responses:
        "200": {description: The resulting orders and shard moves., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/nodes/{node}/resume:
    parameters:
      - $ref: "#/components/parameters/path_node"
    post:
      operationId: resumeNode
      summary: Allow a drained or removed node to take shards again.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/DryRun"}}}}
      responses:
        "200": {description: The resulting orders and shard moves., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/nodes/{node}/remove:
    parameters:
      - $ref: "#/components/parameters/path_node"
    post:
      operationId: removeNode
      summary: Remove a dead node from the cluster.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Removal"}}}}
      responses:
        "200": {description: The resulting orders and shard moves., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards:
    get:
      operationId: listShards
      summary: List the cluster's shards.
      responses:
        "200": {description: "All results, in a single page.", content: {application/json: {schema: {$ref: "#/components/schemas/ShardPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/rebalance:
    post:
      operationId: rebalanceShards
      summary: Remove all shard pins.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/DryRun"}}}}
      responses:
        "200": {description: The resulting orders and shard moves., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/divide:
    post:
      operationId: divideShards
      summary: Split the shards while the cluster stays online. Repeat the request to check progress.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/DivisionOrder"}}}}
      responses:
        "200": {description: The progress so far., content: {application/json: {schema: {$ref: "#/components/schemas/Division"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    get:
      operationId: showShard
      summary: Get each node's view of a shard.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/ShardDetail"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/move:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    post:
      operationId: moveShard
      summary: Move a shard to a node and pin it there. Safe to retry.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ShardMove"}}}}
      responses:
        "200": {description: The resulting orders and shard moves., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/unpin:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    post:
      operationId: unpinShard
      summary: Unpin a shard, canceling any pending move.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/DryRun"}}}}
      responses:
        "200": {description: The resulting orders and shard moves., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/verify:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    post:
      operationId: verifyShard
      summary: Compare a shard's owner and followers at the same log record.
      responses:
        "200": {description: The verification results., content: {application/json: {schema: {$ref: "#/components/schemas/ShardComparison"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/quarantine:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    post:
      operationId: quarantineShard
      summary: Quarantine a shard, which stops all work on it.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/QuarantineReason"}}}}
      responses:
        "200": {description: The resulting orders and shard moves., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/release:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    post:
      operationId: releaseShard
      summary: Release a shard from quarantine and reread its log, optionally accepting data loss.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/ShardRelease"}}}}
      responses:
        "200":
          description: The resulting orders or, with `accept_loss`, the known extent of the loss.
          content: {application/json: {schema: {oneOf: [{$ref: "#/components/schemas/Ordered"}, {$ref: "#/components/schemas/ShardLoss"}]}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/log:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    get:
      operationId: inspectLog
      summary: List a shard's log record headers and any problems with them.
      parameters:
        - $ref: "#/components/parameters/query_position"
        - $ref: "#/components/parameters/query_limit"
      responses:
        "200": {description: "The record headers. A record's `number` is its sequence number within the shard, and its `position` is its offset in the log.", content: {application/json: {schema: {$ref: "#/components/schemas/LogInspection"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/log/consumers:
    get:
      operationId: listConsumers
      summary: List the log's durable consumers.
      responses:
        "200": {description: "All results, in a single page.", content: {application/json: {schema: {$ref: "#/components/schemas/ConsumerPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/log/consumers/remove:
    post:
      operationId: removeConsumer
      summary: Remove a log consumer.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ConsumerRemoval"}}}}
      responses:
        "200": {description: The consumers as they were before removal. `done` is false for a dry run., content: {application/json: {schema: {$ref: "#/components/schemas/RemovedConsumers"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/log/resize:
    post:
      operationId: resizeLog
      summary: Change the size of each stream of a cluster's log.
      description: A smaller size must leave each stream at least half empty, with 64 MiB free.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/LogResize"}}}}
      responses:
        "200": {description: The streams with their old and new sizes. `done` is false for a dry run., content: {application/json: {schema: {$ref: "#/components/schemas/ResizedLogs"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/checkpoints:
    get:
      operationId: listCheckpoints
      summary: List the checkpoints on all nodes.
      parameters:
        - $ref: "#/components/parameters/query_shard"
      responses:
        "200": {description: "All results, in a single page.", content: {application/json: {schema: {$ref: "#/components/schemas/CheckpointPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/checkpoints/verify:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    post:
      operationId: verifyCheckpoints
      summary: Read a shard's checkpoints in full and recompute their content hashes.
      responses:
        "200": {description: The verification results., content: {application/json: {schema: {$ref: "#/components/schemas/CheckpointPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/audit:
    get:
      operationId: listAudit
      summary: List audit log entries, newest first.
      description: >-
        Includes admin API changes, and actions on leaderboards and players made in the dashboard or with an API key over HTTP.
        Those actions are recorded in the background, and this request waits up to 2 s for this node's queued entries.
        Score submissions and Redis commands aren't audited. Members see only their own tenant.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_tenant"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/AuditPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants:
    get:
      operationId: listTenants
      summary: List tenants.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_all"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/TenantPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createTenant
      summary: Create a tenant.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewTenant"}}}}
      responses:
        "201": {description: The resource was created., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showTenant
      summary: Get a tenant.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: renameTenant
      summary: Rename a tenant.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewName"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteTenant
      summary: Delete a tenant and its projects.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/plan:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    put:
      operationId: setPlan
      summary: Change a tenant's plan.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/PlanChoice"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/pool:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showPool
      summary: Get the pool of nodes that serves a tenant, and the progress of its move.
      responses:
        "200": {description: The progress so far., content: {application/json: {schema: {$ref: "#/components/schemas/TenantPool"}}}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: moveTenant
      summary: Move a tenant to dedicated nodes, or back, while it stays online. Safe to retry.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/TenantMove"}}}}
      responses:
        "200": {description: The progress so far., content: {application/json: {schema: {$ref: "#/components/schemas/TenantPool"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/scripts:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    put:
      operationId: setScripts
      summary: Allow or deny a tenant's Lua scripts.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ScriptsChoice"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/suspend:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: suspendTenant
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/StatusReason"}}}}
      summary: Suspend a tenant. Its requests are rejected, but its data is kept.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/resume:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: resumeTenant
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/StatusReason"}}}}
      summary: Resume a suspended tenant.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/regions:
    get:
      operationId: listRegions
      summary: List the regions and their health, as seen from this node.
      responses:
        "200": {description: "All results, in a single page.", content: {application/json: {schema: {$ref: "#/components/schemas/RegionsStatus"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/regions/{region}:
    parameters:
      - $ref: "#/components/parameters/path_region"
    get:
      operationId: showRegion
      summary: Get a region, its home rules and its mirror's lag. This takes two seconds if the region is unreachable.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/RegionDetail"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/regions/{region}/leaderboards:
    parameters:
      - $ref: "#/components/parameters/path_region"
    post:
      operationId: moveLeaderboard
      summary: Move a leaderboard's home to this region. Repeat the request to check progress.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/HomeMove"}}}}
      responses:
        "200": {description: Whether the move is complete., content: {application/json: {schema: {type: object, required: [done], properties: {done: {type: boolean}}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/regions/{region}/promote:
    parameters:
      - $ref: "#/components/parameters/path_region"
    post:
      operationId: promoteRegion
      summary: Perform the next step of promoting a region's mirror. Repeat the request until the step is `done`.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Promotion"}}}}
      responses:
        "200": {description: The step that was performed or is pending., content: {application/json: {schema: {$ref: "#/components/schemas/PromotionProgress"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/restore:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: restorePart
      summary: Perform a step of `laurel restore-part`, or describe the destination if the body is empty. Operator only.
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                step: {type: string, minLength: 1, description: A step in base64url. Its format is internal.}
                ban: {type: string, minLength: 1, maxLength: 340, description: "A player to ban from the project, in base64url."}
                note: {type: string, minLength: 1, maxLength: 200, description: The detail of a `project.restore` audit entry.}
      responses:
        "200": {description: "The step's result, or the shard count and the history's erasures.", content: {application/json: {schema: {type: object}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/backup:
    get:
      operationId: outlineBackup
      summary: List the data to back up. All backup routes are operator-only.
      responses:
        "200": {description: The shards and the end positions of their logs., content: {application/json: {schema: {type: object}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/backup/status:
    get:
      operationId: showBackupStatus
      summary: Show the state of the continuous backup.
      responses:
        "200":
          description: In a cluster, the state can be 30 seconds old.
          content:
            application/json:
              schema:
                type: object
                properties:
                  state: {enum: ["off", damaged, failing, missing, behind, ok]}
                  location: {type: [string, "null"]}
                  encrypted: {type: boolean}
                  age_seconds: {type: [integer, "null"], description: The time since `complete_until`.}
                  restorable_from: {type: [string, "null"], format: date-time}
                  restorable_until: {type: [string, "null"], format: date-time, description: The latest time that `--at` accepts. An idle node advances it once a minute.}
                  complete_until: {type: [string, "null"], format: date-time, description: The backup has every write that was acknowledged before this time.}
                  copy: {type: boolean, description: "Whether the installation was restored with `--as-copy`, which turns backups off."}
                  last_base: {type: [string, "null"], format: date-time}
                  last_verification: {type: [string, "null"], format: date-time}
                  problems: {type: array, items: {type: string}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/backup/shards/{shard}:
    parameters:
      - {name: shard, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 4095}}
    get:
      operationId: backUpCheckpoint
      summary: Download a shard's newest checkpoint. If the log doesn't continue from this node's checkpoint, another node's is returned.
      responses:
        "200": {description: A stream of framed checkpoint pieces. Errors during the transfer are reported at the end., content: {application/octet-stream: {}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/backup/logs/{group}:
    parameters:
      - {name: group, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 63}}
    get:
      operationId: backUpRecords
      summary: Download a log group's records, up to the latest durable one.
      parameters:
        - $ref: "#/components/parameters/query_position"
      responses:
        "200": {description: A stream of records and their positions. Errors during the transfer are reported at the end., content: {application/octet-stream: {}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/backup/history:
    get:
      operationId: backUpHistory
      summary: Stream a snapshot of the history database.
      responses:
        "200": {description: Empty if the node keeps no history. An error during the transfer closes the connection., content: {application/octet-stream: {}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/backup/control:
    get:
      operationId: backUpControl
      summary: Dump the control database. API keys appear only as hashes.
      responses:
        "200": {description: Newline-delimited JSON., content: {application/octet-stream: {}}}
        default: {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    operator: {type: http, scheme: bearer, description: The operator token (`lrl_operator_…`).}
    member: {type: http, scheme: bearer, description: "A member token (`lrl_member_…`), limited to the member's role and tenant."}
  parameters:
    query_limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
    query_cursor: {name: cursor, in: query, description: The `next` value from the previous page., schema: {type: string}}
    query_all:
      name: all
      in: query
      description: Whether to include deleted, removed, revoked and expired records.
      schema: {type: boolean, default: false}
    query_since: {name: since, in: query, description: The earliest event time to include., schema: {type: string, format: date-time}}
    query_type: {name: type, in: query, description: A comma-separated list of event types to include., schema: {type: string}}
    query_leaderboard: {name: leaderboard, in: query, description: Filters events by leaderboard., schema: {type: string}}
    query_user: {name: user, in: query, description: Filters events by user., schema: {type: string}}
    query_state: {name: state, in: query, description: Filters deliveries by state., schema: {enum: [waiting, delivered, failed]}}
    query_tenant: {name: tenant, in: query, schema: {$ref: "#/components/schemas/ID"}}
    query_from: {name: from, in: query, description: "The first day, in UTC or, for analytics, in the project's time zone. The default range is 30 days for usage, 28 for analytics, 42 for retention and 1 for hourly data.", schema: {type: string, format: date}}
    query_days: {name: days, in: query, description: "The number of days, as an alternative to `from`.", schema: {type: integer, minimum: 1, maximum: 400}}
    query_step: {name: step, in: query, description: "The interval. `hour` applies only to activity, and `week` only to retention.", schema: {enum: [day, hour, week], default: day}}
    query_format: {name: format, in: query, description: Formats other than `json` and `csv` apply only to a single statement., schema: {enum: [json, csv, html, pdf, stripe-meter, lago, cloudevents], default: json}}
    query_customer: {name: customer, in: query, description: The tenant's customer ID at the billing provider. Required for Stripe., schema: {type: string, maxLength: 200}}
    query_to: {name: to, in: query, description: The last day. Defaults to today., schema: {type: string, format: date}}
    query_position: {name: position, in: query, description: The log offset to start from. Defaults to the start of the log., schema: {type: integer, minimum: 0}}
    query_shard: {name: shard, in: query, description: The shard number., schema: {type: integer, minimum: 0, maximum: 65535}}
    path_node: {name: node, in: path, required: true, schema: {$ref: "#/components/schemas/NodeReference"}}
    path_shard: {name: shard, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 65535}}
    path_region: {name: region, in: path, required: true, schema: {type: string, maxLength: 32}}
    IfMatch: {name: If-Match, in: header, description: The ETag of the version to update., schema: {type: string}}
  responses:
    Problem:
      description: The request failed.
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
  schemas:
    ID: {type: string, maxLength: 64, pattern: "^[a-z0-9_-]+(~redis)?$", description: "Only a project ID can end in `~redis`, which places all of the project's Redis keys in one shard."}
    Name: {type: string, minLength: 1, maxLength: 200}
    Time: {type: string, format: date-time}
    OptionalTime: {type: [string, "null"], format: date-time}
    Version: {type: integer, description: The revision of the last change. Also sent in the `ETag` header.}
    Cursor: {type: [string, "null"]}
    Count: {type: [integer, "null"], minimum: 0, description: Null means unlimited.}
    Counts: {type: object, additionalProperties: {type: integer}}
    Rate:
      type: [object, "null"]
      additionalProperties: false
      required: [requests, seconds, burst]
      properties:
        requests: {type: integer, minimum: 1, maximum: 10000000}
        seconds: {type: integer, minimum: 1, maximum: 86400}
        burst: {type: integer, minimum: 1, maximum: 10000000}
    Role: {enum: [owner, admin, developer, viewer]}
    Scopes: {type: array, minItems: 1, uniqueItems: true, description: "`publishable` must be the only scope, and can't be added or removed later.", items: {enum: [read, write, admin, publishable]}}
    Leaderboards: {type: [array, "null"], maxItems: 100, items: {type: string}, description: Null means all leaderboards.}
    NewName: {type: object, additionalProperties: false, required: [name], properties: {name: {$ref: "#/components/schemas/Name"}}}
    NewTenant:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        name: {$ref: "#/components/schemas/Name"}
        plan: {$ref: "#/components/schemas/ID"}
    PlanChoice: {type: object, additionalProperties: false, required: [plan], properties: {plan: {$ref: "#/components/schemas/ID"}}}
    ScriptsChoice: {type: object, additionalProperties: false, required: [allowed], properties: {allowed: {type: boolean}}}
    Tenant:
      type: object
      required: [id, name, plan, status, scripts, created_at, version]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        name: {$ref: "#/components/schemas/Name"}
        plan: {$ref: "#/components/schemas/ID"}
        status: {enum: [active, suspended, deleted]}
        scripts: {type: boolean, description: "Whether its projects may run Lua scripts. Initially true only for the tenant `default`."}
        unpublished: {type: array, items: {type: string}, description: "After an undeletion, the slugs of public pages that other projects have taken."}
        created_at: {$ref: "#/components/schemas/Time"}
        version: {$ref: "#/components/schemas/Version"}
    NewProject:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        name: {$ref: "#/components/schemas/Name"}
        environment: {enum: [live, test], default: live}
    Project:
      type: object
      required: [id, tenant, name, environment, status, created_at, version]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        tenant: {$ref: "#/components/schemas/ID"}
        name: {$ref: "#/components/schemas/Name"}
        environment: {enum: [live, test]}
        status: {enum: [active, deleted]}
        deleted_at: {$ref: "#/components/schemas/Time", description: Only in the list of deleted projects.}
        expires_at: {$ref: "#/components/schemas/Time", description: Only in the list of deleted projects.}
        unpublished: {type: array, items: {type: string}, description: "After an undeletion, the slugs of public pages that other projects have taken."}
        created_at: {$ref: "#/components/schemas/Time"}
        version: {$ref: "#/components/schemas/Version"}
    Settings:
      type: object
      additionalProperties: false
      description: In a patch, null removes a value or resets it to the default.
      properties:
        rate: {$ref: "#/components/schemas/Rate"}
        key_rate: {$ref: "#/components/schemas/Rate"}
        user_rate: {$ref: "#/components/schemas/Rate"}
        address_rate: {$ref: "#/components/schemas/Rate"}
        fair_shares: {type: boolean, description: Each player and address gets only a share of the plan. New projects have it on.}
        cors_origins: {type: array, maxItems: 100, items: {type: string}}
        allowed_addresses: {type: array, maxItems: 1000, items: {type: string}}
        denied_addresses: {type: array, maxItems: 1000, items: {type: string}}
        filter:
          type: object
          additionalProperties: false
          properties:
            mode: {enum: ["off", detect, block], default: detect}
            threshold: {type: integer, minimum: 1, maximum: 100, default: 5}
            disabled_rules: {type: array, items: {type: string}}
        player_tokens:
          type: [object, "null"]
          additionalProperties: false
          properties:
            issuer: {type: string, maxLength: 512}
            audience: {type: string, maxLength: 512}
            lifetime_seconds_max: {type: integer, minimum: 1, maximum: 31536000, default: 86400}
            offline_seconds_max: {type: integer, minimum: 0, maximum: 31536000, default: 604800, description: "The maximum offline age: how far a player token can backdate a score."}
            keys: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/TokenKey"}}
            key_set_url: {type: string, format: uri, maxLength: 2000}
        issuers: {type: [array, "null"], maxItems: 10, items: {$ref: "#/components/schemas/LoginIssuer"}}
        steam:
          type: [object, "null"]
          additionalProperties: false
          properties:
            app_id: {type: integer, minimum: 1, maximum: 4294967295}
            web_api_key: {type: string, maxLength: 64, writeOnly: true}
            identity: {type: string, maxLength: 64, default: laurel}
            url: {type: string, format: uri, maxLength: 2000}
        sessions:
          type: [object, "null"]
          additionalProperties: false
          properties:
            guests: {type: boolean, default: true}
            token_seconds: {type: integer, minimum: 1, maximum: 86400, default: 3600}
            guest_rate: {$ref: "#/components/schemas/Rate"}
            account_rate: {$ref: "#/components/schemas/Rate"}
            offline_seconds_max: {type: integer, minimum: 0, maximum: 31536000, description: Defaults to that of player_tokens.}
        names:
          type: [object, "null"]
          additionalProperties: false
          properties:
            unique: {type: boolean, default: false}
            blocked_words: {type: array, maxItems: 2000, items: {type: string, maxLength: 64}}
            from_metadata: {type: boolean, default: false}
        authoritative_leaderboards: {type: array, maxItems: 1000, items: {type: string}}
        submit_secret: {type: [string, "null"], minLength: 32, maxLength: 256, writeOnly: true}
        history: {enum: [changes, all, none], default: changes}
        time_zone: {type: string, default: UTC}
        history_backpressure: {type: boolean, default: false, description: Rejects scores with 429 when the history is about to drop their events.}
        stop_at_limits: {type: boolean, default: false}
        public_boards: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/PublicBoard"}}
    PublicBoard:
      type: object
      additionalProperties: false
      required: [slug, leaderboard]
      properties:
        slug: {type: string, pattern: "^[a-z0-9-]{1,64}$", description: The page is served at `/b/` followed by this slug.}
        leaderboard: {$ref: "#/components/schemas/ID"}
        title: {type: string, maxLength: 200}
        window: {type: string, maxLength: 64, description: "The window to show, or `all-time`. Defaults to the first window."}
        dimension: {type: string, maxLength: 200, pattern: "^[^:]+:.+$", description: "Shows one value of a dimension, such as `country:NO`."}
        rows: {type: integer, minimum: 1, maximum: 100, default: 10}
        colour: {type: string, pattern: "^#[0-9A-Fa-f]{6}$"}
        accent: {type: string, pattern: "^#[0-9A-Fa-f]{6}$"}
    LoginIssuer:
      type: object
      additionalProperties: false
      required: [audiences]
      description: Without a preset, it needs a name, an issuer, and keys or a key set.
      properties:
        name: {type: string, maxLength: 32, description: "Its players' IDs are `_NAME:SUBJECT`. Defaults to the preset."}
        preset: {enum: [firebase, supabase, auth0, google, apple, unity]}
        domain: {type: string, maxLength: 253, description: Required for Supabase and Auth0.}
        issuer: {type: string, maxLength: 512}
        audiences: {type: array, minItems: 1, maxItems: 10, items: {type: string, maxLength: 255}}
        keys: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/TokenKey"}}
        key_set_url: {type: string, format: uri, maxLength: 2000}
    Caller:
      type: object
      required: [role, member, email, tenant]
      properties:
        role: {type: string, enum: [operator, owner, admin, developer, viewer]}
        member: {type: [string, "null"]}
        email: {type: [string, "null"]}
        tenant: {type: [string, "null"]}
    ProjectAccess:
      type: object
      required: [url, token, expires_at]
      properties:
        url: {type: string}
        token: {type: [string, "null"], description: Null for the operator.}
        expires_at: {type: [string, "null"], format: date-time}
    Refusals:
      type: object
      required: [refusals, unattributed, complete]
      properties:
        refusals: {type: array, maxItems: 40, items: {$ref: "#/components/schemas/AccessRefusal"}}
        unattributed: {type: array, maxItems: 40, items: {$ref: "#/components/schemas/AccessRefusal"}, description: Requests that named no project. Empty for members.}
        complete: {type: boolean, description: False if a node didn't respond.}
    Traffic:
      type: object
      required: [players, addresses, refusals, complete]
      properties:
        players: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/HeavyCaller"}}
        addresses: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/HeavyCaller"}, description: Empty for viewers.}
        refusals: {type: array, items: {$ref: "#/components/schemas/RefusalCount"}}
        complete: {type: boolean, description: False if a node didn't respond.}
    HeavyCaller:
      type: object
      required: [requests, scores, bytes, refused, last_at]
      properties:
        user: {type: string, description: Only for players.}
        address: {type: string, description: "Only for addresses. With IPv6, a /48."}
        requests: {type: integer}
        scores: {type: integer, description: Without the refused ones.}
        bytes: {type: integer, description: Of their metadata and attachments.}
        refused: {type: integer, description: "Requests, and scores of batches."}
        last_at: {$ref: "#/components/schemas/Time"}
    RefusalCount:
      type: object
      required: [code, detail, count, last_at]
      properties:
        code: {type: string, description: An error code of the HTTP API.}
        detail: {type: string}
        count: {type: integer}
        last_at: {$ref: "#/components/schemas/Time"}
    AccessRefusal:
      type: object
      required: [kind, detail, count, last_at]
      properties:
        kind: {enum: [origin, token]}
        detail: {type: string, description: "The origin, or why the token or ticket was refused."}
        count: {type: integer}
        last_at: {$ref: "#/components/schemas/Time"}
    TokenKey:
      type: object
      additionalProperties: false
      required: [algorithm]
      properties:
        id: {type: string, maxLength: 255}
        algorithm: {enum: [HS256, ES256, RS256]}
        material: {type: string, maxLength: 4096, description: "At least 32 base64-encoded bytes, or a PEM public key. Secrets are never returned."}
    ShownSettings:
      type: object
      required: [project, settings, hidden, version]
      properties:
        project: {$ref: "#/components/schemas/ID"}
        settings: {$ref: "#/components/schemas/Settings"}
        hidden: {type: array, items: {type: string}, description: The paths of secrets that are set but omitted from the response.}
        version: {$ref: "#/components/schemas/Version"}
    Limits:
      type: object
      required: [project, plan, quota, rates, use, version]
      properties:
        project: {$ref: "#/components/schemas/ID"}
        plan: {$ref: "#/components/schemas/ID"}
        quota: {$ref: "#/components/schemas/Quota"}
        rates: {type: object, additionalProperties: {$ref: "#/components/schemas/Rate"}}
        use: {$ref: "#/components/schemas/Counts"}
        version: {$ref: "#/components/schemas/Version"}
    Filter:
      type: object
      required: [project, mode, threshold, rules, version]
      properties:
        project: {$ref: "#/components/schemas/ID"}
        mode: {type: string, enum: ["off", detect, block]}
        threshold: {type: integer}
        rules:
          type: array
          items:
            type: object
            required: [id, title, score, enabled, reported, refused]
            properties:
              id: {type: string}
              title: {type: string}
              score: {type: integer}
              enabled: {type: boolean}
              reported: {type: integer}
              refused: {type: integer}
        version: {$ref: "#/components/schemas/Version"}
    NewMember:
      type: object
      additionalProperties: false
      required: [email, role]
      properties:
        email: {type: string, maxLength: 254}
        role: {$ref: "#/components/schemas/Role"}
    RoleChoice: {type: object, additionalProperties: false, required: [role], properties: {role: {$ref: "#/components/schemas/Role"}}}
    Member:
      type: object
      required: [id, tenant, email, role, status, created_at, version]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        tenant: {$ref: "#/components/schemas/ID"}
        email: {type: string}
        role: {$ref: "#/components/schemas/Role"}
        status: {enum: [active, removed]}
        created_at: {$ref: "#/components/schemas/Time"}
        version: {$ref: "#/components/schemas/Version"}
    NewCustomer:
      type: object
      additionalProperties: false
      required: [email, studio]
      properties:
        email: {type: string, maxLength: 254}
        studio: {$ref: "#/components/schemas/Name"}
        plan: {$ref: "#/components/schemas/ID"}
    Invitation:
      type: object
      required: [id, email, tenant, studio, plan, role, created_at, expires_at]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        email: {type: string}
        tenant: {type: [string, "null"], description: Null if accepting creates the tenant.}
        studio: {$ref: "#/components/schemas/Name"}
        plan: {type: [string, "null"], description: The new tenant's plan. Null if the tenant exists.}
        role: {$ref: "#/components/schemas/Role"}
        created_at: {$ref: "#/components/schemas/Time"}
        expires_at: {$ref: "#/components/schemas/Time"}
    FreshInvitation:
      allOf:
        - {$ref: "#/components/schemas/Invitation"}
        - type: object
          required: [mailed]
          properties:
            mailed: {type: boolean}
            url: {type: string, description: The link to pass on. Present only if it wasn't mailed.}
    InvitationPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Invitation"}}, next: {$ref: "#/components/schemas/Cursor"}}}
    MemberAccount:
      type: object
      required: [exists, verified, password, second_factor]
      properties:
        exists: {type: boolean, description: False if the member has only tokens.}
        verified: {type: boolean}
        password: {type: boolean}
        second_factor: {type: boolean}
    RecoveryLink: {type: object, required: [email, url, expires_at], properties: {email: {type: string}, url: {type: string}, expires_at: {$ref: "#/components/schemas/Time"}}}
    Session:
      type: object
      required: [id, address, user_agent, created_at, last_used_at, expires_at]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        address: {type: string, description: The IP address that signed in.}
        user_agent: {type: string}
        created_at: {$ref: "#/components/schemas/Time"}
        last_used_at: {$ref: "#/components/schemas/Time"}
        expires_at: {$ref: "#/components/schemas/Time"}
    SessionPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Session"}}, next: {$ref: "#/components/schemas/Cursor"}}}
    EndedSessions: {type: object, required: [ended], properties: {ended: {type: integer, minimum: 0}}}
    NewToken:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {$ref: "#/components/schemas/Name"}
        expires_at: {$ref: "#/components/schemas/OptionalTime"}
    Token:
      type: object
      required: [id, member, name, hint, status, created_at, expires_at, revoked_at, replaced_by, version, created_by, sponsors]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        member: {$ref: "#/components/schemas/ID"}
        name: {$ref: "#/components/schemas/Name"}
        hint: {type: string, description: The first characters of the token.}
        status: {enum: [active, replaced, expired, revoked]}
        created_at: {$ref: "#/components/schemas/Time"}
        expires_at: {$ref: "#/components/schemas/OptionalTime"}
        revoked_at: {$ref: "#/components/schemas/OptionalTime"}
        replaced_by: {type: [string, "null"]}
        version: {$ref: "#/components/schemas/Version"}
        created_by: {type: [string, "null"], description: "The caller who created or rotated the token: `operator` or `member mem_…`. Null if unknown."}
        sponsors: {type: array, items: {$ref: "#/components/schemas/ID"}, description: "The other members who may know the secret. The token is revoked when one of them could no longer create it."}
    FreshToken:
      allOf:
        - {$ref: "#/components/schemas/Token"}
        - {type: object, required: [token], properties: {token: {type: string, description: The secret token. It is returned only once.}}}
    NewKey:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {$ref: "#/components/schemas/Name"}
        scopes: {$ref: "#/components/schemas/Scopes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
        rate: {$ref: "#/components/schemas/Rate"}
        expires_at: {$ref: "#/components/schemas/OptionalTime"}
    KeyChange:
      type: object
      additionalProperties: false
      properties:
        name: {$ref: "#/components/schemas/Name"}
        scopes: {$ref: "#/components/schemas/Scopes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
        rate: {$ref: "#/components/schemas/Rate"}
        expires_at: {$ref: "#/components/schemas/OptionalTime"}
    StatusReason:
      type: object
      additionalProperties: false
      properties: {reason: {type: string, minLength: 1, maxLength: 1000, description: Emailed to the tenant's owners and admins.}}
    Rotation:
      type: object
      additionalProperties: false
      properties: {overlap_seconds: {type: integer, minimum: 0, maximum: 2592000, default: 86400}}
    Key:
      type: object
      required: [id, project, name, hint, status, scopes, leaderboards, rate, created_at, expires_at, revoked_at, replaced_by, last_used_at, version]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        project: {$ref: "#/components/schemas/ID"}
        name: {$ref: "#/components/schemas/Name"}
        hint: {type: string, description: The first characters of the key.}
        status: {enum: [active, replaced, expired, revoked]}
        scopes: {$ref: "#/components/schemas/Scopes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
        rate: {$ref: "#/components/schemas/Rate"}
        created_at: {$ref: "#/components/schemas/Time"}
        expires_at: {$ref: "#/components/schemas/OptionalTime"}
        revoked_at: {$ref: "#/components/schemas/OptionalTime"}
        replaced_by: {type: [string, "null"]}
        last_used_at: {$ref: "#/components/schemas/OptionalTime"}
        version: {$ref: "#/components/schemas/Version"}
    FreshKey:
      allOf:
        - $ref: "#/components/schemas/Key"
        - type: object
          required: [key]
          properties: {key: {type: string, description: The secret key. It is returned only once.}}
    EventID: {type: string, pattern: "^evt_[A-Za-z0-9_]+$", maxLength: 200}
    EndpointTypes:
      description: The event types to send. If empty, all types are sent except score events, `result.settled`, `top.entered`, `run.pending`, and those of levels and standings. `run.pending` makes the endpoint a verifier, whose responses decide runs.
      type: array
      items: {type: string}
    NewEndpoint:
      type: object
      additionalProperties: false
      required: [url]
      properties:
        url: {type: string, maxLength: 2000}
        types: {$ref: "#/components/schemas/EndpointTypes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
        format: {$ref: "#/components/schemas/EndpointFormat"}
        ordered: {type: boolean, default: true}
        top: {type: integer, minimum: 1, maximum: 1000, default: 10, description: The number of top ranks that trigger `top.entered`.}
    EndpointFormat:
      enum: [standard, discord, slack]
      description: Signed JSON (the default, omitted from responses) or chat messages. Responses omit the secret end of a chat URL.
    EndpointChange:
      type: object
      additionalProperties: false
      properties:
        url: {type: string, maxLength: 2000}
        types: {$ref: "#/components/schemas/EndpointTypes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
        format: {$ref: "#/components/schemas/EndpointFormat"}
        ordered: {type: boolean}
        top: {type: integer, minimum: 1, maximum: 1000}
    Endpoint:
      type: object
      required: [id, project, url, types, leaderboards, ordered, status, paused_at, pause_reason, failing_since, old_secret_until, created_at, last_week, version]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        project: {$ref: "#/components/schemas/ID"}
        url: {type: string}
        types: {$ref: "#/components/schemas/EndpointTypes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
        format: {$ref: "#/components/schemas/EndpointFormat"}
        ordered: {type: boolean}
        top: {type: integer, minimum: 1, maximum: 1000}
        status: {enum: [active, paused]}
        paused_at: {$ref: "#/components/schemas/OptionalTime"}
        pause_reason: {enum: [gone, failing, asked, null]}
        failing_since: {$ref: "#/components/schemas/OptionalTime"}
        old_secret_until: {$ref: "#/components/schemas/OptionalTime"}
        created_at: {$ref: "#/components/schemas/Time"}
        last_week:
          type: object
          required: [waiting, delivered, failed]
          properties: {waiting: {type: integer}, delivered: {type: integer}, failed: {type: integer}}
        version: {$ref: "#/components/schemas/Version"}
    FreshEndpoint:
      allOf:
        - $ref: "#/components/schemas/Endpoint"
        - type: object
          required: [secret]
          properties: {secret: {type: string, pattern: "^whsec_", description: The signing secret. It is returned only once.}}
    EndpointPage:
      type: object
      required: [items, next]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Endpoint"}}
        next: {type: "null"}
    DeletedEndpoint:
      type: object
      required: [id, status]
      properties: {id: {$ref: "#/components/schemas/ID"}, status: {const: deleted}}
    Resumption:
      type: object
      additionalProperties: false
      properties: {skip_waiting: {type: boolean, default: false, description: Whether to discard queued events instead of sending them.}}
    EndpointTest:
      type: object
      additionalProperties: false
      properties: {leaderboard: {type: string, description: Defaults to the first leaderboard that has seasons.}}
    EventReplay:
      type: object
      additionalProperties: false
      properties:
        from: {$ref: "#/components/schemas/Time"}
        to: {$ref: "#/components/schemas/Time"}
        types: {$ref: "#/components/schemas/EndpointTypes"}
        only_failed: {type: boolean, default: false}
        dry_run: {type: boolean, default: false}
    ReplayedEvents:
      type: object
      required: [events, done]
      properties: {events: {type: integer}, done: {type: boolean}}
    DeliveryResult:
      type: object
      required: [status, milliseconds, problem]
      properties:
        status: {type: [integer, "null"], description: "The HTTP status. Null if there was no response, in which case `problem` explains why."}
        milliseconds: {type: integer}
        problem: {type: [string, "null"]}
    Delivery:
      type: object
      required: [event, type, leaderboard, state, queued_at, attempts, next_attempt, last]
      properties:
        event: {$ref: "#/components/schemas/EventID"}
        type: {type: string}
        leaderboard: {type: [string, "null"]}
        state: {enum: [waiting, delivered, failed]}
        queued_at: {$ref: "#/components/schemas/Time"}
        attempts: {type: integer}
        next_attempt: {$ref: "#/components/schemas/OptionalTime"}
        last: {oneOf: [{$ref: "#/components/schemas/DeliveryResult"}, {type: "null"}]}
    TriedDelivery:
      allOf:
        - $ref: "#/components/schemas/Delivery"
        - type: object
          required: [tried]
          properties:
            tried:
              type: array
              items:
                allOf:
                  - $ref: "#/components/schemas/DeliveryResult"
                  - type: object
                    required: [at, answer]
                    properties: {at: {$ref: "#/components/schemas/Time"}, answer: {type: string, maxLength: 1024}}
    DeliveryPage:
      type: object
      required: [items, next]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Delivery"}}
        next: {type: [string, "null"]}
    PlayersRow:
      type: object
      required: [day, players, new, returning, players_7d, players_28d]
      properties:
        day: {type: string}
        players: {type: integer}
        new: {type: integer}
        returning: {type: integer}
        players_7d: {type: integer}
        players_28d: {type: integer}
    RetentionRow:
      type: object
      required: [start, players, back_1d, percent_1d, back_7d, percent_7d, back_28d, percent_28d]
      properties:
        start: {type: string}
        players: {type: integer}
        back_1d: {type: [integer, "null"]}
        percent_1d: {type: [number, "null"]}
        back_7d: {type: [integer, "null"]}
        percent_7d: {type: [number, "null"]}
        back_28d: {type: [integer, "null"]}
        percent_28d: {type: [number, "null"]}
    ActivityRow:
      type: object
      required: [start, scores, changes, new_entries, peak_per_minute]
      properties:
        start: {type: string}
        scores: {type: integer}
        changes: {type: integer}
        new_entries: {type: integer}
        peak_per_minute: {type: integer}
    TrendsRow:
      type: object
      required: [leaderboard, today, last_7d, previous_7d, change_percent, dying]
      properties:
        leaderboard: {type: string}
        today: {type: integer}
        last_7d: {type: integer}
        previous_7d: {type: integer}
        change_percent: {type: [number, "null"]}
        dying: {type: boolean}
    LeaderboardActivityRow:
      type: object
      required: [start, scores, changes, new_entries, peak_per_minute]
      properties:
        start: {type: string}
        scores: {type: integer}
        changes: {type: integer}
        new_entries: {type: integer}
        peak_per_minute: {type: [integer, "null"]}
    DistributionsRow:
      type: object
      required: [day, entries, top_1, top_5, top_10, top_25, top_50, top_75, top_90, top_100]
      properties:
        day: {type: string}
        entries: {type: integer}
        top_1: {type: [number, "null"]}
        top_5: {type: [number, "null"]}
        top_10: {type: [number, "null"]}
        top_25: {type: [number, "null"]}
        top_50: {type: [number, "null"]}
        top_75: {type: [number, "null"]}
        top_90: {type: [number, "null"]}
        top_100: {type: [number, "null"]}
    MetersRow:
      type: object
      required: [day, requests, scores, entries, stored_bytes, webhooks]
      properties:
        day: {type: string}
        requests: {type: [integer, "null"]}
        scores: {type: [integer, "null"]}
        entries: {type: [integer, "null"]}
        stored_bytes: {type: [integer, "null"]}
        webhooks: {type: [integer, "null"]}
    KeyMetersRow:
      type: object
      required: [day, key, name, requests]
      properties:
        day: {type: string}
        key: {type: string}
        name: {type: [string, "null"]}
        requests: {type: integer}
    PreviewPricesRow:
      type: object
      required: [tenant, total, currency, new_total, new_currency]
      properties:
        tenant: {type: string}
        total: {type: [string, "null"]}
        currency: {type: [string, "null"]}
        new_total: {type: string}
        new_currency: {type: string}
    Counted:
      type: object
      required: [project, time_zone, as_of, position]
      properties:
        project: {type: string}
        time_zone: {type: string}
        as_of: {type: [string, "null"]}
        position: {type: [string, "null"]}
    StatementRow:
      type: object
      required: [tenant, name, month, plan, state, total, currency]
      properties:
        tenant: {type: string}
        name: {type: string}
        month: {type: string}
        plan: {type: string}
        state: {type: string}
        total: {type: string}
        currency: {type: string}
    StatementVerdict:
      type: object
      required: [same, hash, recomputed_hash]
      properties:
        same: {type: boolean}
        hash: {type: string}
        recomputed_hash: {type: [string, "null"]}
    StatementTier:
      type: object
      required: [from, up_to, quantity, per_million]
      properties:
        from: {type: integer}
        up_to: {type: [integer, "null"]}
        quantity: {type: integer}
        per_million: {type: string}
    StatementLine:
      type: object
      required: [meter, quantity, included, amount, amount_minor]
      properties:
        meter: {type: string}
        quantity: {type: integer}
        included: {type: [integer, "null"]}
        amount: {type: string}
        amount_minor: {type: integer}
        tiers: {type: array, items: {$ref: "#/components/schemas/StatementTier"}}
    Statement:
      type: object
      required: [tenant, name, month, plan, prices_version, currency, days_reported, base, base_minor, total, total_minor, state, closed_at, hash]
      properties:
        tenant: {type: string}
        name: {type: string}
        month: {type: string}
        plan: {type: string}
        prices_version: {type: integer}
        currency: {type: string}
        days_reported: {type: integer}
        base: {type: string}
        base_minor: {type: integer}
        total: {type: string}
        total_minor: {type: integer}
        state: {type: string}
        closed_at: {type: [string, "null"]}
        hash: {type: string}
        lines: {type: array, items: {$ref: "#/components/schemas/StatementLine"}}
    Amount: {type: string, pattern: "^[0-9]{1,9}([.][0-9]{1,9})?$"}
    Meter: {enum: [requests, scores, entries, stored_bytes, webhooks]}
    Prices:
      type: object
      required: [currency]
      properties:
        currency: {type: string, pattern: "^[A-Z]{3}$"}
        base: {$ref: "#/components/schemas/Amount"}
        from: {type: string, description: "The first month that the prices apply to, such as 2027-01."}
        month: {type: string, description: The month to calculate. Used only in previews.}
        issuer: {type: array, maxItems: 10, items: {type: string, maxLength: 200}}
        meters:
          type: object
          propertyNames: {$ref: "#/components/schemas/Meter"}
          additionalProperties:
            type: object
            required: [tiers]
            properties:
              included: {type: integer, minimum: 0}
              tiers:
                type: array
                minItems: 1
                maxItems: 20
                items: {type: object, required: [per_million], properties: {up_to: {type: [integer, "null"]}, per_million: {$ref: "#/components/schemas/Amount"}}}
    PriceVersion: {allOf: [{$ref: "#/components/schemas/Prices"}], required: [plan, version, from], properties: {plan: {$ref: "#/components/schemas/ID"}, version: {type: integer}}}
    Budget:
      type: object
      oneOf: [{required: [amount]}, {required: [meter, quantity]}]
      properties:
        amount: {$ref: "#/components/schemas/Amount"}
        meter: {$ref: "#/components/schemas/Meter"}
        quantity: {type: integer, minimum: 1}
        warn_at: {type: array, maxItems: 10, default: [50, 80, 100], items: {type: integer, minimum: 1, maximum: 1000}}
        used: {type: [string, integer], readOnly: true, description: Omitted for an `amount` budget if the plan has no prices.}
        reached: {type: integer, readOnly: true, description: The highest alert threshold reached. Omitted if none has been reached.}
    Budgets: {type: object, required: [budgets], properties: {budgets: {type: array, maxItems: 6, items: {$ref: "#/components/schemas/Budget"}}}}
    Offer:
      type: object
      required: [plan, name, offered, base, currency, quota, stripe_prices]
      properties:
        plan: {$ref: "#/components/schemas/ID"}
        name: {type: string}
        offered: {type: boolean}
        base: {type: [string, "null"], description: This month's base price.}
        currency: {type: [string, "null"]}
        quota: {$ref: "#/components/schemas/Quota"}
        stripe_prices: {type: array, items: {type: string}}
    Subscription:
      type: object
      required: [plan, status, stripe_customer, next_plan, changes_at, reason, checkout_url]
      properties:
        plan: {$ref: "#/components/schemas/ID"}
        status: {enum: [none, incomplete, active, past_due], description: The state of the subscription at Stripe.}
        stripe_customer: {type: [string, "null"]}
        next_plan: {type: [string, "null"]}
        changes_at: {type: [string, "null"], format: date-time}
        reason: {enum: [requested, payment_failed, subscription_ended, null]}
        checkout_url: {type: [string, "null"], description: Where to pay for the plan that was just chosen.}
    Quota:
      type: object
      additionalProperties: false
      properties:
        soft: {type: boolean, default: false, description: "If true, games keep running over the limits, and only new leaderboards and keys are rejected."}
        requests_per_month: {$ref: "#/components/schemas/Count"}
        leaderboards: {$ref: "#/components/schemas/Count"}
        entries: {$ref: "#/components/schemas/Count"}
        stored_bytes: {$ref: "#/components/schemas/Count"}
        history_bytes: {$ref: "#/components/schemas/Count", description: "Size beyond which a project's oldest history is dropped. On a hard plan the default is `stored_bytes`, but at least 4 MiB."}
        streams: {$ref: "#/components/schemas/Count"}
        projects: {$ref: "#/components/schemas/Count"}
        keys: {$ref: "#/components/schemas/Count"}
        rate: {$ref: "#/components/schemas/Rate"}
    NewPlan:
      type: object
      additionalProperties: false
      required: [id, name]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        name: {$ref: "#/components/schemas/Name"}
        quota: {$ref: "#/components/schemas/Quota"}
    PlanChange:
      type: object
      additionalProperties: false
      properties:
        name: {$ref: "#/components/schemas/Name"}
        quota: {$ref: "#/components/schemas/Quota"}
    Plan:
      type: object
      required: [id, name, quota, version]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        name: {$ref: "#/components/schemas/Name"}
        quota: {$ref: "#/components/schemas/Quota"}
        version: {$ref: "#/components/schemas/Version"}
    Usage:
      type: object
      required: [project, from, to, days, total, now]
      properties:
        project: {$ref: "#/components/schemas/ID"}
        from: {type: string, format: date}
        to: {type: string, format: date}
        days:
          type: array
          items:
            type: object
            required: [day, metrics]
            properties:
              day: {type: string, format: date}
              metrics: {$ref: "#/components/schemas/Counts"}
        total: {$ref: "#/components/schemas/Counts"}
        now: {$ref: "#/components/schemas/Counts"}
    AuditEntry:
      type: object
      required: [revision, at, actor, action, target, tenant, request_id, detail]
      properties:
        revision: {type: integer}
        at: {$ref: "#/components/schemas/Time"}
        actor: {type: string, description: "The operator, a member (`member mem_…`) or an API key (`key key_…`)."}
        action: {type: string, description: "The action, such as `leaderboard.delete` or `player.hide`."}
        target: {type: string, description: "The affected resource. An erased player's ID is replaced with `a player`."}
        tenant: {type: [string, "null"]}
        request_id: {type: string}
        detail: {type: string, description: "Additional information, or `outcome unknown` if the action may not have been applied."}
    Anomaly:
      type: object
      required: [at, tenant, project, key, leaderboard, kind, explanation]
      properties:
        at: {$ref: "#/components/schemas/Time"}
        tenant: {$ref: "#/components/schemas/ID"}
        project: {$ref: "#/components/schemas/ID"}
        key: {type: [string, "null"], description: Null if the anomaly concerns the whole project or one of its leaderboards.}
        leaderboard: {type: [string, "null"], description: The leaderboard whose scores are unusual.}
        kind: {enum: [request-surge, error-share, new-country, score-outlier, top-score-share]}
        explanation: {type: string}
    Diagnosis:
      type: object
      required: [id, name, state, uptime_seconds, faults]
      properties:
        id: {type: string}
        name: {type: string}
        state: {type: string, enum: [checked, unsupported, unreachable], description: "An older version is `unsupported`. A node that doesn't respond within 3 s is `unreachable`."}
        uptime_seconds: {type: [integer, "null"], description: Null unless the node was checked.}
        faults:
          type: array
          maxItems: 1000
          items:
            type: object
            required: [kind, message, advice]
            properties:
              kind: {type: string, description: "The check, such as `memory`. Later versions may add kinds."}
              message: {type: string}
              advice: {type: string}
    SlowStep:
      type: object
      required: [id, at, loop, duration_ms, cpu_ms, project, operation, operation_ms]
      properties:
        id: {type: integer, description: Counts from 1 after each start of the node.}
        at: {$ref: "#/components/schemas/Time"}
        loop: {type: integer, description: The number of the event loop.}
        duration_ms: {type: integer}
        cpu_ms: {type: integer, description: The part of the duration in which the event loop used a core.}
        project: {type: [string, "null"], description: Null if the operation doesn't belong to one project.}
        operation: {type: string, description: "The operation with the largest part of the step, or `other`. Names can change between versions."}
        operation_ms: {type: integer, description: "That part, to within a few milliseconds."}
    NodeNumber: {type: string, pattern: "^[0-9]{1,20}$"}
    NodeReference: {type: string, pattern: "^[A-Za-z0-9_.-]{1,64}$", description: A node ID or name.}
    DryRun: {type: object, additionalProperties: false, properties: {dry_run: {type: boolean}}}
    Removal: {type: object, additionalProperties: false, properties: {force: {type: boolean}, dry_run: {type: boolean}}}
    ShardMove: {type: object, additionalProperties: false, required: [to], properties: {to: {$ref: "#/components/schemas/NodeReference"}, dry_run: {type: boolean}}}
    QuarantineReason: {type: object, additionalProperties: false, required: [reason], properties: {reason: {$ref: "#/components/schemas/Name"}}}
    ShardRelease:
      type: object
      additionalProperties: false
      properties:
        accept_loss: {type: boolean, default: false, description: Whether to abandon acknowledged records that the log has lost.}
        dry_run: {type: boolean, default: false, description: "With `accept_loss`, reports the known loss without changing anything."}
        last_record: {type: integer, minimum: 1, description: "The last record in the log. Required with `accept_loss`, except in a dry run."}
        from_checkpoint: {type: boolean, default: false, description: "With `accept_loss`, recovers from the newest checkpoint on any node. `last_record` then refers to that checkpoint."}
    TenantMove:
      type: object
      additionalProperties: false
      required: [pool]
      properties:
        pool: {type: string, description: "The nodes' `cluster-pool` setting, or `none` for the shared nodes."}
        dry_run: {type: boolean, default: false}
    TenantPool:
      type: object
      required: [tenant, pool, shards, arrived, shared_projects, done]
      properties:
        tenant: {$ref: "#/components/schemas/ID"}
        pool: {type: string}
        shards: {type: array, items: {type: integer}, description: The shards that only this tenant uses.}
        arrived: {type: integer, description: How many of them are served by a node of the pool.}
        shared_projects: {type: array, items: {type: string}, description: Projects in shared shards that no move covers yet.}
        done: {type: boolean}
    DivisionOrder:
      type: object
      additionalProperties: false
      required: [to]
      properties:
        to: {type: integer, minimum: 1, maximum: 4096, description: A multiple of the current number of shards.}
        dry_run: {type: boolean, default: false}
    Division:
      type: [object, "null"]
      description: The progress of resharding. Null in the cluster status unless shards are being split.
      required: [from, to, divided, done]
      properties:
        from: {type: integer, description: The original number of shards. Equals `to` once resharding is complete and while a tenant moves to its own shards.}
        to: {type: integer}
        divided: {type: integer, description: The number of original shards that have been split.}
        done: {type: boolean}
    HomeMove:
      type: object
      additionalProperties: false
      required: [project, leaderboard]
      properties:
        project: {type: string}
        leaderboard: {type: string}
    ShardLoss:
      type: object
      required: [shard, done, last_record, last_epoch, made_from, lost_from, lost_to, ahead, problems, orders]
      properties:
        shard: {type: integer}
        done: {type: boolean}
        last_record: {type: [integer, "null"], description: The last record in the log.}
        last_epoch: {type: [integer, "null"]}
        made_from: {type: [integer, "null"], description: "The record number of the checkpoint from which the shard is rebuilt, or 0 if only the log is used."}
        lost_from: {type: [integer, "null"], description: The first record known to be lost.}
        lost_to: {type: [integer, "null"]}
        ahead:
          type: array
          description: The logs, checkpoints and gossip messages that show records beyond the end of the log.
          items:
            type: object
            required: [seen_in, node, generation, number, epoch]
            properties:
              seen_in: {enum: [log, checkpoint, gossip]}
              node: {type: [string, "null"], description: The node ID.}
              generation: {type: [integer, "null"]}
              number: {type: integer}
              epoch: {type: integer}
        problems: {type: array, items: {type: string}, description: The reasons that the loss can't be accepted now.}
        orders: {type: array, items: {$ref: "#/components/schemas/Order"}}
    Order:
      type: object
      required: [kind, shard, node, state, reason, by, at]
      properties:
        kind: {enum: [pin, drain, removal, quarantine, loss]}
        shard: {type: [integer, "null"]}
        node: {type: [string, "null"], description: The node ID.}
        state: {enum: [preparing, in_force, lifted]}
        reason: {type: string}
        by: {type: string}
        at: {$ref: "#/components/schemas/Time"}
    Ordered:
      type: object
      required: [done, orders, moves]
      properties:
        done: {type: boolean}
        orders: {type: array, items: {$ref: "#/components/schemas/Order"}}
        moves:
          type: array
          items:
            type: object
            required: [shard, from, to]
            properties: {shard: {type: integer}, from: {type: [string, "null"], description: The node ID.}, to: {$ref: "#/components/schemas/NodeNumber"}}
    Node:
      type: object
      required: [id, name, address, zone, pool, weight, state, version, load, drained, removed, owned, followed, quarantined, problem]
      properties:
        id: {$ref: "#/components/schemas/NodeNumber"}
        name: {type: [string, "null"], description: The node's `node-name` setting.}
        address: {type: string}
        zone: {type: string}
        pool: {type: string, description: The node's `cluster-pool` setting.}
        weight: {type: integer}
        state: {enum: [alive, suspect, dead, left]}
        version: {type: string}
        load: {type: [integer, "null"], description: "The node's load in thousandths, if reported."}
        drained: {type: boolean}
        removed: {type: boolean}
        owned: {type: [integer, "null"]}
        followed: {type: [integer, "null"]}
        quarantined: {type: [integer, "null"]}
        problem: {type: [string, "null"], description: The reason that the node isn't responding.}
    Shard:
      type: object
      required: [shard, state, owner, epoch, number, checkpoint, followers, pinned_to, target, reason]
      properties:
        shard: {type: integer}
        state: {enum: [owned, preparing, moving, unowned, quarantined, failed]}
        owner: {type: [string, "null"], description: The node ID.}
        epoch: {type: [integer, "null"]}
        number: {type: [integer, "null"], description: The number of the last record.}
        checkpoint: {type: [integer, "null"], description: The generation of the owner's newest checkpoint.}
        followers:
          type: array
          items:
            type: object
            required: [node, number, lag]
            properties: {node: {$ref: "#/components/schemas/NodeNumber"}, number: {type: integer}, lag: {type: integer, description: "The replication lag, in records."}}
        pinned_to: {type: [string, "null"], description: The node ID.}
        target: {type: [string, "null"], description: The node ID.}
        reason: {type: [string, "null"]}
    ShardDetail:
      allOf:
        - {$ref: "#/components/schemas/Shard"}
        - type: object
          required: [leaderboards, memory_bytes, orders, views]
          properties:
            leaderboards: {type: [integer, "null"]}
            memory_bytes: {type: [integer, "null"]}
            orders: {type: array, items: {$ref: "#/components/schemas/Order"}}
            orders_known: {$ref: "#/components/schemas/OrdersKnown"}
            views: {type: array, description: Each node's view of the shard., items: {type: object}}
    OrdersKnown: {type: boolean, description: "False while the control database is unavailable, in which case drains, removals, pins and other orders are omitted."}
    ShardComparison:
      type: object
      required: [shard, owner, number, hash, same, followers]
      properties:
        shard: {type: integer}
        owner: {$ref: "#/components/schemas/NodeNumber"}
        number: {type: integer, description: The record at which the replicas were compared.}
        hash: {type: string}
        same: {type: boolean}
        followers:
          type: array
          items:
            type: object
            required: [node, finding, differences]
            properties:
              node: {$ref: "#/components/schemas/NodeNumber"}
              finding: {enum: [same, differs, unknown]}
              differences: {type: array, items: {type: string}, description: "The names of the values that differ, or the reason that the comparison failed."}
    LogInspection:
      type: object
      required: [shard, items, problems, next]
      properties:
        shard: {type: integer}
        items:
          type: array
          items:
            type: object
            required: [number, position, epoch, kind, node, incarnation, bytes, hash]
            properties:
              number: {type: integer}
              position: {type: integer}
              epoch: {type: integer}
              kind: {enum: [claim, data, lease, release, checkpoint-mark]}
              node: {$ref: "#/components/schemas/NodeNumber"}
              incarnation: {$ref: "#/components/schemas/NodeNumber"}
              bytes: {type: integer}
              hash: {type: string, description: The chain hash after this record.}
        problems: {type: array, items: {type: string}}
        next: {type: [integer, "null"], description: The position to continue from.}
    CheckpointPage:
      type: object
      required: [items, next, unanswered]
      properties:
        items:
          type: array
          items:
            type: object
            required: [node, shard, generation, number, position, epoch, hash, leaderboards, entries, bytes, content, problem]
            properties:
              node: {$ref: "#/components/schemas/NodeNumber"}
              shard: {type: integer}
              generation: {type: integer}
              number: {type: integer}
              position: {type: integer}
              epoch: {type: integer}
              hash: {type: string}
              leaderboards: {type: integer}
              entries: {type: integer}
              bytes: {type: integer}
              content: {type: [string, "null"], description: "The content hash, if the checkpoint was verified."}
              problem: {type: [string, "null"], description: The problem found in the checkpoint.}
        next: {type: "null"}
        unanswered:
          type: array
          items: {type: object, required: [node, problem], properties: {node: {$ref: "#/components/schemas/NodeNumber"}, problem: {type: string}}}
    Consumer:
      type: object
      required: [name, log, shards, unacknowledged, oldest, holds_cut]
      properties:
        name: {type: string}
        log: {type: string}
        shards: {type: [array, "null"], items: {type: integer}, description: "The shards that the consumer reads, or null for all."}
        unacknowledged: {type: [integer, "null"], description: The number of unacknowledged records. Null if the consumer doesn't report its position.}
        oldest: {type: [integer, "null"], description: "A position at or before the first unacknowledged record, or null if unknown. Nothing earlier is retained for this consumer."}
        holds_cut: {type: boolean, description: "Whether the consumer has unacknowledged records that are already checkpointed. It alone blocks their truncation, at the latest once they are older than `cluster-log-keep`."}
    JobPage:
      type: object
      required: [items, next]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/JobAssignment"}}
        next: {type: [string, "null"]}
    JobAssignment:
      type: object
      required: [jobs, project, tenant, shard, node, node_name]
      properties:
        jobs: {type: string, enum: [coordinator, tenant, project]}
        project: {type: [string, "null"]}
        tenant: {type: [string, "null"]}
        shard: {type: integer}
        node: {type: [string, "null"], description: Null while the shard has no owner.}
        node_name: {type: [string, "null"]}
    ConsumerPage:
      type: object
      required: [items, next, unanswered]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Consumer"}}
        next: {type: "null"}
        unanswered:
          type: array
          items: {type: object, required: [log, problem], properties: {log: {type: string}, problem: {type: string}}}
    LogResize:
      type: object
      additionalProperties: false
      required: [bytes]
      properties:
        bytes: {type: integer, minimum: 1048576, maximum: 17592186044416}
        dry_run: {type: boolean}
    ResizedLogs:
      type: object
      additionalProperties: false
      required: [done, logs]
      properties:
        done: {type: boolean}
        logs:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [log, used, from, to]
            properties:
              log: {type: string}
              used: {type: integer}
              from: {type: [integer, "null"]}
              to: {type: integer}
    ConsumerRemoval:
      type: object
      additionalProperties: false
      required: [consumer]
      properties:
        consumer: {type: string, minLength: 1, maxLength: 255}
        log: {type: string, minLength: 1, maxLength: 255, description: Removes the consumer from this log only.}
        dry_run: {type: boolean}
    RemovedConsumers:
      type: object
      required: [done, consumers]
      properties:
        done: {type: boolean}
        consumers: {type: array, items: {$ref: "#/components/schemas/Consumer"}}
    ClusterStatus:
      type: object
      required: [cluster, healthy, problems, warnings, nodes, shards, logs, consumers, quarantines, moves, orders]
      properties:
        cluster: {type: string}
        healthy: {type: boolean}
        problems: {type: array, items: {type: string}}
        warnings: {type: array, description: Pools with too few nodes in service. They don't affect `healthy`., items: {type: string}}
        nodes: {type: array, items: {$ref: "#/components/schemas/Node"}}
        shards: {type: object, description: The number of shards in each state., additionalProperties: {type: integer}}
        logs:
          type: array
          items:
            type: object
            required: [name, leader, records, bytes, bytes_max, replicas, replicas_current, problem]
            properties:
              name: {type: string}
              leader: {type: [string, "null"]}
              records: {type: [integer, "null"]}
              bytes: {type: [integer, "null"]}
              bytes_max: {type: [integer, "null"]}
              replicas: {type: integer}
              replicas_current: {type: integer}
              problem: {type: [string, "null"]}
        consumers: {type: array, items: {$ref: "#/components/schemas/Consumer"}}
        division: {$ref: "#/components/schemas/Division"}
        quarantines: {type: array, items: {type: object, required: [shard, reason], properties: {shard: {type: integer}, reason: {type: [string, "null"]}}}}
        moves:
          type: array
          items:
            type: object
            required: [shard, from, to, state]
            properties: {shard: {type: integer}, from: {type: [string, "null"], description: The node ID.}, to: {type: [string, "null"], description: The node ID.}, state: {enum: [moving, preparing]}}
        orders: {type: array, items: {$ref: "#/components/schemas/Order"}}
    Region:
      type: object
      required: [name, cluster, state, gateway, latency_ms, epoch, gateways, log_domain, mirror]
      properties:
        name: {type: string}
        cluster: {type: string}
        state: {enum: [here, reachable, unreachable, unknown]}
        gateway: {type: [string, "null"], description: The preferred gateway.}
        latency_ms: {type: [number, "null"], description: The one-way latency to the preferred gateway. Null if it hasn't responded recently.}
        epoch: {type: [integer, "null"], description: The highest epoch reported by the region's gateways.}
        gateways:
          type: array
          items:
            type: object
            required: [address, latency_ms, failures, chosen, epoch]
            properties:
              address: {type: string}
              latency_ms: {type: [number, "null"]}
              failures: {type: integer, description: The number of consecutive requests without a response.}
              chosen: {type: boolean}
              epoch: {type: [integer, "null"]}
        log_domain: {type: [string, "null"]}
        mirror:
          description: Null if this node does not mirror the region.
          type: [object, "null"]
          required: [state, shards, followed, age_ms]
          properties:
            state: {type: string, description: "`ready`, or the reason that the mirror isn't ready."}
            shards: {type: integer}
            followed: {type: integer, description: The number of shards for which this node has caught up with the mirrored log.}
            age_ms: {type: [number, "null"], description: An upper bound on the staleness of the mirrored shards. Null if any shard's staleness is unknown.}
    RegionDetail:
      allOf:
        - {$ref: "#/components/schemas/Region"}
        - type: object
          required: [default_home, rules, logs]
          properties:
            default_home: {type: boolean, description: Whether this region is the home of leaderboards that match no rule.}
            rules:
              type: array
              items: {type: object, required: [project, leaderboard], properties: {project: {type: string}, leaderboard: {type: string}}}
            logs:
              type: array
              description: The mirror's logs.
              items:
                type: object
                required: [group, end, origin_end, behind, problem]
                properties:
                  group: {type: integer}
                  end: {type: [integer, "null"], description: The position after the last record.}
                  origin_end: {type: [integer, "null"]}
                  behind: {type: [integer, "null"], description: "The lag, in log positions."}
                  problem: {type: [string, "null"]}
    Promotion:
      type: object
      additionalProperties: false
      properties:
        dry_run: {type: boolean, default: false, description: Whether to report the next step without performing it.}
        accept_loss: {type: boolean, default: false, description: Whether to treat an unreachable region as down. Records that its mirror hasn't received are lost.}
    PromotionProgress:
      type: object
      required: [step, streams, done, logs, shards]
      properties:
        step: {enum: [seal, catch_up, note, cut, take_over, done]}
        streams: {type: array, items: {type: string}, description: The affected streams.}
        done: {type: boolean}
        logs:
          type: array
          items:
            type: object
            required: [name, mirror, last, origin_last, origin_sealed, fenced, noted_last, loss_window_ms, noted_at]
            properties:
              name: {type: string}
              mirror: {type: boolean, description: False once the stream accepts writes directly.}
              last: {type: integer, description: The position of the last record.}
              origin_last: {type: [integer, "null"], description: Null if the origin is unreachable.}
              origin_sealed: {type: [boolean, "null"]}
              fenced: {type: [boolean, "null"], description: Whether the origin was sealed and the mirror complete at the `note` step. Null before that step.}
              noted_last: {type: [integer, "null"]}
              loss_window_ms: {type: [number, "null"], description: "The length of the period whose acknowledged writes are lost. Null before the `note` step, or if unknown."}
              noted_at: {type: [string, "null"], format: date-time}
        shards:
          type: array
          description: The last record of each shard, returned by the `note` and `take_over` steps.
          items:
            type: object
            required: [shard, number, epoch, position, hash]
            properties: {shard: {type: integer}, number: {type: integer}, epoch: {type: integer}, position: {type: integer}, hash: {type: string}}
    RegionsStatus:
      type: object
      required: [region, epoch, healthy, problems, refused, homes, items, next]
      properties:
        region: {type: string, description: This node's region.}
        epoch: {type: integer}
        healthy: {type: boolean}
        problems: {type: array, items: {type: string}}
        refused: {type: [string, "null"], description: The reason that changes to the regions file haven't been applied.}
        homes:
          type: object
          required: [default, rules]
          properties:
            default: {type: string}
            moved:
              type: array
              description: Leaderboards that were moved. These take precedence over the rules.
              items: {type: object, required: [project, leaderboard, home, done], properties: {project: {type: string}, leaderboard: {type: string}, home: {type: string}, done: {type: boolean}}}
            rules:
              type: array
              description: The first matching rule applies.
              items: {type: object, required: [project, leaderboard, home], properties: {project: {type: string}, leaderboard: {type: string}, home: {type: string}}}
        items: {type: array, items: {$ref: "#/components/schemas/Region"}}
        next: {type: "null"}
    NodePage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Node"}}, next: {type: "null"}, orders_known: {$ref: "#/components/schemas/OrdersKnown"}}}
    ShardPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Shard"}}, next: {type: "null"}, orders_known: {$ref: "#/components/schemas/OrdersKnown"}}}
    TenantPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Tenant"}}, next: {$ref: "#/components/schemas/Cursor"}}}
    ProjectPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Project"}}, next: {$ref: "#/components/schemas/Cursor"}}}
    MemberPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Member"}}, next: {$ref: "#/components/schemas/Cursor"}}}
    TokenPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Token"}}, next: {$ref: "#/components/schemas/Cursor"}}}
    KeyPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Key"}}, next: {$ref: "#/components/schemas/Cursor"}}}
    PlanPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Plan"}}, next: {$ref: "#/components/schemas/Cursor"}}}
    Event:
      type: object
      required: [id, type, timestamp, data]
      properties:
        id: {type: string}
        type: {type: string}
        timestamp: {$ref: "#/components/schemas/Time"}
        data: {type: object, required: [leaderboard], properties: {leaderboard: {type: string}, user: {type: string}}}
    EventPage: {type: object, required: [items, next, more], properties: {items: {type: array, items: {$ref: "#/components/schemas/Event"}}, next: {type: string, description: The cursor for later events. It is present even if there are none yet.}, more: {type: boolean}}}
    AcceptedDatabaseLosses:
      type: object
      required: [accepted]
      properties:
        accepted: {type: array, items: {type: string, enum: [older_control, older_history, empty_history]}}
    BackgroundWork: {type: string, enum: [access, placement, due_work, runs, feed, replays, retention, deliveries, meters, checkpoints]}
    CatchUpOrder:
      type: object
      additionalProperties: false
      properties:
        only: {type: array, maxItems: 10, uniqueItems: true, items: {$ref: "#/components/schemas/BackgroundWork"}, description: All work if it is missing or empty.}
        wait: {type: integer, minimum: 1, maximum: 600, default: 30, description: The seconds after which the response is `not_caught_up`.}
    CaughtUp:
      type: object
      required: [caught_up]
      properties:
        caught_up: {type: array, items: {$ref: "#/components/schemas/BackgroundWork"}}
    FeedStatus:
      type: object
      required: [waiting_bytes, held_bytes_max, waiting_records, problem, gaps]
      properties:
        waiting_bytes: {type: [integer, "null"], description: The size of the records not yet written to the history. Null in a cluster.}
        held_bytes_max: {type: [integer, "null"], description: The backlog size beyond which the history loses events. Null in a cluster.}
        waiting_records: {type: [integer, "null"], description: The number of a cluster's records not yet written to the history. Null on a standalone node.}
        problem: {type: [string, "null"], description: The reason that the history is stalled.}
        gaps: {type: array, items: {$ref: "#/components/schemas/FeedGap"}}
    ProjectFeed:
      type: object
      required: [lag_seconds, near_limit, backpressure, scores_paused, gaps]
      properties:
        lag_seconds: {type: integer}
        near_limit: {type: boolean, description: Whether score events will soon be dropped unless scores slow down.}
        backpressure: {type: boolean, description: The project's history_backpressure setting.}
        scores_paused: {type: boolean, description: Whether scores are being rejected.}
        trimmed: {type: object, additionalProperties: {type: string, format: date-time}, description: "The parts of the history that have lost data to the plan's limit, and up to when. Absent if there are none."}
        gaps: {type: [array, "null"], items: {$ref: "#/components/schemas/FeedGap"}, description: "The latest 100 gaps that may affect the project, newest first. Null while the history is unavailable."}
    FeedGap:
      type: object
      required: [shard, first_record, last_record, reason, at]
      properties:
        shard: {type: integer}
        first_record: {type: integer}
        last_record: {type: integer}
        reason: {enum: [cut, other_history, unreadable]}
        at: {$ref: "#/components/schemas/Time"}
        project: {type: string, description: Present if only this project's score events are missing.}
        from: {type: string, format: date-time, description: No missing event is earlier. Absent if unknown.}
        to: {type: string, format: date-time, description: No missing event is later. Absent if unknown.}
    AnomalyPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Anomaly"}}, next: {type: "null"}}}
    DiagnosisPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Diagnosis"}}, next: {type: "null"}}}
    SlowStepPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/SlowStep"}}, next: {type: "null"}}}
    AuditPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/AuditEntry"}}, next: {$ref: "#/components/schemas/Cursor"}}}
    Problem:
      type: object
      required: [type, code, title, status, detail, request_id, doc_url, errors]
      properties:
        type: {type: string, format: uri}
        code: {type: string}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        request_id: {type: string}
        doc_url: {type: string, format: uri}
        errors:
          type: array
          items:
            type: object
            required: [field, code, message]
            properties:
              field: {type: string}
              code: {type: string}
              message: {type: string}
