openapi: 3.1.0
info:
  title: Laurel, administration
  version: "1"
  summary: Tenants, projects, members, keys and plans, nodes and shards, for the operator of the service, and for members of tenants.
  description: The guide, with every error code, is admin-api.md.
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
      summary: The keys of a project, without the keys themselves.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_all"
      responses:
        "200": {description: A page., content: {application/json: {schema: {$ref: "#/components/schemas/KeyPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createKey
      summary: A new key.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewKey"}}}}
      responses:
        "201": {description: It was made., content: {application/json: {schema: {$ref: "#/components/schemas/FreshKey"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/keys/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showKey
      summary: One key, without the key itself.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Key"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeKey
      summary: Change what a key is called, and what it is for.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/KeyChange"}}}}
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Key"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/keys/{key}/rotate:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: rotateKey
      summary: Another key in its place.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Rotation"}}}}
      responses:
        "201": {description: It was made., content: {application/json: {schema: {$ref: "#/components/schemas/FreshKey"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/keys/{key}/revoke:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: revokeKey
      summary: End a key, at once and for good.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Key"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/members:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listMembers
      summary: The members of a tenant.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_all"
      responses:
        "200": {description: A page., content: {application/json: {schema: {$ref: "#/components/schemas/MemberPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: addMember
      summary: A new member.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewMember"}}}}
      responses:
        "201": {description: It was made., content: {application/json: {schema: {$ref: "#/components/schemas/Member"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/members/{member}:
    parameters:
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showMember
      summary: One member.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Member"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: setRole
      summary: Let a member do more, or less.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/RoleChoice"}}}}
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Member"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: removeMember
      summary: Let a member do nothing any more.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Member"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/members/{member}/tokens:
    parameters:
      - {name: member, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listTokens
      summary: The tokens of a member, without the tokens themselves.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_all"
      responses:
        "200": {description: A page., content: {application/json: {schema: {$ref: "#/components/schemas/TokenPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createToken
      summary: A new token of a member.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewToken"}}}}
      responses:
        "201": {description: It was made., content: {application/json: {schema: {$ref: "#/components/schemas/FreshToken"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tokens/{token}:
    parameters:
      - {name: token, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showToken
      summary: One token, without the token itself.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Token"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tokens/{token}/rotate:
    parameters:
      - {name: token, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: rotateToken
      summary: Another token in its place.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Rotation"}}}}
      responses:
        "201": {description: It was made., content: {application/json: {schema: {$ref: "#/components/schemas/FreshToken"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tokens/{token}/revoke:
    parameters:
      - {name: token, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: revokeToken
      summary: End a token, at once and for good.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Token"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/plans:
    get:
      operationId: listPlans
      summary: All plans.
      responses:
        "200": {description: A page., content: {application/json: {schema: {$ref: "#/components/schemas/PlanPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createPlan
      summary: A new plan.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewPlan"}}}}
      responses:
        "201": {description: It was made., content: {application/json: {schema: {$ref: "#/components/schemas/Plan"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/plans/{plan}:
    parameters:
      - {name: plan, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showPlan
      summary: One plan.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Plan"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changePlan
      summary: Change a plan, at once for all that have it.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/PlanChange"}}}}
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Plan"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects:
    get:
      operationId: listProjects
      summary: The projects of a tenant, or all.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_all"
        - $ref: "#/components/parameters/query_tenant"
      responses:
        "200": {description: A page., content: {application/json: {schema: {$ref: "#/components/schemas/ProjectPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/projects:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: createProject
      summary: A new project.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewProject"}}}}
      responses:
        "201": {description: It was made., content: {application/json: {schema: {$ref: "#/components/schemas/Project"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showProject
      summary: One project.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Project"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: renameProject
      summary: Call a project something else.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewName"}}}}
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Project"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteProject
      summary: Delete a project, for good.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Project"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/settings:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showSettings
      summary: The settings, without secrets.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/ShownSettings"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeSettings
      summary: Change settings by a merge patch.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Settings"}}}}
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/ShownSettings"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/limits:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showLimits
      summary: Quotas, what is used of them, and rates.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Limits"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/filter:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showFilter
      summary: What the request filter looks for, and what it has found since the node started.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Filter"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/usage:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showUsage
      summary: Counters as of the ends of days, totals, and what is used now.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Usage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/players/summary:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showPlayers
      summary: Shows the players of each day, and of the 7 and 28 days up to it.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/PlayersRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/players/retention:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showRetention
      summary: Shows how many new players came back, by `step` `day` or `week`.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_step"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/RetentionRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/activity:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showActivity
      summary: Shows scores and peaks, by `step` `day` or `hour`.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_step"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/ActivityRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/trends:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showTrends
      summary: Shows whether the `limit` busiest leaderboards grow or are dying.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: As it is now.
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
      summary: Shows the scores of one leaderboard, by `step` `day` or `hour`.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_step"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: As it is now.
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
      summary: Shows what it took to be among the best, day by day.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {allOf: [{$ref: "#/components/schemas/Counted"}], required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/DistributionsRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/meters:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showMeters
      summary: Shows the five meters of each day; null if they were not read.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/MetersRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/meters/keys:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showKeyMeters
      summary: Shows the requests of each key and day.
      parameters:
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_days"
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/KeyMetersRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/plans/{plan}/prices:
    parameters:
      - {name: plan, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listPrices
      summary: Lists the versions of its prices.
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/PriceVersion"}}}}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setPrices
      summary: Adds a version, unless the newest says the same.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Prices"}}}}
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {$ref: "#/components/schemas/PriceVersion"}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/plans/{plan}/prices/preview:
    parameters:
      - {name: plan, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: previewPrices
      summary: Shows what its tenants would have paid last month, or in `month`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Prices"}}}}
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/PreviewPricesRow"}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/statements/{month}:
    parameters:
      - {name: month, in: path, required: true, schema: {type: string, pattern: "^([0-9]{4}-[0-9]{2}|current|last)$"}}
    get:
      operationId: listMonth
      summary: Lists the statements of all tenants.
      parameters:
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/StatementRow"}}}}}
            text/csv: {}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/statements:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listStatements
      summary: Lists those of one, the latest first.
      parameters:
        - $ref: "#/components/parameters/query_format"
      responses:
        "200":
          description: As it is now.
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
      summary: Shows one in a `format`, or hands the days `from` to `to` over for a `customer`.
      parameters:
        - $ref: "#/components/parameters/query_format"
        - $ref: "#/components/parameters/query_customer"
        - $ref: "#/components/parameters/query_from"
        - $ref: "#/components/parameters/query_to"
      responses:
        "200":
          description: As it is now.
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
      summary: Computes it again, and compares.
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {$ref: "#/components/schemas/StatementVerdict"}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/budgets:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showBudgets
      summary: Shows its budgets, and how much of them is used.
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/Budget"}}}}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setBudgets
      summary: Replaces its `budgets`, each an `amount`, or a `meter` and a `quantity`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Budgets"}}}}
      responses:
        "200":
          description: As it is now.
          content:
            application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: "#/components/schemas/Budget"}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/anomalies:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listProjectAnomalies
      summary: What was found unusual of a project, the newest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
      responses:
        "200": {description: All there is in one page., content: {application/json: {schema: {$ref: "#/components/schemas/AnomalyPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/events:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listProjectEvents
      summary: What happened in a project, the oldest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_since"
        - $ref: "#/components/parameters/query_type"
        - $ref: "#/components/parameters/query_leaderboard"
        - $ref: "#/components/parameters/query_user"
      responses:
        "200": {description: "A page, which may be empty.", content: {application/json: {schema: {$ref: "#/components/schemas/EventPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listEndpoints
      summary: Where a project's events are sent.
      responses:
        "200": {description: All there are., content: {application/json: {schema: {$ref: "#/components/schemas/EndpointPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createEndpoint
      summary: Send events to an address from now on.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewEndpoint"}}}}
      responses:
        "201": {description: It was made., content: {application/json: {schema: {$ref: "#/components/schemas/FreshEndpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showEndpoint
      summary: One endpoint, without its secret.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeEndpoint
      summary: Change where events are sent, and which.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/EndpointChange"}}}}
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteEndpoint
      summary: Send nothing more, and forget the endpoint.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: It is gone., content: {application/json: {schema: {$ref: "#/components/schemas/DeletedEndpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/rotate:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: rotateEndpoint
      summary: Another secret. The old one counts for a while.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Rotation"}}}}
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/FreshEndpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/pause:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: pauseEndpoint
      summary: Let events wait.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/resume:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: resumeEndpoint
      summary: Send events again.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Resumption"}}}}
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/test:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: testEndpoint
      summary: Send what the end of a season would say now.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/EndpointTest"}}}}
      responses:
        "200": {description: It is on its way., content: {application/json: {schema: {$ref: "#/components/schemas/Delivery"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/replay:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: replayEvents
      summary: Send events once more.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/EventReplay"}}}}
      responses:
        "200": {description: How many there are., content: {application/json: {schema: {$ref: "#/components/schemas/ReplayedEvents"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/deliveries:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: listDeliveries
      summary: What an endpoint got, the latest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_state"
      responses:
        "200": {description: A page., content: {application/json: {schema: {$ref: "#/components/schemas/DeliveryPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/deliveries/{event}:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: event, in: path, required: true, schema: {$ref: "#/components/schemas/EventID"}}
    get:
      operationId: showDelivery
      summary: Each attempt to send an event.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/TriedDelivery"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/projects/{project}/endpoints/{endpoint}/deliveries/{event}/retry:
    parameters:
      - {name: project, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: endpoint, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
      - {name: event, in: path, required: true, schema: {$ref: "#/components/schemas/EventID"}}
    post:
      operationId: retryDelivery
      summary: Send an event once more.
      responses:
        "200": {description: It is on its way., content: {application/json: {schema: {$ref: "#/components/schemas/Delivery"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/feed:
    get:
      operationId: showFeed
      summary: How far the history is behind, and what it lacks.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/FeedStatus"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/anomalies:
    get:
      operationId: listAnomalies
      summary: What was found unusual, the newest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_tenant"
      responses:
        "200": {description: All there is in one page., content: {application/json: {schema: {$ref: "#/components/schemas/AnomalyPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/cluster:
    get:
      operationId: showCluster
      summary: A cluster as a whole.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/ClusterStatus"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/nodes:
    get:
      operationId: listNodes
      summary: The nodes of a cluster.
      responses:
        "200": {description: All there is in one page., content: {application/json: {schema: {$ref: "#/components/schemas/NodePage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/nodes/{node}/drain:
    parameters:
      - $ref: "#/components/parameters/path_node"
    post:
      operationId: drainNode
      summary: Have a node own and follow nothing.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/DryRun"}}}}
      responses:
        "200": {description: What was ordered., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/nodes/{node}/resume:
    parameters:
      - $ref: "#/components/parameters/path_node"
    post:
      operationId: resumeNode
      summary: Let a node take shards again.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/DryRun"}}}}
      responses:
        "200": {description: What was ordered., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/nodes/{node}/remove:
    parameters:
      - $ref: "#/components/parameters/path_node"
    post:
      operationId: removeNode
      summary: Forget a node that is gone.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Removal"}}}}
      responses:
        "200": {description: What was ordered., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards:
    get:
      operationId: listShards
      summary: The shards of a cluster.
      responses:
        "200": {description: All there is in one page., content: {application/json: {schema: {$ref: "#/components/schemas/ShardPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/rebalance:
    post:
      operationId: rebalanceShards
      summary: Lift all pins.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/DryRun"}}}}
      responses:
        "200": {description: What was ordered., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/divide:
    post:
      operationId: divideShards
      summary: Divide the shards into more while the cluster serves. Asked again, it says how far that is.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/DivisionOrder"}}}}
      responses:
        "200": {description: How far it is., content: {application/json: {schema: {$ref: "#/components/schemas/Division"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    get:
      operationId: showShard
      summary: One shard as each node sees it.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/ShardDetail"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/move:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    post:
      operationId: moveShard
      summary: Pin a shard to a node.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ShardMove"}}}}
      responses:
        "200": {description: What was ordered., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/unpin:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    post:
      operationId: unpinShard
      summary: Lift a shard's pin.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/DryRun"}}}}
      responses:
        "200": {description: What was ordered., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/verify:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    post:
      operationId: verifyShard
      summary: Compare what nodes have of a shard at the same record.
      responses:
        "200": {description: What was found., content: {application/json: {schema: {$ref: "#/components/schemas/ShardComparison"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/quarantine:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    post:
      operationId: quarantineShard
      summary: Have nobody touch a shard.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/QuarantineReason"}}}}
      responses:
        "200": {description: What was ordered., content: {application/json: {schema: {$ref: "#/components/schemas/Ordered"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/release:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    post:
      operationId: releaseShard
      summary: Look at a shard's log again and take it up, or give up what the log has lost.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/ShardRelease"}}}}
      responses:
        "200":
          description: What was ordered; with `accept_loss` what is known of the loss.
          content: {application/json: {schema: {oneOf: [{$ref: "#/components/schemas/Ordered"}, {$ref: "#/components/schemas/ShardLoss"}]}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/log:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    get:
      operationId: inspectLog
      summary: Headers of a shard's records.
      parameters:
        - $ref: "#/components/parameters/query_position"
        - $ref: "#/components/parameters/query_limit"
      responses:
        "200": {description: What was read., content: {application/json: {schema: {$ref: "#/components/schemas/LogInspection"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/log/consumers:
    get:
      operationId: listConsumers
      summary: Who reads the log and must not miss a record.
      responses:
        "200": {description: All there is in one page., content: {application/json: {schema: {$ref: "#/components/schemas/ConsumerPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/log/consumers/remove:
    post:
      operationId: removeConsumer
      summary: Have the log forget a consumer.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ConsumerRemoval"}}}}
      responses:
        "200": {description: The consumers as they were., content: {application/json: {schema: {$ref: "#/components/schemas/RemovedConsumers"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/checkpoints:
    get:
      operationId: listCheckpoints
      summary: The checkpoints that nodes have.
      parameters:
        - $ref: "#/components/parameters/query_shard"
      responses:
        "200": {description: All there is in one page., content: {application/json: {schema: {$ref: "#/components/schemas/CheckpointPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/shards/{shard}/checkpoints/verify:
    parameters:
      - $ref: "#/components/parameters/path_shard"
    post:
      operationId: verifyCheckpoints
      summary: Read a shard's checkpoints completely.
      responses:
        "200": {description: What was found., content: {application/json: {schema: {$ref: "#/components/schemas/CheckpointPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/audit:
    get:
      operationId: listAudit
      summary: Who changed what, the newest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_tenant"
      responses:
        "200": {description: A page., content: {application/json: {schema: {$ref: "#/components/schemas/AuditPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants:
    get:
      operationId: listTenants
      summary: All tenants.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_all"
      responses:
        "200": {description: A page., content: {application/json: {schema: {$ref: "#/components/schemas/TenantPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createTenant
      summary: A new tenant.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewTenant"}}}}
      responses:
        "201": {description: It was made., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    get:
      operationId: showTenant
      summary: One tenant.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: renameTenant
      summary: Call a tenant something else.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewName"}}}}
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteTenant
      summary: Delete a tenant with its projects, for good.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/plan:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    put:
      operationId: setPlan
      summary: Give a tenant another plan.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/PlanChoice"}}}}
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/suspend:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: suspendTenant
      summary: Turn the requests of a tenant away.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/tenants/{tenant}/resume:
    parameters:
      - {name: tenant, in: path, required: true, schema: {$ref: "#/components/schemas/ID"}}
    post:
      operationId: resumeTenant
      summary: Serve a suspended tenant again.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/regions:
    get:
      operationId: listRegions
      summary: The regions as this node sees them, and whether all is well between them.
      responses:
        "200": {description: All there is in one page., content: {application/json: {schema: {$ref: "#/components/schemas/RegionsStatus"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/regions/{region}:
    parameters:
      - $ref: "#/components/parameters/path_region"
    get:
      operationId: showRegion
      summary: One region, what is at home there, and how far its mirror is.
      responses:
        "200": {description: As it is now., content: {application/json: {schema: {$ref: "#/components/schemas/RegionDetail"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/regions/{region}/leaderboards:
    parameters:
      - $ref: "#/components/parameters/path_region"
    post:
      operationId: moveLeaderboard
      summary: Make the region the home of a leaderboard. Asked again, it says whether that is done.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/HomeMove"}}}}
      responses:
        "200": {description: Whether it is there., content: {application/json: {schema: {type: object, required: [done], properties: {done: {type: boolean}}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/regions/{region}/promote:
    parameters:
      - $ref: "#/components/parameters/path_region"
    post:
      operationId: promoteRegion
      summary: Take the next step of putting the mirror of a region in its place. To be asked again until it is done.
      requestBody: {required: false, content: {application/json: {schema: {$ref: "#/components/schemas/Promotion"}}}}
      responses:
        "200": {description: What was done or is waited for., content: {application/json: {schema: {$ref: "#/components/schemas/PromotionProgress"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/backup:
    get:
      operationId: outlineBackup
      summary: What there is to be backed up. Operators only, as all of this group.
      responses:
        "200": {description: Shards and where their logs end., content: {application/json: {schema: {type: object}}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/backup/shards/{shard}:
    parameters:
      - {name: shard, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 4095}}
    get:
      operationId: backUpCheckpoint
      summary: The newest checkpoint of a shard.
      responses:
        "200": {description: Pieces in frames; what goes wrong on the way is told at the end., content: {application/octet-stream: {}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/backup/logs/{group}:
    parameters:
      - {name: group, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 63}}
    get:
      operationId: backUpRecords
      summary: The records of a log group, up to what is durable now.
      parameters:
        - $ref: "#/components/parameters/query_position"
      responses:
        "200": {description: Records with their positions; what goes wrong on the way is told at the end., content: {application/octet-stream: {}}}
        default: {$ref: "#/components/responses/Problem"}
  /admin/v1/backup/control:
    get:
      operationId: backUpControl
      summary: The dump of the control database, with keys as digests.
      responses:
        "200": {description: Lines of JSON., content: {application/octet-stream: {}}}
        default: {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    operator: {type: http, scheme: bearer, description: "The operator's token, lrl_operator_…"}
    member: {type: http, scheme: bearer, description: "A member's token, lrl_member_…, for what the role allows in the member's tenant."}
  parameters:
    query_limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
    query_cursor: {name: cursor, in: query, description: The next of the page before., schema: {type: string}}
    query_all:
      name: all
      in: query
      description: Also what was deleted, removed or revoked, or has expired.
      schema: {type: boolean, default: false}
    query_since: {name: since, in: query, description: Only events from this time on., schema: {type: string, format: date-time}}
    query_type: {name: type, in: query, description: "Only events of these types, with commas between.", schema: {type: string}}
    query_leaderboard: {name: leaderboard, in: query, description: Only events of this leaderboard., schema: {type: string}}
    query_user: {name: user, in: query, description: Only events about this user., schema: {type: string}}
    query_state: {name: state, in: query, description: Only deliveries that stand so., schema: {enum: [waiting, delivered, failed]}}
    query_tenant: {name: tenant, in: query, schema: {$ref: "#/components/schemas/ID"}}
    query_from: {name: from, in: query, description: "The first day: UTC, or for analytics the project's zone. Default: 30 days of usage, 28 of analytics, 42 of retention, 1 by hours.", schema: {type: string, format: date}}
    query_days: {name: days, in: query, description: "How many days, instead of from.", schema: {type: integer, minimum: 1, maximum: 400}}
    query_step: {name: step, in: query, description: "hour is for activity, week for retention.", schema: {enum: [day, hour, week], default: day}}
    query_format: {name: format, in: query, description: All but json and csv are for one statement., schema: {enum: [json, csv, html, pdf, stripe-meter, lago, cloudevents], default: json}}
    query_customer: {name: customer, in: query, description: The tenant's id in the other service. Required for Stripe., schema: {type: string, maxLength: 200}}
    query_to: {name: to, in: query, description: "The last day. Default: today.", schema: {type: string, format: date}}
    query_position: {name: position, in: query, description: A place in the log. Default its beginning., schema: {type: integer, minimum: 0}}
    query_shard: {name: shard, in: query, description: A shard's number., schema: {type: integer, minimum: 0, maximum: 65535}}
    path_node: {name: node, in: path, required: true, schema: {$ref: "#/components/schemas/NodeReference"}}
    path_shard: {name: shard, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 65535}}
    path_region: {name: region, in: path, required: true, schema: {type: string, maxLength: 32}}
    IfMatch: {name: If-Match, in: header, description: The ETag of the version that is to be changed., schema: {type: string}}
  responses:
    Problem:
      description: It was not done.
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
  schemas:
    ID: {type: string, maxLength: 64, pattern: "^[a-z0-9_-]+(~redis)?$", description: "Only a project's id can end with ~redis: its keys then lie in one shard."}
    Name: {type: string, minLength: 1, maxLength: 200}
    Time: {type: string, format: date-time}
    OptionalTime: {type: [string, "null"], format: date-time}
    Version: {type: integer, description: The revision of the last change; also in ETag.}
    Cursor: {type: [string, "null"]}
    Count: {type: [integer, "null"], minimum: 0, description: Null is without limit.}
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
    Scopes: {type: array, minItems: 1, uniqueItems: true, items: {enum: [read, write, admin]}}
    Leaderboards: {type: [array, "null"], maxItems: 100, items: {type: string}, description: Null is for all.}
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
    Tenant:
      type: object
      required: [id, name, plan, status, created_at, version]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        name: {$ref: "#/components/schemas/Name"}
        plan: {$ref: "#/components/schemas/ID"}
        status: {enum: [active, suspended, deleted]}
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
        created_at: {$ref: "#/components/schemas/Time"}
        version: {$ref: "#/components/schemas/Version"}
    Settings:
      type: object
      additionalProperties: false
      description: In a patch null takes away, or restores the default.
      properties:
        rate: {$ref: "#/components/schemas/Rate"}
        key_rate: {$ref: "#/components/schemas/Rate"}
        user_rate: {$ref: "#/components/schemas/Rate"}
        address_rate: {$ref: "#/components/schemas/Rate"}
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
            offline_seconds_max: {type: integer, minimum: 0, maximum: 31536000, default: 604800, description: How far back a token may date a score.}
            keys: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/TokenKey"}}
            key_set_url: {type: string, format: uri, maxLength: 2000}
        authoritative_leaderboards: {type: array, maxItems: 1000, items: {type: string}}
        submit_secret: {type: [string, "null"], minLength: 32, maxLength: 256, writeOnly: true}
        history: {enum: [changes, all, none], default: changes}
        time_zone: {type: string, default: UTC}
        stop_at_limits: {type: boolean, default: false}
        public_boards: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/PublicBoard"}}
    PublicBoard:
      type: object
      additionalProperties: false
      required: [slug, leaderboard]
      properties:
        slug: {type: string, pattern: "^[a-z0-9-]{1,64}$", description: "The page is at /b/ and this."}
        leaderboard: {$ref: "#/components/schemas/ID"}
        title: {type: string, maxLength: 200}
        window: {type: string, maxLength: 64, description: "all-time for the ranking without resets; by default the first window."}
        rows: {type: integer, minimum: 1, maximum: 100, default: 10}
        colour: {type: string, pattern: "^#[0-9A-Fa-f]{6}$"}
        accent: {type: string, pattern: "^#[0-9A-Fa-f]{6}$"}
    TokenKey:
      type: object
      additionalProperties: false
      required: [algorithm]
      properties:
        id: {type: string, maxLength: 255}
        algorithm: {enum: [HS256, ES256]}
        material: {type: string, maxLength: 4096, description: "Base64 of 32 bytes or more; or a public key as PEM. Secrets are not answered."}
    ShownSettings:
      type: object
      required: [project, settings, hidden, version]
      properties:
        project: {$ref: "#/components/schemas/ID"}
        settings: {$ref: "#/components/schemas/Settings"}
        hidden: {type: array, items: {type: string}, description: Paths of what is set and not shown.}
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
    NewToken:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {$ref: "#/components/schemas/Name"}
        expires_at: {$ref: "#/components/schemas/OptionalTime"}
    Token:
      type: object
      required: [id, member, name, hint, status, created_at, expires_at, revoked_at, replaced_by, version]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        member: {$ref: "#/components/schemas/ID"}
        name: {$ref: "#/components/schemas/Name"}
        hint: {type: string, description: The beginning of the token.}
        status: {enum: [active, replaced, expired, revoked]}
        created_at: {$ref: "#/components/schemas/Time"}
        expires_at: {$ref: "#/components/schemas/OptionalTime"}
        revoked_at: {$ref: "#/components/schemas/OptionalTime"}
        replaced_by: {type: [string, "null"]}
        version: {$ref: "#/components/schemas/Version"}
    FreshToken:
      allOf:
        - {$ref: "#/components/schemas/Token"}
        - {type: object, required: [token], properties: {token: {type: string, description: "The token itself, this once."}}}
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
        hint: {type: string, description: The beginning of the key.}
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
          properties: {key: {type: string, description: The key itself. It is answered this once.}}
    EventID: {type: string, pattern: "^evt_[A-Za-z0-9_]+$", maxLength: 200}
    EndpointTypes:
      description: Types of events. Empty for all but scores.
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
        ordered: {type: boolean, default: true}
        top: {type: integer, minimum: 1, maximum: 1000, default: 10, description: How many first places `top.entered` is about.}
    EndpointChange:
      type: object
      additionalProperties: false
      properties:
        url: {type: string, maxLength: 2000}
        types: {$ref: "#/components/schemas/EndpointTypes"}
        leaderboards: {$ref: "#/components/schemas/Leaderboards"}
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
          properties: {secret: {type: string, pattern: "^whsec_", description: The secret itself. It is answered this once.}}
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
      properties: {skip_waiting: {type: boolean, default: false, description: What has waited is never sent.}}
    EndpointTest:
      type: object
      additionalProperties: false
      properties: {leaderboard: {type: string, description: Without it the first one that has seasons.}}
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
        status: {type: [integer, "null"], description: Null if there was no answer.}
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
        from: {type: string, description: "The first month, such as 2027-01."}
        month: {type: string, description: Only in a preview.}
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
        used: {type: [string, integer], readOnly: true, description: Missing for an amount if the plan has no prices.}
        reached: {type: integer, readOnly: true, description: The highest mark that is reached. Missing if there is none.}
    Budgets: {type: object, required: [budgets], properties: {budgets: {type: array, maxItems: 6, items: {$ref: "#/components/schemas/Budget"}}}}
    Quota:
      type: object
      additionalProperties: false
      properties:
        soft: {type: boolean, default: false, description: Beyond the limits games go on. Only new leaderboards and keys are refused.}
        requests_per_month: {$ref: "#/components/schemas/Count"}
        leaderboards: {$ref: "#/components/schemas/Count"}
        entries: {$ref: "#/components/schemas/Count"}
        stored_bytes: {$ref: "#/components/schemas/Count"}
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
        actor: {type: string}
        action: {type: string}
        target: {type: string}
        tenant: {type: [string, "null"]}
        request_id: {type: string}
        detail: {type: string}
    Anomaly:
      type: object
      required: [at, tenant, project, key, leaderboard, kind, explanation]
      properties:
        at: {$ref: "#/components/schemas/Time"}
        tenant: {$ref: "#/components/schemas/ID"}
        project: {$ref: "#/components/schemas/ID"}
        key: {type: [string, "null"], description: Null if it is the project as a whole or one of its leaderboards.}
        leaderboard: {type: [string, "null"], description: The leaderboard whose scores are unusual.}
        kind: {enum: [request-surge, error-share, new-country, score-outlier, top-score-share]}
        explanation: {type: string}
    NodeNumber: {type: string, pattern: "^[0-9]{1,20}$"}
    NodeReference: {type: string, pattern: "^[A-Za-z0-9_.-]{1,64}$", description: A node's number or its name.}
    DryRun: {type: object, additionalProperties: false, properties: {dry_run: {type: boolean}}}
    Removal: {type: object, additionalProperties: false, properties: {force: {type: boolean}, dry_run: {type: boolean}}}
    ShardMove: {type: object, additionalProperties: false, required: [to], properties: {to: {$ref: "#/components/schemas/NodeReference"}, dry_run: {type: boolean}}}
    QuarantineReason: {type: object, additionalProperties: false, required: [reason], properties: {reason: {$ref: "#/components/schemas/Name"}}}
    ShardRelease:
      type: object
      additionalProperties: false
      properties:
        accept_loss: {type: boolean, default: false, description: Acknowledged records that the log has lost are given up.}
        dry_run: {type: boolean, default: false, description: "With `accept_loss`: what is known is answered, and nothing changed."}
        last_record: {type: integer, minimum: 1, description: "With `accept_loss`, unless `dry_run`: the record that the log ends with."}
        from_checkpoint: {type: boolean, default: false, description: "With `accept_loss`: go on from the newest checkpoint of any node, whose last record `last_record` then names."}
    DivisionOrder:
      type: object
      additionalProperties: false
      required: [to]
      properties:
        to: {type: integer, minimum: 1, maximum: 4096, description: A multiple of the present number of shards.}
        dry_run: {type: boolean, default: false}
    Division:
      type: [object, "null"]
      description: In the status of a cluster it is null unless shards are being divided.
      required: [from, to, divided, done]
      properties:
        from: {type: integer, description: "The number of shards before; equal to `to` when it is done."}
        to: {type: integer}
        divided: {type: integer, description: How many of the former shards are divided.}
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
        last_record: {type: [integer, "null"], description: The record that the log ends with.}
        last_epoch: {type: [integer, "null"]}
        made_from: {type: [integer, "null"], description: "The record of the checkpoint from which the shard is made again; 0: the log alone."}
        lost_from: {type: [integer, "null"], description: The first record that is known to have been behind.}
        lost_to: {type: [integer, "null"]}
        ahead:
          type: array
          description: Who has seen more than the log has.
          items:
            type: object
            required: [seen_in, node, generation, number, epoch]
            properties:
              seen_in: {enum: [log, checkpoint, gossip]}
              node: {type: [string, "null"], description: A node's number.}
              generation: {type: [integer, "null"]}
              number: {type: integer}
              epoch: {type: integer}
        problems: {type: array, items: {type: string}, description: Why it can't be done now.}
        orders: {type: array, items: {$ref: "#/components/schemas/Order"}}
    Order:
      type: object
      required: [kind, shard, node, state, reason, by, at]
      properties:
        kind: {enum: [pin, drain, removal, quarantine, loss]}
        shard: {type: [integer, "null"]}
        node: {type: [string, "null"], description: A node's number.}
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
            properties: {shard: {type: integer}, from: {type: [string, "null"], description: A node's number.}, to: {$ref: "#/components/schemas/NodeNumber"}}
    Node:
      type: object
      required: [id, name, address, zone, weight, state, version, load, drained, removed, owned, followed, quarantined, problem]
      properties:
        id: {$ref: "#/components/schemas/NodeNumber"}
        name: {type: [string, "null"], description: "What people call it: its setting node-name."}
        address: {type: string}
        zone: {type: string}
        weight: {type: integer}
        state: {enum: [alive, suspect, dead, left]}
        version: {type: string}
        load: {type: [integer, "null"], description: "How busy it is, in thousandths, if it says so."}
        drained: {type: boolean}
        removed: {type: boolean}
        owned: {type: [integer, "null"]}
        followed: {type: [integer, "null"]}
        quarantined: {type: [integer, "null"]}
        problem: {type: [string, "null"], description: Why it does not answer.}
    Shard:
      type: object
      required: [shard, state, owner, epoch, number, checkpoint, followers, pinned_to, target, reason]
      properties:
        shard: {type: integer}
        state: {enum: [owned, preparing, moving, unowned, quarantined, failed]}
        owner: {type: [string, "null"], description: A node's number.}
        epoch: {type: [integer, "null"]}
        number: {type: [integer, "null"], description: Of the last record.}
        checkpoint: {type: [integer, "null"], description: The generation of the owner's newest one.}
        followers:
          type: array
          items:
            type: object
            required: [node, number, lag]
            properties: {node: {$ref: "#/components/schemas/NodeNumber"}, number: {type: integer}, lag: {type: integer, description: In records.}}
        pinned_to: {type: [string, "null"], description: A node's number.}
        target: {type: [string, "null"], description: A node's number.}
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
            views: {type: array, description: What each node says of it., items: {type: object}}
    OrdersKnown: {type: boolean, description: "False while the control database can't be read. Then no drain, removal, pin or other order is shown."}
    ShardComparison:
      type: object
      required: [shard, owner, number, hash, same, followers]
      properties:
        shard: {type: integer}
        owner: {$ref: "#/components/schemas/NodeNumber"}
        number: {type: integer, description: The record at which they were compared.}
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
              differences: {type: array, items: {type: string}, description: "What differs, by name, or why nothing is known."}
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
              hash: {type: string, description: The chain hash after it.}
        problems: {type: array, items: {type: string}}
        next: {type: [integer, "null"], description: The position at which it goes on.}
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
              content: {type: [string, "null"], description: "The hash of its content, if it was verified."}
              problem: {type: [string, "null"], description: What is wrong with it.}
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
        shards: {type: [array, "null"], items: {type: integer}, description: What it reads. Null for all.}
        unacknowledged: {type: [integer, "null"], description: Records. Null if that is not known.}
        oldest: {type: [integer, "null"], description: A position. Nothing before it is kept for this consumer.}
        holds_cut: {type: boolean, description: A checkpoint has records that stay in the log for its sake.}
    ConsumerPage:
      type: object
      required: [items, next, unanswered]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Consumer"}}
        next: {type: "null"}
        unanswered:
          type: array
          items: {type: object, required: [log, problem], properties: {log: {type: string}, problem: {type: string}}}
    ConsumerRemoval:
      type: object
      additionalProperties: false
      required: [consumer]
      properties:
        consumer: {type: string, minLength: 1, maxLength: 255}
        log: {type: string, minLength: 1, maxLength: 255, description: The only log that is to forget it.}
        dry_run: {type: boolean}
    RemovedConsumers:
      type: object
      required: [done, consumers]
      properties:
        done: {type: boolean}
        consumers: {type: array, items: {$ref: "#/components/schemas/Consumer"}}
    ClusterStatus:
      type: object
      required: [cluster, healthy, problems, nodes, shards, logs, consumers, quarantines, moves, orders]
      properties:
        cluster: {type: string}
        healthy: {type: boolean}
        problems: {type: array, items: {type: string}}
        nodes: {type: array, items: {$ref: "#/components/schemas/Node"}}
        shards: {type: object, description: How many there are of each state., additionalProperties: {type: integer}}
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
            properties: {shard: {type: integer}, from: {type: [string, "null"], description: A node's number.}, to: {type: [string, "null"], description: A node's number.}, state: {enum: [moving, preparing]}}
        orders: {type: array, items: {$ref: "#/components/schemas/Order"}}
    Region:
      type: object
      required: [name, cluster, state, gateway, latency_ms, epoch, gateways, log_domain, mirror]
      properties:
        name: {type: string}
        cluster: {type: string}
        state: {enum: [here, reachable, unreachable, unknown]}
        gateway: {type: [string, "null"], description: The one that is asked first.}
        latency_ms: {type: [number, "null"], description: How far away that one is; null if it has not answered lately.}
        epoch: {type: [integer, "null"], description: The highest that its gateways have named.}
        gateways:
          type: array
          items:
            type: object
            required: [address, latency_ms, failures, chosen, epoch]
            properties:
              address: {type: string}
              latency_ms: {type: [number, "null"]}
              failures: {type: integer, description: "Questions without an answer, one after the other."}
              chosen: {type: boolean}
              epoch: {type: [integer, "null"]}
        log_domain: {type: [string, "null"]}
        mirror:
          description: Null if this node does not mirror the region.
          type: [object, "null"]
          required: [state, shards, followed, age_ms]
          properties:
            state: {type: string, description: "ready, or why not."}
            shards: {type: integer}
            followed: {type: integer, description: Of which the node has all that the mirrored log has.}
            age_ms: {type: [number, "null"], description: How old what it has is at most; null if nothing is known of a shard.}
    RegionDetail:
      allOf:
        - {$ref: "#/components/schemas/Region"}
        - type: object
          required: [default_home, rules, logs]
          properties:
            default_home: {type: boolean, description: Whether what no rule names is at home there.}
            rules:
              type: array
              items: {type: object, required: [project, leaderboard], properties: {project: {type: string}, leaderboard: {type: string}}}
            logs:
              type: array
              description: Of the mirror.
              items:
                type: object
                required: [group, end, origin_end, behind, problem]
                properties:
                  group: {type: integer}
                  end: {type: [integer, "null"], description: Behind its last record.}
                  origin_end: {type: [integer, "null"]}
                  behind: {type: [integer, "null"], description: Positions.}
                  problem: {type: [string, "null"]}
    Promotion:
      type: object
      additionalProperties: false
      properties:
        dry_run: {type: boolean, default: false, description: The next step is told and not taken.}
        accept_loss: {type: boolean, default: false, description: "A region that can't be reached is taken for down: what its mirror lacks is lost."}
    PromotionProgress:
      type: object
      required: [step, streams, done, logs, shards]
      properties:
        step: {enum: [seal, catch_up, note, cut, take_over, done]}
        streams: {type: array, items: {type: string}, description: Those concerned.}
        done: {type: boolean}
        logs:
          type: array
          items:
            type: object
            required: [name, mirror, last, origin_last, origin_sealed, fenced, noted_last, loss_window_ms, noted_at]
            properties:
              name: {type: string}
              mirror: {type: boolean, description: False once it takes records itself.}
              last: {type: integer, description: Position of its last record.}
              origin_last: {type: [integer, "null"], description: Null if the origin can't be reached.}
              origin_sealed: {type: [boolean, "null"]}
              fenced: {type: [boolean, "null"], description: "Whether the origin was sealed and the mirror complete, as was noted; null before."}
              noted_last: {type: [integer, "null"]}
              loss_window_ms: {type: [number, "null"], description: "What was acknowledged in that time is lost; null before, or if it is not known."}
              noted_at: {type: [string, "null"], format: date-time}
        shards:
          type: array
          description: "The last record of each shard, in answers of note and take_over."
          items:
            type: object
            required: [shard, number, epoch, position, hash]
            properties: {shard: {type: integer}, number: {type: integer}, epoch: {type: integer}, position: {type: integer}, hash: {type: string}}
    RegionsStatus:
      type: object
      required: [region, epoch, healthy, problems, refused, homes, items, next]
      properties:
        region: {type: string, description: That of the node.}
        epoch: {type: integer}
        healthy: {type: boolean}
        problems: {type: array, items: {type: string}}
        refused: {type: [string, "null"], description: Why what the file has now is not in force.}
        homes:
          type: object
          required: [default, rules]
          properties:
            default: {type: string}
            moved:
              type: array
              description: Leaderboards that were moved. They come before the rules.
              items: {type: object, required: [project, leaderboard, home, done], properties: {project: {type: string}, leaderboard: {type: string}, home: {type: string}, done: {type: boolean}}}
            rules:
              type: array
              description: The first that matches decides.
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
    EventPage: {type: object, required: [items, next, more], properties: {items: {type: array, items: {$ref: "#/components/schemas/Event"}}, next: {type: string, description: "For later events, also if there are none yet."}, more: {type: boolean}}}
    FeedStatus:
      type: object
      required: [waiting_bytes, held_bytes_max, waiting_records, problem, gaps]
      properties:
        waiting_bytes: {type: [integer, "null"], description: Size of the records that the history hasn't taken. Null in a cluster.}
        held_bytes_max: {type: [integer, "null"], description: Beyond it the history loses events. Null in a cluster.}
        waiting_records: {type: [integer, "null"], description: How many records of a cluster the history hasn't taken. Null on a standalone node.}
        problem: {type: [string, "null"], description: Why the history doesn't go on.}
        gaps:
          type: array
          items:
            type: object
            required: [shard, first_record, last_record, reason, at]
            properties:
              shard: {type: integer}
              first_record: {type: integer}
              last_record: {type: integer}
              reason: {enum: [cut, other_history]}
              at: {$ref: "#/components/schemas/Time"}
    AnomalyPage: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: "#/components/schemas/Anomaly"}}, next: {type: "null"}}}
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
