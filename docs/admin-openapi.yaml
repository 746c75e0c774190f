openapi: 3.1.0
info:
  title: Laurel Admin API
  version: "1"
  summary: Lets operators and tenant members manage tenants, projects, members, keys, plans, nodes and shards.
  description: See reference/conventions.md for the rules that all routes follow, and reference/admin-api.md for error codes.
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
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
      - {name: key, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: "The API key's ID, not its secret."}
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
      - {name: key, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: "The API key's ID, not its secret."}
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
      - {name: key, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: "The API key's ID, not its secret."}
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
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
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The member's ID.}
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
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
      summary: List pending invitations of new studios (operator only).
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
      - {name: invitation, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The invitation's ID.}
    delete:
      operationId: revokeInvitation
      summary: Revoke an invitation.
      responses:
        "200": {description: The revoked invitation., content: {application/json: {schema: {$ref: "#/components/schemas/Invitation"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/members/{member}/account:
    parameters:
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The member's ID.}
    get:
      operationId: showAccount
      summary: Show how a member signs in.
      responses:
        "200": {description: The state of the account., content: {application/json: {schema: {$ref: "#/components/schemas/MemberAccount"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/members/{member}/recover:
    parameters:
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The member's ID.}
    post:
      operationId: recoverAccount
      summary: Create a link that resets the password and second factor (operator only).
      responses:
        "200": {description: A single-use link., content: {application/json: {schema: {$ref: "#/components/schemas/RecoveryLink"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/members/{member}/sessions:
    parameters:
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The member's ID.}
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
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The member's ID.}
      - {name: session, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The session's ID.}
    delete:
      operationId: endSession
      summary: End one session.
      responses:
        "200": {description: The number of sessions ended., content: {application/json: {schema: {$ref: "#/components/schemas/EndedSessions"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/members/{member}/tokens:
    parameters:
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The member's ID.}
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
      - {name: token, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: "The token's ID, not its secret."}
    get:
      operationId: showToken
      summary: Get a token, without its secret.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Token"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tokens/{token}/rotate:
    parameters:
      - {name: token, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: "The token's ID, not its secret."}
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
      - {name: token, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: "The token's ID, not its secret."}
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
      parameters:
        - $ref: "#/components/parameters/query_limit-whole"
        - $ref: "#/components/parameters/query_cursor"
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
      - {name: plan, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The plan's ID.}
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
    post:
      operationId: createProject
      summary: Create a project.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewProject"}}}}
      responses:
        "201": {description: The resource was created., content: {application/json: {schema: {$ref: "#/components/schemas/Project"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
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
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
    get:
      operationId: showLimits
      summary: Get a project's quotas, quota usage and rate limits.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Limits"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/refusals:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
    get:
      operationId: showRefusals
      summary: Get the origins and tokens that any node has recently refused.
      responses:
        "200": {description: "The refusals, newest first.", content: {application/json: {schema: {$ref: "#/components/schemas/Refusals"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/protection:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
    get:
      operationId: showFilter
      summary: Get the request filter's rules and their matches since this node started.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Filter"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/usage:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/PlayersRow"}, description: One row for each day.}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/players/retention:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/RetentionRow"}, description: One row for the new players of each day or week.}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/activity:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/ActivityRow"}, description: One row for each day or hour.}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/trends:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
    get:
      operationId: showTrends
      summary: Get the growth or decline of the busiest leaderboards.
      parameters:
        - {$ref: "#/components/parameters/query_limit", description: The number of leaderboards in the report.}
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/TrendsRow"}, description: One row for each leaderboard.}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/leaderboards/{leaderboard}/activity:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
      - {name: leaderboard, in: path, required: true, schema: {type: string}, description: The leaderboard's ID.}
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
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/LeaderboardActivityRow"}, description: One row for each day or hour.}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/leaderboards/{leaderboard}/distribution:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
      - {name: leaderboard, in: path, required: true, schema: {type: string}, description: The leaderboard's ID.}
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
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/DistributionsRow"}, description: One row for each day.}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/meters:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/MetersRow"}, description: One row for each day.}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/meters/keys:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/KeyMetersRow"}, description: One row for each day and API key.}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/plans/{plan}/prices:
    parameters:
      - {name: plan, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The plan's ID.}
    get:
      operationId: listPrices
      summary: List a plan's price versions.
      parameters:
        - $ref: "#/components/parameters/query_limit-whole"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: A page of results.
          content:
            application/json: {schema: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/PriceVersion"}, description: The versions of the plan's prices.}, next: {$ref: "#/components/schemas/Cursor"}}}}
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
      - {name: plan, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The plan's ID.}
    post:
      operationId: previewPrices
      summary: Preview what the plan's tenants would have paid last month, or in `month`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Prices"}}}}
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/PreviewPricesRow"}, description: One row for each tenant.}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/statements/{month}:
    parameters:
      - {name: month, in: path, required: true, schema: {type: string, pattern: "^([0-9]{4}-[0-9]{2}|current|last)$"}, description: "A month such as `2026-11`, `current` or `last`."}
    get:
      operationId: listMonth
      summary: List all tenants' statements for a month.
      parameters:
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/StatementRow"}, description: One row for each tenant.}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/statements:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
    get:
      operationId: listStatements
      summary: List a tenant's statements, newest first.
      parameters:
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/StatementRow"}, description: One row for each month.}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/statements/{month}:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
      - {name: month, in: path, required: true, schema: {type: string, pattern: "^([0-9]{4}-[0-9]{2}|current|last)$"}, description: "A month such as `2026-11`, `current` or `last`."}
    get:
      operationId: showStatement
      summary: Get a statement in a given `format`, or export a date range of usage for a billing provider.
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
      - {name: month, in: path, required: true, schema: {type: string, pattern: "^([0-9]{4}-[0-9]{2}|current|last)$"}, description: "A month such as `2026-11`, `current` or `last`."}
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
    get:
      operationId: showBudgets
      summary: Get a tenant's budgets and how much of each is used.
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/Budget"}, description: "The budgets, with this month's use."}}}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setBudgets
      summary: Replace a tenant's budgets. Each has either an `amount`, or a `meter` and a `quantity`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Budgets"}}}}
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/Budget"}, description: "The budgets, with this month's use."}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/offers:
    get:
      operationId: listOffers
      summary: List the plans that owners can choose, cheapest first.
      parameters:
        - $ref: "#/components/parameters/query_limit-whole"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: A page of results.
          content:
            application/json: {schema: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Offer"}, description: The offered plans.}, next: {$ref: "#/components/schemas/Cursor"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/plans/{plan}/offer:
    parameters:
      - {name: plan, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The plan's ID.}
    put:
      operationId: setOffer
      summary: Let owners choose a plan.
      requestBody: {required: true, content: {application/json: {schema: {type: object, additionalProperties: false, properties: {stripe_prices: {type: array, maxItems: 10, items: {type: string, maxLength: 255}, description: The IDs of the Stripe prices that a subscription to the plan consists of.}}}}}}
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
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
      requestBody: {required: true, content: {application/json: {schema: {type: object, additionalProperties: false, required: [plan], properties: {plan: {$ref: "#/components/schemas/ID", description: The ID of an offered plan.}}}}}}
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Subscription"}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/subscription/portal:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
    post:
      operationId: openPortal
      summary: Create a short-lived link to Stripe's billing portal.
      responses:
        "200":
          description: The current state of the resource.
          content:
            application/json: {schema: {type: object, required: [url], properties: {url: {type: string, description: The link to open in a browser.}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/anomalies:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
    get:
      operationId: listProjectAnomalies
      summary: List a project's anomalies, newest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/AnomalyPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/events:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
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
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
    get:
      operationId: showProjectFeed
      summary: Get the lag and gaps of a project's score events.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/ProjectFeed"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/webhooks:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
    get:
      operationId: listEndpoints
      summary: List a project's webhooks, with their status and last week's delivery counts.
      parameters:
        - $ref: "#/components/parameters/query_limit-whole"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/EndpointPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createEndpoint
      summary: Create a webhook for future events.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewEndpoint"}}}}
      responses:
        "201": {description: The resource was created., content: {application/json: {schema: {$ref: "#/components/schemas/FreshEndpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/webhooks/{webhook}:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
      - {name: webhook, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The webhook's ID.}
    get:
      operationId: showEndpoint
      summary: Get a webhook, without its secret.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeEndpoint
      summary: Update a webhook's URL or event selection.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/EndpointChange"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteEndpoint
      summary: Delete a webhook and stop its deliveries.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: The deletion succeeded., content: {application/json: {schema: {$ref: "#/components/schemas/DeletedEndpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/webhooks/{webhook}/rotate:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
      - {name: webhook, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The webhook's ID.}
    post:
      operationId: rotateEndpoint
      summary: Rotate the signing secret. The old secret stays valid for `overlap_seconds`.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Rotation"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/FreshEndpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/webhooks/{webhook}/pause:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
      - {name: webhook, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The webhook's ID.}
    post:
      operationId: pauseEndpoint
      summary: Pause deliveries. Events are queued in the meantime.
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/webhooks/{webhook}/resume:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
      - {name: webhook, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The webhook's ID.}
    post:
      operationId: resumeEndpoint
      summary: Resume deliveries.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Resumption"}}}}
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/webhooks/{webhook}/test:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
      - {name: webhook, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The webhook's ID.}
    post:
      operationId: testEndpoint
      summary: Send a test event with the current ranking.
      description: The event is `result.settled` if the webhook lists that type and the leaderboard has a window, and otherwise `season.closed`. A verifier that subscribes to neither gets a test `run.pending` instead.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/EndpointTest"}}}}
      responses:
        "200": {description: The event is queued for delivery., content: {application/json: {schema: {$ref: "#/components/schemas/Delivery"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/webhooks/{webhook}/replay:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
      - {name: webhook, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The webhook's ID.}
    post:
      operationId: replayEvents
      summary: Resend past events, up to about 100,000 per request.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/EventReplay"}}}}
      responses:
        "200": {description: The number of matching events. `done` is false for a dry run., content: {application/json: {schema: {$ref: "#/components/schemas/ReplayedEvents"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/webhooks/{webhook}/deliveries:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
      - {name: webhook, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The webhook's ID.}
    get:
      operationId: listDeliveries
      summary: List a webhook's deliveries, newest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_state"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/DeliveryPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/webhooks/{webhook}/deliveries/{event}:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
      - {name: webhook, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The webhook's ID.}
      - {name: event, in: path, required: true, schema: {$ref: "#/components/schemas/EventID"}, description: The ID of the delivered event.}
    get:
      operationId: showDelivery
      summary: Get a delivery. `tried` lists all attempts, each with its time (`at`) and the response (`answer`).
      responses:
        "200": {description: The current state of the resource., content: {application/json: {schema: {$ref: "#/components/schemas/TriedDelivery"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/webhooks/{webhook}/deliveries/{event}/retry:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
      - {name: webhook, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The webhook's ID.}
      - {name: event, in: path, required: true, schema: {$ref: "#/components/schemas/EventID"}, description: The ID of the delivered event.}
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
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/AnomalyPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/diagnostics:
    get:
      operationId: listDiagnostics
      summary: List the live nodes with the faults that their health checks report.
      parameters:
        - $ref: "#/components/parameters/query_limit-whole"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/DiagnosisPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/slow-log:
    get:
      operationId: listSlowSteps
      summary: List the slow steps of this node's event loops, newest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/SlowStepPage"}}}}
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
      parameters:
        - $ref: "#/components/parameters/query_limit-whole"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/NodePage"}}}}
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
      parameters:
        - $ref: "#/components/parameters/query_limit-whole"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/ShardPage"}}}}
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
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: "The record headers. A record's `number` is its sequence number within the shard, and its `position` is its offset in the log.", content: {application/json: {schema: {$ref: "#/components/schemas/LogInspection"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/log/consumers:
    get:
      operationId: listConsumers
      summary: List the log's durable consumers.
      parameters:
        - $ref: "#/components/parameters/query_limit-whole"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/ConsumerPage"}}}}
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
        - $ref: "#/components/parameters/query_limit-whole"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/CheckpointPage"}}}}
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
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
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The tenant's ID.}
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
      parameters:
        - $ref: "#/components/parameters/query_limit-whole"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/RegionsStatus"}}}}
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
        "200": {description: Whether the move is complete., content: {application/json: {schema: {type: object, required: [done], properties: {done: {type: boolean, description: Whether the move is complete.}}}}}}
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
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}, description: The project's ID.}
    post:
      operationId: restorePart
      summary: Perform a step of `laurel backups restore-part`, or describe the destination if the body is empty. Operator only.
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
                  state: {enum: ["off", damaged, failing, missing, behind, ok], description: "`ok`, or the most serious fault."}
                  location: {type: [string, "null"], description: "The folder or bucket of the backup, or null if there is none."}
                  encrypted: {type: boolean, description: Whether the backup is encrypted.}
                  age_seconds: {type: [integer, "null"], description: The time since `complete_until`.}
                  restorable_from: {type: [string, "null"], format: date-time, description: "The earliest time that `--at` accepts."}
                  restorable_until: {type: [string, "null"], format: date-time, description: The latest time that `--at` accepts. An idle node advances it once a minute.}
                  complete_until: {type: [string, "null"], format: date-time, description: The backup has every write that was acknowledged before this time.}
                  copy: {type: boolean, description: "Whether the installation was restored with `--as-copy`, which turns backups off."}
                  last_base: {type: [string, "null"], format: date-time, description: When the latest full copy was made.}
                  last_verification: {type: [string, "null"], format: date-time, description: When the backup was last verified.}
                  problems: {type: array, items: {type: string}, description: "What is wrong with the backup, for people to read."}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/backup/shards/{shard}:
    parameters:
      - {name: shard, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 4095}, description: The shard's number.}
    get:
      operationId: backUpCheckpoint
      summary: Download a shard's newest checkpoint. If the log doesn't continue from this node's checkpoint, another node's is returned.
      responses:
        "200": {description: A stream of framed checkpoint pieces. Errors during the transfer are reported at the end., content: {application/octet-stream: {}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/backup/logs/{group}:
    parameters:
      - {name: group, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 63}, description: The number of the log.}
    get:
      operationId: backUpRecords
      summary: Download one log's records, up to the latest durable one.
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
    query_limit: {name: limit, in: query, description: The maximum number of items on the page., schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
    query_limit-whole: {name: limit, in: query, description: The maximum number of items on the page. Defaults to all., schema: {type: integer, minimum: 1, maximum: 1000}}
    query_cursor: {name: cursor, in: query, description: The `next` value from the previous page., schema: {type: string}}
    query_all:
      name: all
      in: query
      description: Whether to include deleted, removed, revoked and expired records.
      schema: {type: boolean, default: false}
    query_since: {name: since, in: query, description: The earliest event time to include., schema: {type: string, format: date-time}}
    query_type: {name: type, in: query, description: A comma-separated list of event types to include., schema: {type: string}}
    query_leaderboard: {name: leaderboard, in: query, description: Filters events by leaderboard., schema: {type: string}}
    query_user: {name: user, in: query, description: Filters events by player., schema: {type: string}}
    query_state: {name: state, in: query, description: Filters deliveries by state., schema: {enum: [waiting, delivered, failed]}}
    query_tenant: {name: tenant, in: query, description: Lists only what belongs to this tenant., schema: {$ref: "#/components/schemas/ID"}}
    query_from: {name: from, in: query, description: "The first day, in UTC or, for analytics, in the project's time zone. The default range is 30 days for usage, 28 for analytics, 42 for retention and 1 for hourly data.", schema: {type: string, format: date}}
    query_days: {name: days, in: query, description: "The number of days, as an alternative to `from`.", schema: {type: integer, minimum: 1, maximum: 400}}
    query_step: {name: step, in: query, description: "The interval. `hour` applies only to activity, and `week` only to retention.", schema: {enum: [day, hour, week], default: day}}
    query_format: {name: format, in: query, description: Formats other than `json` and `csv` apply only to a single statement., schema: {enum: [json, csv, html, pdf, stripe-meter, lago, cloudevents], default: json}}
    query_customer: {name: customer, in: query, description: The tenant's ID at the billing provider. Required for Stripe., schema: {type: string, maxLength: 200}}
    query_to: {name: to, in: query, description: The last day. Defaults to today., schema: {type: string, format: date}}
    query_position: {name: position, in: query, description: The log offset to start from. Defaults to the start of the log., schema: {type: integer, minimum: 0}}
    query_shard: {name: shard, in: query, description: The shard number., schema: {type: integer, minimum: 0, maximum: 65535}}
    path_node: {name: node, in: path, required: true, schema: {$ref: "#/components/schemas/NodeReference"}, description: The node's ID or name.}
    path_shard: {name: shard, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 65535}, description: The shard's number.}
    path_region: {name: region, in: path, required: true, schema: {type: string, maxLength: 32}, description: The region's name.}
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
    Cursor: {type: [string, "null"], description: "The `cursor` of the next page, or null after the last."}
    Count: {type: [integer, "null"], minimum: 0, description: Null means unlimited.}
    Counts: {type: object, additionalProperties: {type: integer}}
    Rate:
      type: [object, "null"]
      additionalProperties: false
      required: [requests, seconds, burst]
      properties:
        requests: {type: integer, minimum: 1, maximum: 10000000, description: The number of requests allowed in each period.}
        seconds: {type: integer, minimum: 1, maximum: 86400, description: The length of the period.}
        burst: {type: integer, minimum: 1, maximum: 10000000, description: The number of requests allowed at once.}
    Role: {enum: [owner, admin, developer, moderator, viewer]}
    Scopes: {type: array, minItems: 1, uniqueItems: true, description: "`publishable` must be the only scope, and can't be added or removed later.", items: {enum: [read, write, admin, publishable]}}
    Leaderboards: {type: [array, "null"], maxItems: 100, items: {type: string}, description: Null means all leaderboards.}
    NewName: {type: object, additionalProperties: false, required: [name], properties: {name: {$ref: "#/components/schemas/Name", description: The new name.}}}
    NewTenant:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        id: {$ref: "#/components/schemas/ID", description: "An ID of your choice, which makes a retry safe. Without one, Laurel makes it up."}
        name: {$ref: "#/components/schemas/Name", description: The studio's name.}
        plan: {$ref: "#/components/schemas/ID", description: The ID of the new tenant's plan.}
    PlanChoice: {type: object, additionalProperties: false, required: [plan], properties: {plan: {$ref: "#/components/schemas/ID", description: The plan's ID.}}}
    ScriptsChoice: {type: object, additionalProperties: false, required: [allowed], properties: {allowed: {type: boolean, description: Whether the tenant's projects may run Lua scripts.}}}
    Tenant:
      type: object
      required: [id, name, plan, status, scripts, created_at, version]
      properties:
        id: {$ref: "#/components/schemas/ID", description: The tenant's ID.}
        name: {$ref: "#/components/schemas/Name", description: The studio's name.}
        plan: {$ref: "#/components/schemas/ID", description: The plan's ID.}
        status: {enum: [active, suspended, deleted], description: "A suspended tenant keeps its data, but its requests are refused."}
        scripts: {type: boolean, description: "Whether its projects may run Lua scripts. Initially true only for the tenant `default`."}
        unpublished: {type: array, items: {type: string}, description: "After an undeletion, the slugs of public pages that other projects have taken."}
        created_at: {$ref: "#/components/schemas/Time", description: When it was created.}
        version: {$ref: "#/components/schemas/Version"}
    NewProject:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        id: {$ref: "#/components/schemas/ID", description: "An ID of your choice, which makes a retry safe. Without one, Laurel makes it up."}
        name: {$ref: "#/components/schemas/Name", description: The name that the dashboard shows.}
        environment: {enum: [live, test], default: live, description: Whether it is a game's live or test side. Only a test project has clocks and generated players.}
    Project:
      type: object
      required: [id, tenant, name, environment, status, created_at, version]
      properties:
        id: {$ref: "#/components/schemas/ID", description: The project's ID.}
        tenant: {$ref: "#/components/schemas/ID", description: The tenant's ID.}
        name: {$ref: "#/components/schemas/Name", description: The name that the dashboard shows.}
        environment: {enum: [live, test], description: Whether it is a game's live or test side. Only a test project has clocks and generated players.}
        status: {enum: [active, deleted], description: Whether the project is in use or deleted.}
        deleted_at: {$ref: "#/components/schemas/Time", description: Only in the list of deleted projects.}
        expires_at: {$ref: "#/components/schemas/Time", description: Only in the list of deleted projects.}
        unpublished: {type: array, items: {type: string}, description: "After an undeletion, the slugs of public pages that other projects have taken."}
        created_at: {$ref: "#/components/schemas/Time", description: When it was created.}
        version: {$ref: "#/components/schemas/Version"}
    Settings:
      type: object
      additionalProperties: false
      description: In a patch, null removes a value or resets it to the default.
      properties:
        rate: {$ref: "#/components/schemas/Rate", description: The rate limit of the whole project. It can't exceed the plan's.}
        key_rate: {$ref: "#/components/schemas/Rate", description: The rate limit of each API key that has none of its own.}
        user_rate: {$ref: "#/components/schemas/Rate", description: The rate limit of each player with a token.}
        address_rate: {$ref: "#/components/schemas/Rate", description: The rate limit of each IP address.}
        fair_shares: {type: boolean, description: Each player and address gets only a share of the plan. New projects have it on.}
        cors_origins: {type: array, maxItems: 100, items: {type: string}, description: "The origins whose pages may call the API, such as `https://play.example`, or `*`."}
        allowed_addresses: {type: array, maxItems: 1000, items: {type: string}, description: "If any are listed, only these IP addresses and ranges may call the API."}
        denied_addresses: {type: array, maxItems: 1000, items: {type: string}, description: The IP addresses and ranges that are refused.}
        filter:
          description: "The request filter, which looks for attack patterns."
          type: object
          additionalProperties: false
          properties:
            mode: {enum: ["off", detect, block], default: detect, description: "`detect` counts matches, `block` also refuses them, and `off` skips the checks."}
            threshold: {type: integer, minimum: 1, maximum: 100, default: 5, description: The sum of the rules' scores at which a text matches.}
            disabled_rules: {type: array, items: {type: string}, description: The IDs of the rules to skip.}
        player_tokens:
          description: How to verify the player tokens that your server signs.
          type: [object, "null"]
          additionalProperties: false
          properties:
            issuer: {type: string, maxLength: 512, description: "The `iss` claim that tokens must have."}
            audience: {type: string, maxLength: 512, description: "The `aud` claim that tokens must have."}
            lifetime_seconds_max: {type: integer, minimum: 1, maximum: 31536000, default: 86400, description: The longest that a token may be valid.}
            offline_seconds_max: {type: integer, minimum: 0, maximum: 31536000, default: 604800, description: "The maximum offline age: how far a player token can backdate a score."}
            keys: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/TokenKey"}, description: The keys that verify the tokens' signatures.}
            key_set_url: {type: string, format: uri, maxLength: 2000, description: The address of a JSON Web Key Set with the public keys.}
        issuers: {type: [array, "null"], maxItems: 10, items: {$ref: "#/components/schemas/LoginIssuer"}, description: The identity providers whose ID tokens sign players in.}
        steam:
          description: Lets players sign in with a Steam ticket.
          type: [object, "null"]
          additionalProperties: false
          properties:
            app_id: {type: integer, minimum: 1, maximum: 4294967295, description: The game's Steam app ID.}
            web_api_key: {type: string, maxLength: 64, writeOnly: true, description: Your publisher key for Steam's Web API. It is never returned.}
            identity: {type: string, maxLength: 64, default: laurel, description: "The argument that the game passes to `GetAuthTicketForWebApi`."}
            url: {type: string, format: uri, maxLength: 2000, description: Replaces the address of Steam's Web API.}
        sessions:
          description: Sign-in with a publishable key.
          type: [object, "null"]
          additionalProperties: false
          properties:
            guests: {type: boolean, default: true, description: Whether players can sign in as new guests.}
            token_seconds: {type: integer, minimum: 1, maximum: 86400, default: 3600, description: How long a session's token is valid.}
            guest_rate: {$ref: "#/components/schemas/Rate", description: The limit of new guests for each address.}
            account_rate: {$ref: "#/components/schemas/Rate", description: "Each address's limit of links, codes, exports and erasures, counted separately."}
            offline_seconds_max: {type: integer, minimum: 0, maximum: 31536000, description: Defaults to that of player_tokens.}
        names:
          description: The rules for players' display names.
          type: [object, "null"]
          additionalProperties: false
          properties:
            unique: {type: boolean, default: false, description: Whether a name is refused if it looks like another player's.}
            blocked_words: {type: array, maxItems: 2000, items: {type: string, maxLength: 64}, description: The words and phrases that names may not contain.}
            from_metadata: {type: boolean, default: false, description: "Whether a score's `metadata.name` sets the player's name."}
        authoritative_leaderboards: {type: array, maxItems: 1000, items: {type: string}, description: "The leaderboards that refuse scores from player tokens. An ID can end in `*`."}
        submit_secret: {type: [string, "null"], minLength: 32, maxLength: 256, writeOnly: true, description: "If set, scores must be signed with it. It is never returned."}
        history: {enum: [changes, all, none], default: changes, description: "Which events are stored: those of changes, also scores that changed nothing, or none."}
        time_zone: {type: string, default: UTC, description: "The time zone of days in analytics, such as `Europe/Oslo`."}
        history_backpressure: {type: boolean, default: false, description: Rejects scores with 429 when the history is about to drop their events.}
        stop_at_limits: {type: boolean, default: false, description: Whether soft limits also refuse scores and reads.}
        public_boards: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/PublicBoard"}, description: "The public pages, which anybody can read without a key."}
    PublicBoard:
      type: object
      additionalProperties: false
      required: [slug, leaderboard]
      properties:
        slug: {type: string, pattern: "^[a-z0-9-]{1,64}$", description: The page is served at `/b/` followed by this slug.}
        leaderboard: {$ref: "#/components/schemas/ID", description: The leaderboard's ID.}
        title: {type: string, maxLength: 200, description: The page's heading.}
        window: {type: string, maxLength: 64, description: "The window to show, or `all-time`. Defaults to the first window."}
        dimension: {type: string, maxLength: 200, pattern: "^[^:]+:.+$", description: "Shows one value of a dimension, such as `country:NO`."}
        rows: {type: integer, minimum: 1, maximum: 100, default: 10, description: The number of entries shown.}
        colour: {type: string, pattern: "^#[0-9A-Fa-f]{6}$", description: "The page's main colour, such as `#0f3d2e`."}
        accent: {type: string, pattern: "^#[0-9A-Fa-f]{6}$", description: The colour of its highlights.}
    LoginIssuer:
      type: object
      additionalProperties: false
      required: [audiences]
      description: Without a preset, it needs a name, an issuer, and keys or a key set.
      properties:
        name: {type: string, maxLength: 32, description: "Its players' IDs are `_NAME:SUBJECT`. Defaults to the preset."}
        preset: {enum: [firebase, supabase, auth0, google, apple, unity], description: "A known provider, whose issuer and keys Laurel fills in."}
        domain: {type: string, maxLength: 253, description: Required for Supabase and Auth0.}
        issuer: {type: string, maxLength: 512, description: "The `iss` claim that tokens must have."}
        audiences: {type: array, minItems: 1, maxItems: 10, items: {type: string, maxLength: 255}, description: "The accepted `aud` claims, such as your app's client IDs."}
        keys: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/TokenKey"}, description: The keys that verify the tokens' signatures.}
        key_set_url: {type: string, format: uri, maxLength: 2000, description: The address of a JSON Web Key Set with the public keys.}
    Caller:
      type: object
      required: [role, member, email, tenant]
      properties:
        role: {type: string, enum: [operator, owner, admin, developer, moderator, viewer], description: "The member's role, or `operator`."}
        member: {type: [string, "null"], description: The member's ID. Null for the operator.}
        email: {type: [string, "null"], description: The member's email address. Null for the operator.}
        tenant: {type: [string, "null"], description: The ID of the member's tenant. Null for the operator.}
    ProjectAccess:
      type: object
      required: [url, token, expires_at]
      properties:
        url: {type: string, description: The address of the HTTP API.}
        token: {type: [string, "null"], description: Null for the operator.}
        expires_at: {type: [string, "null"], format: date-time, description: When the token stops working. Null for the operator.}
    Refusals:
      type: object
      required: [refusals, unattributed, complete]
      properties:
        refusals: {type: array, maxItems: 40, items: {$ref: "#/components/schemas/AccessRefusal"}, description: The project's refused origins and tokens.}
        unattributed: {type: array, maxItems: 40, items: {$ref: "#/components/schemas/AccessRefusal"}, description: Requests that named no project. Empty for members.}
        complete: {type: boolean, description: False if a node didn't respond.}
    Traffic:
      type: object
      required: [players, addresses, refusals, complete]
      properties:
        players: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/HeavyCaller"}, description: The players with the most traffic.}
        addresses: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/HeavyCaller"}, description: Empty for viewers.}
        refusals: {type: array, items: {$ref: "#/components/schemas/RefusalCount"}, description: "The refused requests, by reason."}
        complete: {type: boolean, description: False if a node didn't respond.}
    HeavyCaller:
      type: object
      required: [requests, scores, bytes, refused, last_at]
      properties:
        user: {type: string, description: Only for players.}
        address: {type: string, description: "Only for addresses. With IPv6, a /48."}
        requests: {type: integer, description: The number of their requests.}
        scores: {type: integer, description: Without the refused ones.}
        bytes: {type: integer, description: Of their metadata and attachments.}
        refused: {type: integer, description: "Requests, and scores of batches."}
        last_at: {$ref: "#/components/schemas/Time", description: The time of their latest request.}
    RefusalCount:
      type: object
      required: [code, detail, count, last_at]
      properties:
        code: {type: string, description: An error code of the HTTP API.}
        detail: {type: string, description: "The reason, for people to read."}
        count: {type: integer, description: The number of such refusals.}
        last_at: {$ref: "#/components/schemas/Time", description: The time of the latest one.}
    AccessRefusal:
      type: object
      required: [kind, detail, count, last_at]
      properties:
        kind: {enum: [origin, token], description: Whether a browser's origin or a token was refused.}
        detail: {type: string, description: "The origin, or why the token or ticket was refused."}
        count: {type: integer, description: The number of such refusals.}
        last_at: {$ref: "#/components/schemas/Time", description: The time of the latest one.}
    TokenKey:
      type: object
      additionalProperties: false
      required: [algorithm]
      properties:
        id: {type: string, maxLength: 255, description: "Matches the `kid` in a token's header."}
        algorithm: {enum: [HS256, ES256, RS256], description: The signature algorithm.}
        material: {type: string, maxLength: 4096, description: "At least 32 base64-encoded bytes, or a PEM public key. Secrets are never returned."}
    ShownSettings:
      type: object
      required: [project, settings, hidden, version]
      properties:
        project: {$ref: "#/components/schemas/ID", description: The project's ID.}
        settings: {$ref: "#/components/schemas/Settings"}
        hidden: {type: array, items: {type: string}, description: The paths of secrets that are set but omitted from the response.}
        version: {$ref: "#/components/schemas/Version"}
    Limits:
      type: object
      required: [project, plan, quota, rates, use, version]
      properties:
        project: {$ref: "#/components/schemas/ID", description: The project's ID.}
        plan: {$ref: "#/components/schemas/ID", description: The plan's ID.}
        quota: {$ref: "#/components/schemas/Quota", description: The plan's limits.}
        rates: {type: object, additionalProperties: {$ref: "#/components/schemas/Rate"}, description: "The rate limits in force, by what they apply to."}
        use: {$ref: "#/components/schemas/Counts", description: How much of each limit is used.}
        version: {$ref: "#/components/schemas/Version"}
    Filter:
      type: object
      required: [project, mode, threshold, rules, version]
      properties:
        project: {$ref: "#/components/schemas/ID", description: The project's ID.}
        mode: {type: string, enum: ["off", detect, block], description: "`detect` counts matches, `block` also refuses them, and `off` skips the checks."}
        threshold: {type: integer, description: The sum of the rules' scores at which a text matches.}
        rules:
          description: "All rules, with their matches."
          type: array
          items:
            type: object
            required: [id, title, score, enabled, reported, refused]
            properties:
              id: {type: string, description: "The rule's ID, as in `disabled_rules`."}
              title: {type: string, description: What the rule detects.}
              score: {type: integer, description: What a match adds toward the threshold.}
              enabled: {type: boolean, description: False if the project has disabled it.}
              reported: {type: integer, description: The number of matches that were only counted.}
              refused: {type: integer, description: The number of matches that were refused.}
        version: {$ref: "#/components/schemas/Version"}
    NewMember:
      type: object
      additionalProperties: false
      required: [email, role]
      properties:
        email: {type: string, maxLength: 254, description: The member's email address.}
        role: {$ref: "#/components/schemas/Role", description: The member's role in the tenant.}
    RoleChoice: {type: object, additionalProperties: false, required: [role], properties: {role: {$ref: "#/components/schemas/Role", description: The member's role in the tenant.}}}
    Member:
      type: object
      required: [id, tenant, email, role, status, created_at, version]
      properties:
        id: {$ref: "#/components/schemas/ID", description: The member's ID.}
        tenant: {$ref: "#/components/schemas/ID", description: The tenant's ID.}
        email: {type: string, description: The member's email address.}
        role: {$ref: "#/components/schemas/Role", description: The member's role in the tenant.}
        status: {enum: [active, removed], description: A removed member has no access.}
        created_at: {$ref: "#/components/schemas/Time", description: When it was created.}
        version: {$ref: "#/components/schemas/Version"}
    NewCustomer:
      type: object
      additionalProperties: false
      required: [email, studio]
      properties:
        email: {type: string, maxLength: 254, description: The email address of the studio's first owner.}
        studio: {$ref: "#/components/schemas/Name", description: The studio's name.}
        plan: {$ref: "#/components/schemas/ID", description: The ID of the new tenant's plan.}
    Invitation:
      type: object
      required: [id, email, tenant, studio, plan, role, created_at, expires_at]
      properties:
        id: {$ref: "#/components/schemas/ID", description: The invitation's ID.}
        email: {type: string, description: The address that was invited.}
        tenant: {type: [string, "null"], description: Null if accepting creates the tenant.}
        studio: {$ref: "#/components/schemas/Name", description: The studio's name.}
        plan: {type: [string, "null"], description: The new tenant's plan. Null if the tenant exists.}
        role: {$ref: "#/components/schemas/Role", description: The role that accepting gives.}
        created_at: {$ref: "#/components/schemas/Time", description: When it was created.}
        expires_at: {$ref: "#/components/schemas/Time", description: When the link stops working.}
    FreshInvitation:
      allOf:
        - {$ref: "#/components/schemas/Invitation"}
        - type: object
          required: [mailed]
          properties:
            mailed: {type: boolean, description: Whether Laurel has emailed the link.}
            url: {type: string, description: The link to pass on. Present only if it wasn't mailed.}
    InvitationPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Invitation"}, description: The invitations of this page.}, next: {$ref: "#/components/schemas/Cursor"}}}
    MemberAccount:
      type: object
      required: [exists, verified, password, second_factor]
      properties:
        exists: {type: boolean, description: False if the member has only tokens.}
        verified: {type: boolean, description: Whether the email address is confirmed.}
        password: {type: boolean, description: Whether the account has a password.}
        second_factor: {type: boolean, description: Whether two-factor authentication is on.}
    RecoveryLink: {type: object, required: [email, url, expires_at], properties: {email: {type: string, description: The member's email address.}, url: {type: string, description: The link to pass on to the member.}, expires_at: {$ref: "#/components/schemas/Time", description: When the link stops working.}}}
    Session:
      type: object
      required: [id, address, user_agent, created_at, last_used_at, expires_at]
      properties:
        id: {$ref: "#/components/schemas/ID", description: The session's ID.}
        address: {type: string, description: The IP address that signed in.}
        user_agent: {type: string, description: The browser that signed in.}
        created_at: {$ref: "#/components/schemas/Time", description: When the member signed in.}
        last_used_at: {$ref: "#/components/schemas/Time", description: When the session was last used.}
        expires_at: {$ref: "#/components/schemas/Time", description: When the session ends.}
    SessionPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Session"}, description: The sessions of this page.}, next: {$ref: "#/components/schemas/Cursor"}}}
    EndedSessions: {type: object, required: [ended], properties: {ended: {type: integer, minimum: 0, description: The number of sessions that were ended.}}}
    NewToken:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {$ref: "#/components/schemas/Name", description: A label that says what the token is for.}
        expires_at: {$ref: "#/components/schemas/OptionalTime", description: "When it stops working, or null for never."}
    Token:
      type: object
      required: [id, member, name, hint, status, created_at, expires_at, revoked_at, replaced_by, version, created_by, sponsors]
      properties:
        id: {$ref: "#/components/schemas/ID", description: "The token's ID, which isn't secret."}
        member: {$ref: "#/components/schemas/ID", description: The member's ID.}
        name: {$ref: "#/components/schemas/Name", description: A label that says what the token is for.}
        hint: {type: string, description: The first characters of the token.}
        status: {enum: [active, replaced, expired, revoked], description: "A `replaced` one was rotated, and works until `expires_at`."}
        created_at: {$ref: "#/components/schemas/Time", description: When it was created.}
        expires_at: {$ref: "#/components/schemas/OptionalTime", description: "When it stops working, or null for never."}
        revoked_at: {$ref: "#/components/schemas/OptionalTime", description: "When it was revoked, or null."}
        replaced_by: {type: [string, "null"], description: "The ID of its successor, if it was rotated."}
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
        name: {$ref: "#/components/schemas/Name", description: A label that says what the key is for.}
        scopes: {$ref: "#/components/schemas/Scopes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
        rate: {$ref: "#/components/schemas/Rate", description: "The key's own rate limit, or null for the project's `key_rate`."}
        expires_at: {$ref: "#/components/schemas/OptionalTime", description: "When it stops working, or null for never."}
    KeyChange:
      type: object
      additionalProperties: false
      properties:
        name: {$ref: "#/components/schemas/Name", description: A label that says what the key is for.}
        scopes: {$ref: "#/components/schemas/Scopes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
        rate: {$ref: "#/components/schemas/Rate", description: "The key's own rate limit, or null for the project's `key_rate`."}
        expires_at: {$ref: "#/components/schemas/OptionalTime", description: "When it stops working, or null for never."}
    StatusReason:
      type: object
      additionalProperties: false
      properties: {reason: {type: string, minLength: 1, maxLength: 1000, description: Emailed to the tenant's owners and admins.}}
    Rotation:
      type: object
      additionalProperties: false
      properties: {overlap_seconds: {type: integer, minimum: 0, maximum: 2592000, default: 86400, description: How long the old secret keeps working.}}
    Key:
      type: object
      required: [id, project, name, hint, status, scopes, leaderboards, rate, created_at, expires_at, revoked_at, replaced_by, last_used_at, version]
      properties:
        id: {$ref: "#/components/schemas/ID", description: "The API key's ID, which isn't secret."}
        project: {$ref: "#/components/schemas/ID", description: The project's ID.}
        name: {$ref: "#/components/schemas/Name", description: A label that says what the key is for.}
        hint: {type: string, description: The first characters of the key.}
        status: {enum: [active, replaced, expired, revoked], description: "A `replaced` one was rotated, and works until `expires_at`."}
        scopes: {$ref: "#/components/schemas/Scopes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
        rate: {$ref: "#/components/schemas/Rate", description: "The key's own rate limit, or null for the project's `key_rate`."}
        created_at: {$ref: "#/components/schemas/Time", description: When it was created.}
        expires_at: {$ref: "#/components/schemas/OptionalTime", description: "When it stops working, or null for never."}
        revoked_at: {$ref: "#/components/schemas/OptionalTime", description: "When it was revoked, or null."}
        replaced_by: {type: [string, "null"], description: "The ID of its successor, if it was rotated."}
        last_used_at: {$ref: "#/components/schemas/OptionalTime", description: "About when the key was last used, or null if never."}
        version: {$ref: "#/components/schemas/Version"}
    FreshKey:
      allOf:
        - $ref: "#/components/schemas/Key"
        - type: object
          required: [key]
          properties: {key: {type: string, description: The secret key. It is returned only once.}}
    EventID: {type: string, pattern: "^evt_[A-Za-z0-9_]+$", maxLength: 200}
    EndpointTypes:
      description: The event types to send. If empty, all types are sent except score events, `result.settled`, `top.entered`, `run.pending`, and those of levels and standings. `run.pending` makes the webhook a verifier, whose responses decide runs.
      type: array
      items: {type: string}
    NewEndpoint:
      type: object
      additionalProperties: false
      required: [url]
      properties:
        url: {type: string, maxLength: 2000, description: The HTTPS address that receives the events.}
        types: {$ref: "#/components/schemas/EndpointTypes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
        format: {$ref: "#/components/schemas/EndpointFormat"}
        ordered: {type: boolean, default: true, description: Whether each leaderboard's events are delivered in order.}
        top: {type: integer, minimum: 1, maximum: 1000, default: 10, description: The number of top ranks that trigger `top.entered`.}
    EndpointFormat:
      enum: [standard, discord, slack]
      description: Signed JSON (the default, omitted from responses) or chat messages. Responses omit the secret end of a chat URL.
    EndpointChange:
      type: object
      additionalProperties: false
      properties:
        url: {type: string, maxLength: 2000, description: The HTTPS address that receives the events.}
        types: {$ref: "#/components/schemas/EndpointTypes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
        format: {$ref: "#/components/schemas/EndpointFormat"}
        ordered: {type: boolean, description: Whether each leaderboard's events are delivered in order.}
        top: {type: integer, minimum: 1, maximum: 1000, description: "The number of top ranks that trigger `top.entered`."}
    Endpoint:
      type: object
      required: [id, project, url, types, leaderboards, ordered, status, paused_at, pause_reason, failing_since, old_secret_until, created_at, last_week, version]
      properties:
        id: {$ref: "#/components/schemas/ID", description: The webhook's ID.}
        project: {$ref: "#/components/schemas/ID", description: The project's ID.}
        url: {type: string, description: The HTTPS address that receives the events.}
        types: {$ref: "#/components/schemas/EndpointTypes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
        format: {$ref: "#/components/schemas/EndpointFormat"}
        ordered: {type: boolean, description: Whether each leaderboard's events are delivered in order.}
        top: {type: integer, minimum: 1, maximum: 1000, description: "The number of top ranks that trigger `top.entered`."}
        status: {enum: [active, paused], description: "While a webhook is paused, its events are queued."}
        paused_at: {$ref: "#/components/schemas/OptionalTime", description: "When it was paused, or null."}
        pause_reason: {enum: [gone, failing, asked, null], description: "`gone` after a 410, `failing` after five days of failures, or `asked` by a member."}
        failing_since: {$ref: "#/components/schemas/OptionalTime", description: "When the current series of failures began, or null."}
        old_secret_until: {$ref: "#/components/schemas/OptionalTime", description: "After a rotation, until when events are also signed with the old secret."}
        created_at: {$ref: "#/components/schemas/Time", description: When it was created.}
        last_week:
          description: The deliveries of the last seven days.
          type: object
          required: [waiting, delivered, failed]
          properties: {waiting: {type: integer, description: The number that are queued or being retried.}, delivered: {type: integer, description: The number that succeeded.}, failed: {type: integer, description: The number that were given up.}}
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
        items: {type: array, items: {$ref: "#/components/schemas/Endpoint"}, description: The webhooks of this page.}
        next: {$ref: "#/components/schemas/Cursor"}
    DeletedEndpoint:
      type: object
      required: [id, status]
      properties: {id: {$ref: "#/components/schemas/ID", description: The webhook's ID.}, status: {const: deleted, description: "Always `deleted`."}}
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
        from: {$ref: "#/components/schemas/Time", description: The time of the earliest event to resend.}
        to: {$ref: "#/components/schemas/Time", description: The time of the latest event to resend.}
        types: {$ref: "#/components/schemas/EndpointTypes"}
        only_failed: {type: boolean, default: false, description: Whether to resend only events whose delivery has failed.}
        dry_run: {type: boolean, default: false, description: "If true, returns what would happen, and changes nothing."}
    ReplayedEvents:
      type: object
      required: [events, done]
      properties: {events: {type: integer, description: The number of matching events.}, done: {type: boolean, description: "False if nothing was changed, as in a dry run."}}
    DeliveryResult:
      type: object
      required: [status, milliseconds, problem]
      properties:
        status: {type: [integer, "null"], description: "The HTTP status. Null if there was no response, in which case `problem` explains why."}
        milliseconds: {type: integer, description: How long the attempt took.}
        problem: {type: [string, "null"], description: "Why the attempt failed, or null."}
    Delivery:
      type: object
      required: [event, type, leaderboard, state, queued_at, attempts, next_attempt, last]
      properties:
        event: {$ref: "#/components/schemas/EventID", description: The event's ID.}
        type: {type: string, description: "The event's type, such as `result.settled`."}
        leaderboard: {type: [string, "null"], description: "The ID of the event's leaderboard, or null if it has none."}
        state: {enum: [waiting, delivered, failed], description: "`waiting` is queued or being retried, and `failed` was given up."}
        queued_at: {$ref: "#/components/schemas/Time", description: When the event was queued.}
        attempts: {type: integer, description: The number of attempts so far.}
        next_attempt: {$ref: "#/components/schemas/OptionalTime", description: "When it is tried next, or null."}
        last: {oneOf: [{$ref: "#/components/schemas/DeliveryResult"}, {type: "null"}], description: "The outcome of the latest attempt, or null before the first."}
    TriedDelivery:
      allOf:
        - $ref: "#/components/schemas/Delivery"
        - type: object
          required: [tried]
          properties:
            tried:
              description: The attempts.
              type: array
              items:
                allOf:
                  - $ref: "#/components/schemas/DeliveryResult"
                  - type: object
                    required: [at, answer]
                    properties: {at: {$ref: "#/components/schemas/Time", description: The time of the attempt.}, answer: {type: string, maxLength: 1024, description: The beginning of the response's body.}}
    DeliveryPage:
      type: object
      required: [items, next]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Delivery"}, description: The deliveries of this page.}
        next: {type: [string, "null"], description: "The `cursor` of the next page, or null after the last."}
    PlayersRow:
      type: object
      required: [day, players, new, returning, players_7d, players_28d]
      properties:
        day: {type: string, description: "The date, such as `2026-11-23`."}
        players: {type: integer, description: The number of players who submitted a score that day.}
        new: {type: integer, description: Those of them who played for the first time.}
        returning: {type: integer, description: Those of them who had played before.}
        players_7d: {type: integer, description: The number of distinct players in the 7 days up to this one.}
        players_28d: {type: integer, description: The number of distinct players in the 28 days up to this one.}
    RetentionRow:
      type: object
      required: [start, players, back_1d, percent_1d, back_7d, percent_7d, back_28d, percent_28d]
      properties:
        start: {type: string, description: "The day, or the first day of the week."}
        players: {type: integer, description: The number of new players.}
        back_1d: {type: [integer, "null"], description: How many of them played one day later. Null until that day has ended.}
        percent_1d: {type: [number, "null"], description: "`back_1d` as a percentage."}
        back_7d: {type: [integer, "null"], description: How many of them played 7 days later. Null until that day has ended.}
        percent_7d: {type: [number, "null"], description: "`back_7d` as a percentage."}
        back_28d: {type: [integer, "null"], description: How many of them played 28 days later. Null until that day has ended.}
        percent_28d: {type: [number, "null"], description: "`back_28d` as a percentage."}
    ActivityRow:
      type: object
      required: [start, scores, changes, new_entries, peak_per_minute]
      properties:
        start: {type: string, description: The day or hour.}
        scores: {type: integer, description: The number of scores that arrived.}
        changes: {type: integer, description: How many of them changed an entry.}
        new_entries: {type: integer, description: How many of them created one.}
        peak_per_minute: {type: integer, description: The number of scores in the busiest minute.}
    TrendsRow:
      type: object
      required: [leaderboard, today, last_7d, previous_7d, change_percent, dying]
      properties:
        leaderboard: {type: string, description: The leaderboard's ID.}
        today: {type: integer, description: The number of scores today.}
        last_7d: {type: integer, description: The number of scores in the seven days that ended yesterday.}
        previous_7d: {type: integer, description: The number in the seven days before those.}
        change_percent: {type: [number, "null"], description: "The change between the two weeks, or null if the earlier had no scores."}
        dying: {type: boolean, description: "Whether the earlier week had at least 50 scores, and the later one fewer than half as many."}
    LeaderboardActivityRow:
      type: object
      required: [start, scores, changes, new_entries, peak_per_minute]
      properties:
        start: {type: string, description: The day or hour.}
        scores: {type: integer, description: The number of scores that arrived.}
        changes: {type: integer, description: How many of them changed an entry.}
        new_entries: {type: integer, description: How many of them created one.}
        peak_per_minute: {type: [integer, "null"], description: "Null, since peaks are counted for the whole project."}
    DistributionsRow:
      type: object
      required: [day, entries, top_1, top_5, top_10, top_25, top_50, top_75, top_90, top_100]
      properties:
        day: {type: string, description: "The date, such as `2026-11-23`."}
        entries: {type: integer, description: The number of all-time entries.}
        top_1: {type: [number, "null"], description: The score needed for the top 1%.}
        top_5: {type: [number, "null"], description: The score needed for the top 5%.}
        top_10: {type: [number, "null"], description: The score needed for the top 10%.}
        top_25: {type: [number, "null"], description: The score needed for the top 25%.}
        top_50: {type: [number, "null"], description: The median score.}
        top_75: {type: [number, "null"], description: The score needed for the top 75%.}
        top_90: {type: [number, "null"], description: The score needed for the top 90%.}
        top_100: {type: [number, "null"], description: The last entry's score.}
    MetersRow:
      type: object
      required: [day, requests, scores, entries, stored_bytes, webhooks]
      properties:
        day: {type: string, description: "The date, such as `2026-11-23`."}
        requests: {type: [integer, "null"], description: The number of admitted HTTP and Redis requests.}
        scores: {type: [integer, "null"], description: The number of accepted or unchanged scores.}
        entries: {type: [integer, "null"], description: The number of entries at the day's last reading.}
        stored_bytes: {type: [integer, "null"], description: The storage at the day's last reading.}
        webhooks: {type: [integer, "null"], description: The number of successful deliveries.}
    KeyMetersRow:
      type: object
      required: [day, key, name, requests]
      properties:
        day: {type: string, description: "The date, such as `2026-11-23`."}
        key: {type: string, description: "The API key's ID, which isn't secret."}
        name: {type: [string, "null"], description: "The key's label, or null if it is no longer known."}
        requests: {type: integer, description: The number of admitted HTTP and Redis requests.}
    PreviewPricesRow:
      type: object
      required: [tenant, total, currency, new_total, new_currency]
      properties:
        tenant: {type: string, description: The tenant's ID.}
        total: {type: [string, "null"], description: "The total of the month's statement, or null if there is none."}
        currency: {type: [string, "null"], description: "The currency's ISO 4217 code, such as `EUR`."}
        new_total: {type: string, description: The total at the new prices.}
        new_currency: {type: string, description: The currency of the new prices.}
    Counted:
      type: object
      required: [project, time_zone, as_of, position]
      properties:
        project: {type: string, description: The project's ID.}
        time_zone: {type: string, description: The time zone of the report's days.}
        as_of: {type: [string, "null"], description: "The time of the last score counted, or null if there is none."}
        position: {type: [string, "null"], description: The log position of that score.}
    StatementRow:
      type: object
      required: [tenant, name, month, plan, state, total, currency]
      properties:
        tenant: {type: string, description: The tenant's ID.}
        name: {type: string, description: The studio's name.}
        month: {type: string, description: "The month, such as `2026-11`."}
        plan: {type: string, description: The plan's ID.}
        state: {type: string, description: "`open` while it can change, and then `closed`."}
        total: {type: string, description: "The amount due, as a decimal number."}
        currency: {type: string, description: "The currency's ISO 4217 code, such as `EUR`."}
    StatementVerdict:
      type: object
      required: [same, hash, recomputed_hash]
      properties:
        same: {type: boolean, description: Whether the two hashes are equal.}
        hash: {type: string, description: The hash of the stored statement.}
        recomputed_hash: {type: [string, "null"], description: "The hash of the recomputed one, or null if there is none."}
    StatementTier:
      type: object
      required: [from, up_to, quantity, per_million]
      properties:
        from: {type: integer, description: "Where the tier begins, in units."}
        up_to: {type: [integer, "null"], description: "Where the tier ends, in units. Null for the last."}
        quantity: {type: integer, description: The number of units charged in this tier.}
        per_million: {type: string, description: The price of a million units.}
    StatementLine:
      type: object
      required: [meter, quantity, included, amount, amount_minor]
      properties:
        meter: {type: string, description: "What is counted, such as `requests`."}
        quantity: {type: integer, description: The number of units used.}
        included: {type: [integer, "null"], description: "The number of units that the base price covers, or null if the meter is free."}
        amount: {type: string, description: "The line's price, as a decimal number."}
        amount_minor: {type: integer, description: "`amount` in the currency's smallest unit, such as cents."}
        tiers: {type: array, items: {$ref: "#/components/schemas/StatementTier"}, description: How the quantity is divided among the price tiers.}
    Statement:
      type: object
      required: [tenant, name, month, plan, prices_version, currency, days_reported, base, base_minor, total, total_minor, state, closed_at, hash]
      properties:
        tenant: {type: string, description: The tenant's ID.}
        name: {type: string, description: The studio's name.}
        month: {type: string, description: "The month, such as `2026-11`."}
        plan: {type: string, description: The plan's ID.}
        prices_version: {type: integer, description: The version of the plan's prices that was applied.}
        currency: {type: string, description: "The currency's ISO 4217 code, such as `EUR`."}
        days_reported: {type: integer, description: The number of days with meter readings.}
        base: {type: string, description: "The monthly base price, as a decimal number."}
        base_minor: {type: integer, description: "`base` in the currency's smallest unit."}
        total: {type: string, description: "The amount due, as a decimal number."}
        total_minor: {type: integer, description: "`total` in the currency's smallest unit."}
        state: {type: string, description: "`open` while it can change, and then `closed`."}
        closed_at: {type: [string, "null"], description: "When the statement was closed, or null while it is open."}
        hash: {type: string, description: "A hash of the statement, which a recomputation must match."}
        lines: {type: array, items: {$ref: "#/components/schemas/StatementLine"}, description: One line for each meter.}
    Amount: {type: string, pattern: "^[0-9]{1,9}([.][0-9]{1,9})?$"}
    Meter: {enum: [requests, scores, entries, stored_bytes, webhooks]}
    Prices:
      type: object
      required: [currency]
      properties:
        currency: {type: string, pattern: "^[A-Z]{3}$", description: "The currency's ISO 4217 code, such as `EUR`."}
        base: {$ref: "#/components/schemas/Amount", description: "The monthly base price, as a decimal number."}
        from: {type: string, description: "The first month that the prices apply to, such as 2027-01."}
        month: {type: string, description: The month to calculate. Used only in previews.}
        issuer: {type: array, maxItems: 10, items: {type: string, maxLength: 200}, description: The lines of the invoice's header.}
        meters:
          description: The prices by meter. Unlisted meters are free.
          type: object
          propertyNames: {$ref: "#/components/schemas/Meter"}
          additionalProperties:
            type: object
            required: [tiers]
            properties:
              included: {type: integer, minimum: 0, description: The number of units that the base price covers.}
              tiers:
                description: "The prices of further units, lowest quantities first."
                type: array
                minItems: 1
                maxItems: 20
                items: {type: object, required: [per_million], properties: {up_to: {type: [integer, "null"], description: "Where the tier ends, in units. Null for the last."}, per_million: {$ref: "#/components/schemas/Amount", description: The price of a million units.}}}
    PriceVersion: {allOf: [{$ref: "#/components/schemas/Prices"}], required: [plan, version, from], properties: {plan: {$ref: "#/components/schemas/ID", description: The plan's ID.}, version: {type: integer, description: The number of this version of the plan's prices.}}}
    Budget:
      type: object
      oneOf: [{required: [amount]}, {required: [meter, quantity]}]
      properties:
        amount: {$ref: "#/components/schemas/Amount", description: A monthly budget of money.}
        meter: {$ref: "#/components/schemas/Meter", description: The meter of a budget of units.}
        quantity: {type: integer, minimum: 1, description: The monthly number of those units.}
        warn_at: {type: array, maxItems: 10, default: [50, 80, 100], items: {type: integer, minimum: 1, maximum: 1000}, description: The percentages of the budget at which Laurel warns.}
        used: {type: [string, integer], readOnly: true, description: Omitted for an `amount` budget if the plan has no prices.}
        reached: {type: integer, readOnly: true, description: The highest alert threshold reached. Omitted if none has been reached.}
    Budgets: {type: object, required: [budgets], properties: {budgets: {type: array, maxItems: 6, items: {$ref: "#/components/schemas/Budget"}, description: All of the tenant's budgets. An empty list removes them.}}}
    Offer:
      type: object
      required: [plan, name, offered, base, currency, quota, stripe_prices]
      properties:
        plan: {$ref: "#/components/schemas/ID", description: The plan's ID.}
        name: {type: string, description: "The plan's name, which studios see."}
        offered: {type: boolean, description: Whether owners can choose the plan.}
        base: {type: [string, "null"], description: This month's base price.}
        currency: {type: [string, "null"], description: "The currency's ISO 4217 code, such as `EUR`."}
        quota: {$ref: "#/components/schemas/Quota", description: The plan's limits.}
        stripe_prices: {type: array, items: {type: string}, description: The IDs of the Stripe prices that a subscription to the plan consists of.}
    Subscription:
      type: object
      required: [plan, status, stripe_customer, next_plan, changes_at, reason, checkout_url]
      properties:
        plan: {$ref: "#/components/schemas/ID", description: The plan's ID.}
        status: {enum: [none, incomplete, active, past_due], description: The state of the subscription at Stripe.}
        stripe_customer: {type: [string, "null"], description: "The tenant's ID at Stripe, if it has one."}
        next_plan: {type: [string, "null"], description: "The plan that the tenant will change to, if any."}
        changes_at: {type: [string, "null"], format: date-time, description: When that change happens.}
        reason: {enum: [requested, payment_failed, subscription_ended, null], description: Why the plan will change.}
        checkout_url: {type: [string, "null"], description: Where to pay for the plan that was just chosen.}
    Quota:
      type: object
      additionalProperties: false
      properties:
        soft: {type: boolean, default: false, description: "If true, games keep running over the limits, and only new leaderboards and keys are rejected."}
        requests_per_month: {$ref: "#/components/schemas/Count", description: Each project's requests in a month. Null means unlimited.}
        leaderboards: {$ref: "#/components/schemas/Count", description: Each project's leaderboards and sorted sets. Null means unlimited.}
        entries: {$ref: "#/components/schemas/Count", description: Each project's entries in all rankings. Null means unlimited.}
        stored_bytes: {$ref: "#/components/schemas/Count", description: Each project's storage. Null means unlimited.}
        history_bytes: {$ref: "#/components/schemas/Count", description: "Size beyond which a project's oldest history is dropped. On a hard plan the default is `stored_bytes`, but at least 4 MiB."}
        streams: {$ref: "#/components/schemas/Count", description: Each project's open live streams. Null means unlimited.}
        projects: {$ref: "#/components/schemas/Count", description: The tenant's projects. Null means unlimited.}
        keys: {$ref: "#/components/schemas/Count", description: Each project's API keys. Null means unlimited.}
        rate: {$ref: "#/components/schemas/Rate", description: Each project's highest rate limit. Null means unlimited.}
    NewPlan:
      type: object
      additionalProperties: false
      required: [id, name]
      properties:
        id: {$ref: "#/components/schemas/ID", description: The plan's ID.}
        name: {$ref: "#/components/schemas/Name", description: "The plan's name, which studios see."}
        quota: {$ref: "#/components/schemas/Quota", description: The plan's limits.}
    PlanChange:
      type: object
      additionalProperties: false
      properties:
        name: {$ref: "#/components/schemas/Name", description: "The plan's name, which studios see."}
        quota: {$ref: "#/components/schemas/Quota", description: The plan's limits.}
    Plan:
      type: object
      required: [id, name, quota, version]
      properties:
        id: {$ref: "#/components/schemas/ID", description: The plan's ID.}
        name: {$ref: "#/components/schemas/Name", description: "The plan's name, which studios see."}
        quota: {$ref: "#/components/schemas/Quota", description: The plan's limits.}
        version: {$ref: "#/components/schemas/Version"}
    Usage:
      type: object
      required: [project, from, to, days, total, now]
      properties:
        project: {$ref: "#/components/schemas/ID", description: The project's ID.}
        from: {type: string, format: date, description: The first day covered.}
        to: {type: string, format: date, description: The last day covered.}
        days:
          description: The days that have a reading.
          type: array
          items:
            type: object
            required: [day, metrics]
            properties:
              day: {type: string, format: date, description: "The date, such as `2026-11-23`."}
              metrics: {$ref: "#/components/schemas/Counts", description: "The counters by name. `requests` is for that day, and the other counters are cumulative."}
        total: {$ref: "#/components/schemas/Counts", description: "The sum of `requests`, and the last day's other counters."}
        now: {$ref: "#/components/schemas/Counts", description: This node's counters at present.}
    AuditEntry:
      type: object
      required: [revision, at, actor, action, target, tenant, request_id, detail]
      properties:
        revision: {type: integer, description: "The entry's number, which increases with each change."}
        at: {$ref: "#/components/schemas/Time", description: When the action was taken.}
        actor: {type: string, description: "The operator, a member (`member mem_…`) or an API key (`key key_…`)."}
        action: {type: string, description: "The action, such as `leaderboard.delete` or `player.hide`."}
        target: {type: string, description: "The affected resource. An erased player's ID is replaced with `a player`."}
        tenant: {type: [string, "null"], description: "The ID of the affected tenant, or null if there is none."}
        request_id: {type: string, description: The ID of the request that took the action.}
        detail: {type: string, description: "Additional information, or `outcome unknown` if the action may not have been applied."}
        reason: {type: [string, "null"], description: "The reason that a moderator gave for a sanction. Erasing its player removes it."}
    Anomaly:
      type: object
      required: [at, tenant, project, key, leaderboard, kind, explanation]
      properties:
        at: {$ref: "#/components/schemas/Time", description: When the anomaly began.}
        tenant: {$ref: "#/components/schemas/ID", description: The tenant's ID.}
        project: {$ref: "#/components/schemas/ID", description: The project's ID.}
        key: {type: [string, "null"], description: Null if the anomaly concerns the whole project or one of its leaderboards.}
        leaderboard: {type: [string, "null"], description: The leaderboard whose scores are unusual.}
        kind: {enum: [request-surge, error-share, new-country, score-outlier, top-score-share], description: What is unusual.}
        explanation: {type: string, description: "The figures behind it, for people to read."}
    Diagnosis:
      type: object
      required: [id, name, state, uptime_seconds, faults, warnings]
      properties:
        id: {type: string, description: The node's ID.}
        name: {type: string, description: The node's name.}
        state: {type: string, enum: [checked, unsupported, unreachable], description: "An older version is `unsupported`. A node that doesn't respond within 3 s is `unreachable`."}
        uptime_seconds: {type: [integer, "null"], description: Null unless the node was checked.}
        faults:
          description: What the node's health checks have found.
          type: array
          maxItems: 1000
          items: {$ref: "#/components/schemas/Fault"}
        warnings:
          description: What may need attention, although nothing fails.
          type: array
          maxItems: 1000
          items: {$ref: "#/components/schemas/Fault"}
    Fault:
      type: object
      required: [kind, message, advice]
      properties:
        kind: {type: string, description: "The check, such as `memory`. Later versions may add kinds."}
        message: {type: string, description: What is wrong.}
        advice: {type: string, description: What to do about it.}
    SlowStep:
      type: object
      required: [id, at, loop, duration_ms, cpu_ms, project, operation, operation_ms]
      properties:
        id: {type: integer, description: Counts from 1 after each start of the node.}
        at: {$ref: "#/components/schemas/Time", description: The time of the step.}
        loop: {type: integer, description: The number of the event loop.}
        duration_ms: {type: integer, description: How long the step held up the event loop.}
        cpu_ms: {type: integer, description: The part of the duration in which the event loop used a core.}
        project: {type: [string, "null"], description: Null if the operation doesn't belong to one project.}
        operation: {type: string, description: "The operation with the largest part of the step, or `other`. Names can change between versions."}
        operation_ms: {type: integer, description: "That part, to within a few milliseconds."}
    NodeNumber: {type: string, pattern: "^[0-9]{1,20}$"}
    NodeReference: {type: string, pattern: "^[A-Za-z0-9_.-]{1,64}$", description: A node ID or name.}
    DryRun: {type: object, additionalProperties: false, properties: {dry_run: {type: boolean, description: "If true, returns what would happen, and changes nothing."}}}
    Removal: {type: object, additionalProperties: false, properties: {force: {type: boolean, description: Whether to remove a node that isn't known to be dead.}, dry_run: {type: boolean, description: "If true, returns what would happen, and changes nothing."}}}
    ShardMove: {type: object, additionalProperties: false, required: [to], properties: {to: {$ref: "#/components/schemas/NodeReference", description: The ID or name of the new owner.}, dry_run: {type: boolean, description: "If true, returns what would happen, and changes nothing."}}}
    QuarantineReason: {type: object, additionalProperties: false, required: [reason], properties: {reason: {$ref: "#/components/schemas/Name", description: Why the shard is stopped. The cluster's status shows it.}}}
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
        dry_run: {type: boolean, default: false, description: "If true, returns what would happen, and changes nothing."}
    TenantPool:
      type: object
      required: [tenant, pool, shards, arrived, shared_projects, done]
      properties:
        tenant: {$ref: "#/components/schemas/ID", description: The tenant's ID.}
        pool: {type: string, description: The name of the tenant's pool.}
        shards: {type: array, items: {type: integer}, description: The shards that only this tenant uses.}
        arrived: {type: integer, description: How many of them are served by a node of the pool.}
        shared_projects: {type: array, items: {type: string}, description: Projects in shared shards that no move covers yet.}
        done: {type: boolean, description: Whether the move is complete.}
    DivisionOrder:
      type: object
      additionalProperties: false
      required: [to]
      properties:
        to: {type: integer, minimum: 1, maximum: 4096, description: A multiple of the current number of shards.}
        dry_run: {type: boolean, default: false, description: "If true, returns what would happen, and changes nothing."}
    Division:
      type: [object, "null"]
      description: The progress of resharding. Null in the cluster status unless shards are being split.
      required: [from, to, divided, done]
      properties:
        from: {type: integer, description: The original number of shards. Equals `to` once resharding is complete and while a tenant moves to its own shards.}
        to: {type: integer, description: The new number of shards.}
        divided: {type: integer, description: The number of original shards that have been split.}
        done: {type: boolean, description: Whether resharding is complete.}
    HomeMove:
      type: object
      additionalProperties: false
      required: [project, leaderboard]
      properties:
        project: {type: string, description: The project's ID.}
        leaderboard: {type: string, description: The leaderboard's ID.}
    ShardLoss:
      type: object
      required: [shard, done, last_record, last_epoch, made_from, lost_from, lost_to, ahead, problems, orders]
      properties:
        shard: {type: integer, description: The shard's number.}
        done: {type: boolean, description: "False if nothing was changed, as in a dry run."}
        last_record: {type: [integer, "null"], description: The last record in the log.}
        last_epoch: {type: [integer, "null"], description: The epoch of the last record in the log.}
        made_from: {type: [integer, "null"], description: "The record number of the checkpoint from which the shard is rebuilt, or 0 if only the log is used."}
        lost_from: {type: [integer, "null"], description: The first record known to be lost.}
        lost_to: {type: [integer, "null"], description: The last record known to be lost.}
        ahead:
          type: array
          description: The logs, checkpoints and gossip messages that show records beyond the end of the log.
          items:
            type: object
            required: [seen_in, node, generation, number, epoch]
            properties:
              seen_in: {enum: [log, checkpoint, gossip], description: Where the later record was seen.}
              node: {type: [string, "null"], description: The node ID.}
              generation: {type: [integer, "null"], description: "The checkpoint's generation, which increases with each new one."}
              number: {type: integer, description: The record's number within its shard.}
              epoch: {type: integer, description: "The epoch of the shard's owner, which increases with each new owner."}
        problems: {type: array, items: {type: string}, description: The reasons that the loss can't be accepted now.}
        orders: {type: array, items: {$ref: "#/components/schemas/Order"}, description: "The operator's orders that concern it, such as pins and drains."}
    Order:
      type: object
      required: [kind, shard, node, state, reason, by, at]
      properties:
        kind: {enum: [pin, drain, removal, quarantine, loss], description: What the operator has ordered.}
        shard: {type: [integer, "null"], description: "The shard's number, or null for an order about a node."}
        node: {type: [string, "null"], description: The node ID.}
        state: {enum: [preparing, in_force, lifted], description: "Whether the order is being prepared, applies, or has been lifted."}
        reason: {type: string, description: "The reason that was given, if any."}
        by: {type: string, description: Who gave the order.}
        at: {$ref: "#/components/schemas/Time", description: When it was given.}
    Ordered:
      type: object
      required: [done, orders, moves]
      properties:
        done: {type: boolean, description: "False if nothing was changed, as in a dry run."}
        orders: {type: array, items: {$ref: "#/components/schemas/Order"}, description: The orders that the request gives or lifts.}
        moves:
          description: The shards that change their owner as a result.
          type: array
          items:
            type: object
            required: [shard, from, to]
            properties: {shard: {type: integer, description: The shard's number.}, from: {type: [string, "null"], description: The node ID.}, to: {$ref: "#/components/schemas/NodeNumber", description: The ID of the new owner.}}
    Node:
      type: object
      required: [id, name, address, zone, pool, weight, state, version, load, drained, removed, owned, followed, quarantined, problem]
      properties:
        id: {$ref: "#/components/schemas/NodeNumber", description: The node's ID.}
        name: {type: [string, "null"], description: The node's `node-name` setting.}
        address: {type: string, description: The address at which other nodes reach it.}
        zone: {type: string, description: The node's availability zone.}
        pool: {type: string, description: The node's `cluster-pool` setting.}
        weight: {type: integer, description: "Its share of the shards, relative to other nodes."}
        state: {enum: [alive, suspect, dead, left], description: What gossip knows about the node.}
        version: {type: string, description: The version of Laurel that it runs.}
        load: {type: [integer, "null"], description: "The node's load in thousandths, if reported."}
        drained: {type: boolean, description: Whether it is ordered to give up its shards.}
        removed: {type: boolean, description: Whether it was removed from the cluster.}
        owned: {type: [integer, "null"], description: The number of shards that it owns. Null if it isn't responding.}
        followed: {type: [integer, "null"], description: The number of shards that it follows. Null if it isn't responding.}
        quarantined: {type: [integer, "null"], description: The number of its shards in quarantine. Null if it isn't responding.}
        problem: {type: [string, "null"], description: The reason that the node isn't responding.}
    Shard:
      type: object
      required: [shard, state, owner, epoch, number, checkpoint, followers, pinned_to, target, reason]
      properties:
        shard: {type: integer, description: The shard's number.}
        state: {enum: [owned, preparing, moving, unowned, quarantined, failed], description: "`owned` is the normal state."}
        owner: {type: [string, "null"], description: The node ID.}
        epoch: {type: [integer, "null"], description: "The epoch of the shard's owner, which increases with each new owner."}
        number: {type: [integer, "null"], description: The number of the last record.}
        checkpoint: {type: [integer, "null"], description: The generation of the owner's newest checkpoint.}
        followers:
          description: The nodes that keep a copy.
          type: array
          items:
            type: object
            required: [node, number, lag]
            properties: {node: {$ref: "#/components/schemas/NodeNumber", description: The node's ID.}, number: {type: integer, description: The number of the last record that the follower has applied.}, lag: {type: integer, description: "The replication lag, in records."}}
        pinned_to: {type: [string, "null"], description: The node ID.}
        target: {type: [string, "null"], description: The node ID.}
        reason: {type: [string, "null"], description: Why the shard is quarantined or has failed.}
    ShardDetail:
      allOf:
        - {$ref: "#/components/schemas/Shard"}
        - type: object
          required: [leaderboards, memory_bytes, orders, views]
          properties:
            leaderboards: {type: [integer, "null"], description: The number of leaderboards in the shard.}
            memory_bytes: {type: [integer, "null"], description: The memory that the shard takes on its owner.}
            orders: {type: array, items: {$ref: "#/components/schemas/Order"}, description: "The operator's orders that concern it, such as pins and drains."}
            orders_known: {$ref: "#/components/schemas/OrdersKnown"}
            views: {type: array, description: Each node's view of the shard., items: {type: object}}
    OrdersKnown: {type: boolean, description: "False while the control database is unavailable, in which case drains, removals, pins and other orders are omitted."}
    ShardComparison:
      type: object
      required: [shard, owner, number, hash, same, followers]
      properties:
        shard: {type: integer, description: The shard's number.}
        owner: {$ref: "#/components/schemas/NodeNumber", description: The ID of the shard's owner.}
        number: {type: integer, description: The record at which the replicas were compared.}
        hash: {type: string, description: The owner's hash at that record.}
        same: {type: boolean, description: Whether the followers agree with the owner.}
        followers:
          description: The outcome for each follower.
          type: array
          items:
            type: object
            required: [node, finding, differences]
            properties:
              node: {$ref: "#/components/schemas/NodeNumber", description: The node's ID.}
              finding: {enum: [same, differs, unknown], description: "`unknown` if the follower couldn't be compared."}
              differences: {type: array, items: {type: string}, description: "The names of the values that differ, or the reason that the comparison failed."}
    LogInspection:
      type: object
      required: [shard, items, problems, next]
      properties:
        shard: {type: integer, description: The shard's number.}
        items:
          description: "The headers of the records, in the log's order."
          type: array
          items:
            type: object
            required: [number, position, epoch, kind, node, incarnation, bytes, hash]
            properties:
              number: {type: integer, description: The record's number within its shard.}
              position: {type: integer, description: The record's offset in the log.}
              epoch: {type: integer, description: "The epoch of the shard's owner, which increases with each new owner."}
              kind: {enum: [claim, data, lease, release, checkpoint-mark], description: "What the record is for. Only `data` changes leaderboards."}
              node: {$ref: "#/components/schemas/NodeNumber", description: The ID of the node that wrote it.}
              incarnation: {$ref: "#/components/schemas/NodeNumber", description: "Identifies that node's run, from one start to its end."}
              bytes: {type: integer, description: The record's size.}
              hash: {type: string, description: The chain hash after this record.}
        problems: {type: array, items: {type: string}, description: The faults found in these records.}
        next: {type: [integer, "null"], description: "The `cursor` of the next page, or null after the last."}
    CheckpointPage:
      type: object
      required: [items, next, unanswered]
      properties:
        items:
          description: The checkpoints of this page.
          type: array
          items:
            type: object
            required: [node, shard, generation, number, position, epoch, hash, leaderboards, entries, bytes, content, problem]
            properties:
              node: {$ref: "#/components/schemas/NodeNumber", description: The node's ID.}
              shard: {type: integer, description: The shard's number.}
              generation: {type: integer, description: "The checkpoint's generation, which increases with each new one."}
              number: {type: integer, description: The number of the last record that the checkpoint covers.}
              position: {type: integer, description: The record's offset in the log.}
              epoch: {type: integer, description: "The epoch of the shard's owner, which increases with each new owner."}
              hash: {type: string, description: The chain hash after that record.}
              leaderboards: {type: integer, description: The number of leaderboards in the shard.}
              entries: {type: integer, description: The number of entries in the checkpoint.}
              bytes: {type: integer, description: The checkpoint's size.}
              content: {type: [string, "null"], description: "The content hash, if the checkpoint was verified."}
              problem: {type: [string, "null"], description: The problem found in the checkpoint.}
        next: {$ref: "#/components/schemas/Cursor"}
        unanswered:
          description: The nodes whose checkpoints are missing from the list.
          type: array
          items: {type: object, required: [node, problem], properties: {node: {$ref: "#/components/schemas/NodeNumber", description: The node's ID.}, problem: {type: string, description: "Why it couldn't be read, if it couldn't."}}}
    Consumer:
      type: object
      required: [name, log, shards, unacknowledged, oldest, holds_cut]
      properties:
        name: {type: string, description: The consumer's name.}
        log: {type: string, description: The log's name.}
        shards: {type: [array, "null"], items: {type: integer}, description: "The shards that the consumer reads, or null for all."}
        unacknowledged: {type: [integer, "null"], description: The number of unacknowledged records. Null if the consumer doesn't report its position.}
        oldest: {type: [integer, "null"], description: "A position at or before the first unacknowledged record, or null if unknown. Nothing earlier is retained for this consumer."}
        holds_cut: {type: boolean, description: "Whether the consumer has unacknowledged records that are already checkpointed. It alone blocks their truncation, at the latest once they are older than `cluster-log-keep`."}
    JobPage:
      type: object
      required: [items, next]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/JobAssignment"}, description: The assignments of this page.}
        next: {type: [string, "null"], description: "The `cursor` of the next page, or null after the last."}
    JobAssignment:
      type: object
      required: [jobs, project, tenant, shard, node, node_name]
      properties:
        jobs: {type: string, enum: [coordinator, tenant, project], description: "Whether these are the jobs of the cluster, a tenant or a project."}
        project: {type: [string, "null"], description: "The project's ID, for a project's jobs."}
        tenant: {type: [string, "null"], description: The tenant's ID. Null for the coordinator's jobs.}
        shard: {type: integer, description: The shard whose owner runs the jobs.}
        node: {type: [string, "null"], description: Null while the shard has no owner.}
        node_name: {type: [string, "null"], description: "That node's name, if it has one."}
    ConsumerPage:
      type: object
      required: [items, next, unanswered]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Consumer"}, description: The consumers of this page.}
        next: {$ref: "#/components/schemas/Cursor"}
        unanswered:
          description: The logs whose consumers are missing from the list.
          type: array
          items: {type: object, required: [log, problem], properties: {log: {type: string, description: The log's name.}, problem: {type: string, description: "Why it couldn't be read, if it couldn't."}}}
    LogResize:
      type: object
      additionalProperties: false
      required: [bytes]
      properties:
        bytes: {type: integer, minimum: 1048576, maximum: 17592186044416, description: The new size of each stream.}
        dry_run: {type: boolean, description: "If true, returns what would happen, and changes nothing."}
    ResizedLogs:
      type: object
      additionalProperties: false
      required: [done, logs]
      properties:
        done: {type: boolean, description: "False if nothing was changed, as in a dry run."}
        logs:
          description: One item for each stream.
          type: array
          items:
            type: object
            additionalProperties: false
            required: [log, used, from, to]
            properties:
              log: {type: string, description: The log's name.}
              used: {type: integer, description: The number of bytes that it holds.}
              from: {type: [integer, "null"], description: "Its size before, in bytes, or null if it had no limit."}
              to: {type: integer, description: "Its new size, in bytes."}
    ConsumerRemoval:
      type: object
      additionalProperties: false
      required: [consumer]
      properties:
        consumer: {type: string, minLength: 1, maxLength: 255, description: The consumer's name.}
        log: {type: string, minLength: 1, maxLength: 255, description: Removes the consumer from this log only.}
        dry_run: {type: boolean, description: "If true, returns what would happen, and changes nothing."}
    RemovedConsumers:
      type: object
      required: [done, consumers]
      properties:
        done: {type: boolean, description: "False if nothing was changed, as in a dry run."}
        consumers: {type: array, items: {$ref: "#/components/schemas/Consumer"}, description: The matching consumers.}
    ClusterStatus:
      type: object
      required: [cluster, healthy, problems, warnings, nodes, shards, logs, consumers, quarantines, moves, orders]
      properties:
        cluster: {type: string, description: The cluster's name.}
        healthy: {type: boolean, description: "True if there are no `problems`."}
        problems: {type: array, items: {type: string}, description: "What needs attention, for people to read."}
        warnings: {type: array, description: Pools with too few nodes in service. They don't affect `healthy`., items: {type: string}}
        nodes: {type: array, items: {$ref: "#/components/schemas/Node"}, description: The cluster's nodes.}
        shards: {type: object, description: The number of shards in each state., additionalProperties: {type: integer}}
        logs:
          description: The state of each log.
          type: array
          items:
            type: object
            required: [name, leader, records, bytes, bytes_max, replicas, replicas_current, problem]
            properties:
              name: {type: string, description: The log's name.}
              leader: {type: [string, "null"], description: The NATS server that leads the stream.}
              records: {type: [integer, "null"], description: The number of records that it holds.}
              bytes: {type: [integer, "null"], description: The number of bytes that it holds.}
              bytes_max: {type: [integer, "null"], description: "Its size limit, or null if it has none."}
              replicas: {type: integer, description: The number of its replicas.}
              replicas_current: {type: integer, description: How many of them are up to date.}
              problem: {type: [string, "null"], description: "Why it couldn't be read, if it couldn't."}
        consumers: {type: array, items: {$ref: "#/components/schemas/Consumer"}, description: The logs' durable consumers.}
        division: {$ref: "#/components/schemas/Division"}
        quarantines: {type: array, items: {type: object, required: [shard, reason], properties: {shard: {type: integer, description: The shard's number.}, reason: {type: [string, "null"], description: Why the shard is quarantined or has failed.}}}, description: The shards in quarantine.}
        moves:
          description: The shards that are changing their owner.
          type: array
          items:
            type: object
            required: [shard, from, to, state]
            properties: {shard: {type: integer, description: The shard's number.}, from: {type: [string, "null"], description: The node ID.}, to: {type: [string, "null"], description: The node ID.}, state: {enum: [moving, preparing], description: "`preparing` while the new owner catches up, and then `moving`."}}
        orders: {type: array, items: {$ref: "#/components/schemas/Order"}, description: "The operator's orders that concern it, such as pins and drains."}
    Region:
      type: object
      required: [name, cluster, state, gateway, latency_ms, epoch, gateways, log_domain, mirror]
      properties:
        name: {type: string, description: The region's name.}
        cluster: {type: string, description: The name of the region's cluster.}
        state: {enum: [here, reachable, unreachable, unknown], description: "`here` for this node's region, and otherwise whether its gateways respond."}
        gateway: {type: [string, "null"], description: The preferred gateway.}
        latency_ms: {type: [number, "null"], description: The one-way latency to the preferred gateway. Null if it hasn't responded recently.}
        epoch: {type: [integer, "null"], description: The highest epoch reported by the region's gateways.}
        gateways:
          description: "The region's gateways, as seen from this node."
          type: array
          items:
            type: object
            required: [address, latency_ms, failures, chosen, epoch]
            properties:
              address: {type: string, description: The gateway's address.}
              latency_ms: {type: [number, "null"], description: "The one-way latency, or null if it hasn't responded recently."}
              failures: {type: integer, description: The number of consecutive requests without a response.}
              chosen: {type: boolean, description: Whether it is the preferred gateway.}
              epoch: {type: [integer, "null"], description: The epoch of the regions file that it reports.}
        log_domain: {type: [string, "null"], description: "The JetStream domain of the region's log, if it has one."}
        mirror:
          description: Null if this node does not mirror the region.
          type: [object, "null"]
          required: [state, shards, followed, age_ms]
          properties:
            state: {type: string, description: "`ready`, or the reason that the mirror isn't ready."}
            shards: {type: integer, description: The number of the region's shards.}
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
              description: The rules that make this region a leaderboard's home.
              type: array
              items: {type: object, required: [project, leaderboard], properties: {project: {type: string, description: The projects that the rule matches.}, leaderboard: {type: string, description: The leaderboards that the rule matches.}}}
            logs:
              type: array
              description: The mirror's logs.
              items:
                type: object
                required: [group, end, origin_end, behind, problem]
                properties:
                  group: {type: integer, description: The number of the log.}
                  end: {type: [integer, "null"], description: The position after the last record.}
                  origin_end: {type: [integer, "null"], description: "The same position in the region's own log, or null if it is unreachable."}
                  behind: {type: [integer, "null"], description: "The lag, in log positions."}
                  problem: {type: [string, "null"], description: "Why it couldn't be read, if it couldn't."}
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
        step: {enum: [seal, catch_up, note, cut, take_over, done], description: The step that was performed or is next.}
        streams: {type: array, items: {type: string}, description: The affected streams.}
        done: {type: boolean, description: Whether the step was performed.}
        logs:
          description: The state of each mirrored log.
          type: array
          items:
            type: object
            required: [name, mirror, last, origin_last, origin_sealed, fenced, noted_last, loss_window_ms, noted_at]
            properties:
              name: {type: string, description: The log's name.}
              mirror: {type: boolean, description: False once the stream accepts writes directly.}
              last: {type: integer, description: The position of the last record.}
              origin_last: {type: [integer, "null"], description: Null if the origin is unreachable.}
              origin_sealed: {type: [boolean, "null"], description: "Whether the original log refuses writes, or null if it is unreachable."}
              fenced: {type: [boolean, "null"], description: Whether the origin was sealed and the mirror complete at the `note` step. Null before that step.}
              noted_last: {type: [integer, "null"], description: "The position of the last record at the `note` step. Null before that step."}
              loss_window_ms: {type: [number, "null"], description: "The length of the period whose acknowledged writes are lost. Null before the `note` step, or if unknown."}
              noted_at: {type: [string, "null"], format: date-time, description: "When the `note` step was performed."}
        shards:
          type: array
          description: The last record of each shard, returned by the `note` and `take_over` steps.
          items:
            type: object
            required: [shard, number, epoch, position, hash]
            properties: {shard: {type: integer, description: The shard's number.}, number: {type: integer, description: The record's number within its shard.}, epoch: {type: integer, description: "The epoch of the shard's owner, which increases with each new owner."}, position: {type: integer, description: The record's offset in the log.}, hash: {type: string, description: The chain hash after that record.}}
    RegionsStatus:
      type: object
      required: [region, epoch, healthy, problems, refused, homes, items, next]
      properties:
        region: {type: string, description: This node's region.}
        epoch: {type: integer, description: The epoch of the regions file in use.}
        healthy: {type: boolean, description: "True if there are no `problems`."}
        problems: {type: array, items: {type: string}, description: "What needs attention, for people to read."}
        refused: {type: [string, "null"], description: The reason that changes to the regions file haven't been applied.}
        homes:
          description: Which region each leaderboard is written in.
          type: object
          required: [default, rules]
          properties:
            default: {type: string, description: The home of leaderboards that match no rule.}
            moved:
              type: array
              description: Leaderboards that were moved. These take precedence over the rules.
              items: {type: object, required: [project, leaderboard, home, done], properties: {project: {type: string, description: The project's ID.}, leaderboard: {type: string, description: The leaderboard's ID.}, home: {type: string, description: The name of the home region.}, done: {type: boolean, description: Whether the move is complete.}}}
            rules:
              type: array
              description: The first matching rule applies.
              items: {type: object, required: [project, leaderboard, home], properties: {project: {type: string, description: The projects that the rule matches.}, leaderboard: {type: string, description: The leaderboards that the rule matches.}, home: {type: string, description: The name of the home region.}}}
        items: {type: array, items: {$ref: "#/components/schemas/Region"}, description: The regions of this page.}
        next: {$ref: "#/components/schemas/Cursor"}
    NodePage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Node"}, description: The nodes of this page.}, next: {$ref: "#/components/schemas/Cursor"}, orders_known: {$ref: "#/components/schemas/OrdersKnown"}}}
    ShardPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Shard"}, description: The shards of this page.}, next: {$ref: "#/components/schemas/Cursor"}, orders_known: {$ref: "#/components/schemas/OrdersKnown"}}}
    TenantPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Tenant"}, description: The tenants of this page.}, next: {$ref: "#/components/schemas/Cursor"}}}
    ProjectPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Project"}, description: The projects of this page.}, next: {$ref: "#/components/schemas/Cursor"}}}
    MemberPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Member"}, description: The members of this page.}, next: {$ref: "#/components/schemas/Cursor"}}}
    TokenPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Token"}, description: The tokens of this page.}, next: {$ref: "#/components/schemas/Cursor"}}}
    KeyPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Key"}, description: The API keys of this page.}, next: {$ref: "#/components/schemas/Cursor"}}}
    PlanPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Plan"}, description: The plans of this page.}, next: {$ref: "#/components/schemas/Cursor"}}}
    Event:
      type: object
      required: [id, type, timestamp, data]
      properties:
        id: {type: string, description: The event's ID.}
        type: {type: string, description: "The event's type, such as `result.settled`."}
        timestamp: {$ref: "#/components/schemas/Time", description: When Laurel recorded it.}
        data: {type: object, required: [leaderboard], properties: {leaderboard: {type: string, description: The leaderboard's ID.}, user: {type: string, description: The ID of the player whom the event is about.}}, description: "The event's payload, as in the HTTP API."}
    EventPage: {type: object, required: [items, next, more], properties: {items: {type: array, items: {$ref: "#/components/schemas/Event"}, description: The events of this page.}, next: {type: string, description: The cursor for later events. It is present even if there are none yet.}, more: {type: boolean, description: Whether more events may be available immediately.}}}
    AcceptedDatabaseLosses:
      type: object
      required: [accepted]
      properties:
        accepted: {type: array, items: {type: string, enum: [older_control, older_history, empty_history]}, description: The kinds of loss that were found and accepted.}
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
        caught_up: {type: array, items: {$ref: "#/components/schemas/BackgroundWork"}, description: The kinds of work that have caught up.}
    FeedStatus:
      type: object
      required: [waiting_bytes, held_bytes_max, waiting_records, problem, gaps]
      properties:
        waiting_bytes: {type: [integer, "null"], description: The size of the records not yet written to the history. Null in a cluster.}
        held_bytes_max: {type: [integer, "null"], description: The backlog size beyond which the history loses events. Null in a cluster.}
        waiting_records: {type: [integer, "null"], description: The number of a cluster's records not yet written to the history. Null on a standalone node.}
        problem: {type: [string, "null"], description: The reason that the history is stalled.}
        gaps: {type: array, items: {$ref: "#/components/schemas/FeedGap"}, description: The ranges of records whose events are missing from the history.}
    ProjectFeed:
      type: object
      required: [lag_seconds, near_limit, backpressure, scores_paused, gaps]
      properties:
        lag_seconds: {type: integer, description: How far the history is behind the project's scores.}
        near_limit: {type: boolean, description: Whether score events will soon be dropped unless scores slow down.}
        backpressure: {type: boolean, description: The project's history_backpressure setting.}
        scores_paused: {type: boolean, description: Whether scores are being rejected.}
        trimmed: {type: object, additionalProperties: {type: string, format: date-time}, description: "The parts of the history that have lost data to the plan's limit, and up to when. Absent if there are none."}
        gaps: {type: [array, "null"], items: {$ref: "#/components/schemas/FeedGap"}, description: "The latest 100 gaps that may affect the project, newest first. Null while the history is unavailable."}
    FeedGap:
      type: object
      required: [shard, first_record, last_record, reason, at]
      properties:
        shard: {type: integer, description: The shard's number.}
        first_record: {type: integer, description: The number of the first record whose events are missing.}
        last_record: {type: integer, description: The number of the last such record.}
        reason: {enum: [cut, other_history, unreadable], description: Why they are missing.}
        at: {$ref: "#/components/schemas/Time", description: When the gap was noticed.}
        project: {type: string, description: Present if only this project's score events are missing.}
        from: {type: string, format: date-time, description: No missing event is earlier. Absent if unknown.}
        to: {type: string, format: date-time, description: No missing event is later. Absent if unknown.}
    AnomalyPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Anomaly"}, description: The anomalies of this page.}, next: {$ref: "#/components/schemas/Cursor"}}}
    DiagnosisPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Diagnosis"}, description: One item for each node.}, next: {$ref: "#/components/schemas/Cursor"}}}
    SlowStepPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/SlowStep"}, description: The slow steps of this page.}, next: {$ref: "#/components/schemas/Cursor"}}}
    AuditPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/AuditEntry"}, description: The audit entries of this page.}, next: {$ref: "#/components/schemas/Cursor"}}}
    Problem:
      type: object
      required: [type, code, title, status, detail, request_id, doc_url, errors]
      properties:
        type: {type: string, format: uri, description: "A link to the code's documentation, as RFC 9457 asks."}
        code: {type: string, description: "The error code, which never changes."}
        title: {type: string, description: "A summary, which is the same for each error with this code."}
        status: {type: integer, description: The HTTP status.}
        detail: {type: string, description: What went wrong in this request. The wording may change.}
        request_id: {type: string, description: "Identifies the request in the server's log. Also sent as `X-Request-Id`."}
        doc_url: {type: string, format: uri, description: "The same link as `type`."}
        errors:
          description: "The invalid fields and parameters, if any."
          type: array
          items:
            type: object
            required: [field, code, message]
            properties:
              field: {type: string, description: The name or path of the field or parameter.}
              code: {type: string, description: "The error code, which never changes."}
              message: {type: string, description: "An explanation for people, which may change."}
