openapi: 3.1.0
info:
  title: Laurel
  version: "1"
  summary: Real-time leaderboards with exact ranks and durable writes.
  description: See reference/http-api.md for examples and reference/errors.md for error codes.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: http://127.0.0.1:8080
security:
  - apiKey: []
  - bearer: []
paths:
  /healthz:
    get:
      operationId: health
      summary: Check that the process is alive and isn't stuck.
      security: []
      responses:
        "200": {description: The process is healthy., content: {application/json: {schema: {$ref: "#/components/schemas/Status"}}}}
        "503": {$ref: "#/components/responses/Problem"}
        default: {$ref: "#/components/responses/Problem"}
  /readyz:
    get:
      operationId: readiness
      summary: Check that the node is ready for requests.
      security: []
      responses:
        "200": {description: The node is ready., content: {application/json: {schema: {$ref: "#/components/schemas/Status"}}}}
        "503": {$ref: "#/components/responses/Problem"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/scores/update:
    post:
      operationId: submitScores
      summary: Submit a score or a batch of scores.
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/IdempotencyAge"
        - $ref: "#/components/parameters/Signature"
        - {name: Prefer, in: header, description: "With `laurel-brief`, the results of a batch leave out users, all-time scores and all-time ranks. Other preferences are ignored.", schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - $ref: "#/components/schemas/Submission"
                - type: object
                  additionalProperties: false
                  required: [updates]
                  properties:
                    updates: {type: array, maxItems: 1000, items: {$ref: "#/components/schemas/Submission"}}
            example: {leaderboard: career, user: jamesle01, score: 18.5, at: "1996-04-21T00:00:00Z"}
      responses:
        "200":
          description: The result of the submission. For a batch, one result per score, in request order.
          headers:
            Idempotency-Replayed: {description: Set to true if this is the stored response to an earlier request., schema: {type: string}}
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/Outcome"
                  - type: object
                    required: [results]
                    properties:
                      results:
                        type: array
                        items:
                          oneOf:
                            - $ref: "#/components/schemas/Outcome"
                            - $ref: "#/components/schemas/BriefOutcome"
                            - $ref: "#/components/schemas/ProblemElement"
        default: {$ref: "#/components/responses/Problem"}
  /v1/scores/atomic:
    post:
      operationId: submitAtomically
      summary: Submit several scores atomically.
      description: Either all scores are applied or none are. A request can span 16 leaderboards, at most one of which has a tournament, and can include each user once per leaderboard. If a score is rejected, the response is its error, and `errors` identifies the item.
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/IdempotencyAge"
        - $ref: "#/components/parameters/Signature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [updates]
              properties:
                updates: {type: array, minItems: 1, maxItems: 100, items: {$ref: "#/components/schemas/Submission"}}
      responses:
        "200":
          description: One result per score, in request order.
          content:
            application/json:
              schema:
                type: object
                required: [results]
                properties:
                  results: {type: array, items: {$ref: "#/components/schemas/Outcome"}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/scores/bulk:
    post:
      operationId: uploadScores
      summary: Upload any number of scores, one per line.
      description: "Send an `Idempotency-Key` to make the upload resumable. A retry skips the lines that have counted, unless a clear, deletion or restore has removed their scores. With `Accept: application/x-ndjson`, the response is a stream of progress lines followed by a summary."
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/IdempotencyAge"
        - $ref: "#/components/parameters/query_from_line"
        - $ref: "#/components/parameters/query_leaderboard"
        - $ref: "#/components/parameters/query_decimal"
        - $ref: "#/components/parameters/query_dates"
        - $ref: "#/components/parameters/query_time_zone"
        - $ref: "#/components/parameters/query_unit"
        - $ref: "#/components/parameters/query_user_column"
        - $ref: "#/components/parameters/query_score_column"
        - $ref: "#/components/parameters/query_at_column"
        - $ref: "#/components/parameters/query_ignore"
        - $ref: "#/components/parameters/query_literal_users"
        - $ref: "#/components/parameters/query_leaderboard_column"
        - $ref: "#/components/parameters/query_header"
        - $ref: "#/components/parameters/query_clock"
        - $ref: "#/components/parameters/query_login"
        - $ref: "#/components/parameters/query_level-upload"
        - $ref: "#/components/parameters/query_level_column"
        - $ref: "#/components/parameters/query_literal_levels"
      requestBody:
        required: true
        content:
          application/x-ndjson:
            schema: {type: string, description: "One Submission per line, or a single array of them. Blank lines are ignored."}
          text/csv:
            schema: {type: string, description: "A header row such as `user,score`, followed by one submission per row."}
      responses:
        "200":
          description: The entire upload was read.
          content:
            application/json: {schema: {$ref: "#/components/schemas/UploadSummary"}}
            application/x-ndjson:
              schema:
                description: One object per line, ending with the summary.
                oneOf:
                  - {$ref: "#/components/schemas/UploadProgress", not: {required: [lines]}}
                  - $ref: "#/components/schemas/UploadSummary"
        default:
          description: The upload was interrupted. Continue from `resume_from_line`.
          content:
            application/problem+json: {schema: {$ref: "#/components/schemas/UploadProblem"}}
  /v1/leaderboards:
    post:
      operationId: createLeaderboard
      summary: Create a leaderboard.
      parameters:
        - $ref: "#/components/parameters/query_dry_run"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewLeaderboard"}
      responses:
        "200":
          description: With `dry_run`, the leaderboard that would be created.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Leaderboard"}}
        "201":
          description: The leaderboard was created.
          headers:
            Location: {schema: {type: string}}
            ETag: {schema: {type: string}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Leaderboard"}}
        default: {$ref: "#/components/responses/Problem"}
    get:
      operationId: listLeaderboards
      summary: List the project's leaderboards, ordered by ID.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: A page of results.
          content:
            application/json:
              schema:
                type: object
                required: [leaderboards, next]
                properties:
                  leaderboards: {type: array, items: {$ref: "#/components/schemas/Leaderboard"}}
                  next: {type: [string, "null"]}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: describeLeaderboard
      summary: Get a leaderboard's definition and status.
      parameters:
        - {name: If-None-Match, in: header, description: The ETags of responses that you have cached., schema: {type: string}}
      responses:
        "200": {$ref: "#/components/responses/Leaderboard"}
        "304": {description: The leaderboard hasn't changed.}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeLeaderboard
      summary: Update a leaderboard's definition with a merge patch (RFC 7396).
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody:
        required: true
        content:
          application/merge-patch+json: {schema: {$ref: "#/components/schemas/Definition"}}
          application/json: {schema: {$ref: "#/components/schemas/Definition"}}
      responses:
        "200": {$ref: "#/components/responses/Leaderboard"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteLeaderboard
      summary: Delete a leaderboard and all of its entries.
      description: You can undelete it for seven days, unless it is a plain sorted set.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "204": {description: The deletion succeeded.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/adoptions:
    get:
      operationId: listAdoptions
      summary: List the patterns of adopted sorted sets.
      description: Requires the `admin` scope for all leaderboards.
      responses:
        "200":
          description: All patterns, in order.
          content:
            application/json:
              schema:
                type: object
                required: [adoptions]
                properties:
                  adoptions: {type: array, items: {$ref: "#/components/schemas/Adoption"}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/adoptions/{pattern}:
    parameters:
      - {name: pattern, in: path, required: true, description: "A Redis key, in which `*` stands for any text.", schema: {type: string, minLength: 1, maxLength: 255}}
    put:
      operationId: adoptSets
      summary: Give matching sorted sets events, bans, rules and analytics, including those created later.
      description: Requires the `admin` scope for all leaderboards. Replaces the pattern's order and rules. Safe to retry.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                order: {enum: [desc, asc], default: desc, description: "With `asc`, events and rules treat lower scores as better."}
                rules: {$ref: "#/components/schemas/RuleList"}
      responses:
        "200": {description: The adoption., content: {application/json: {schema: {$ref: "#/components/schemas/Adoption"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: releaseSets
      summary: Release a pattern. Its sets keep their members.
      description: Requires the `admin` scope for all leaderboards.
      responses:
        "204": {description: The pattern was released.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/deleted-leaderboards:
    get:
      operationId: listDeletedLeaderboards
      summary: List the deleted leaderboards that can be brought back, newest first.
      description: Requires the `admin` scope for all leaderboards.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: A page of results.
          content:
            application/json:
              schema:
                type: object
                required: [leaderboards, next]
                properties:
                  leaderboards: {type: array, items: {$ref: "#/components/schemas/DeletedLeaderboard"}}
                  next: {type: [string, "null"]}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/clear:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: clearLeaderboard
      summary: Remove all scores and seasons of a leaderboard. You can undo this for seven days.
      description: Requires the `admin` scope. The definition, review rules, bans and public page stay. Returns `limit_reached` if a cleared or deleted copy must be purged first.
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
      responses:
        "200": {description: The leaderboard was cleared., content: {application/json: {schema: {$ref: "#/components/schemas/ClearResult"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/undo-clear:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: undoClear
      summary: Bring back the scores that a clear removed.
      description: Requires the `admin` scope. Returns `version_conflict` if there are new scores, players or rules since the clear, and `unknown_leaderboard` if there is nothing to undo.
      parameters:
        - {$ref: "#/components/parameters/query_deleted_at", description: "Selects the copy to bring back. Defaults to that of the last clear."}
        - {$ref: "#/components/parameters/query_force", description: "If true, newer scores and rules become a deleted leaderboard, which another undo can bring back."}
        - $ref: "#/components/parameters/IdempotencyKey"
      responses:
        "200": {description: The clear was undone., content: {application/json: {schema: {$ref: "#/components/schemas/ClearResult"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/undelete:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: undeleteLeaderboard
      summary: Bring back a deleted leaderboard.
      description: Requires the `admin` scope. Returns `leaderboard_exists` if the ID has been taken, and `version_conflict` if a restored copy has had other bans, strikes or claims.
      parameters:
        - {$ref: "#/components/parameters/query_deleted_at", description: "Selects one of several deleted leaderboards with this ID. Defaults to the latest."}
      responses:
        "200": {$ref: "#/components/responses/Leaderboard"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/purge:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: purgeLeaderboard
      summary: Permanently remove a deleted leaderboard.
      description: Requires the `admin` scope. It never affects a leaderboard that isn't deleted.
      parameters:
        - {$ref: "#/components/parameters/query_deleted_at", description: "Selects one of several deleted leaderboards with this ID. Defaults to all."}
      responses:
        "204": {description: The purge succeeded.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/top:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: top
      summary: Get a page of a ranking, starting at the top by default.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_from_rank"
        - $ref: "#/components/parameters/query_user"
        - $ref: "#/components/parameters/query_at"
        - $ref: "#/components/parameters/query_since"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_standings"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
        - {name: Laurel-Export, in: header, description: "A unique ID for an export with a secret key. All pages with this ID show the moment of the first, and include dimensions.", schema: {type: string, minLength: 1, maxLength: 128}}
        - {name: Laurel-Names, in: header, description: "For exports from a server: return 503 rather than omit names that can't be read.", schema: {type: string, enum: [required]}}
      responses:
        "200": {$ref: "#/components/responses/Page"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/rank/{user}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    get:
      operationId: rank
      summary: Get a user's rank.
      parameters:
        - $ref: "#/components/parameters/query_at"
        - $ref: "#/components/parameters/query_since"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_standings"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200":
          description: The user's entry and rank.
          content:
            application/json:
              schema:
                allOf:
                  - $ref: "#/components/schemas/Entry"
                  - $ref: "#/components/schemas/Context"
                  - type: object
                    required: [percentile]
                    properties:
                      percentile: {type: number, minimum: 0, maximum: 100}
                      moved_since: {type: [string, "null"], format: date-time, description: The time of the snapshot used for `since`.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/around/{user}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    get:
      operationId: around
      summary: Get the entries around a user.
      parameters:
        - $ref: "#/components/parameters/query_radius"
        - $ref: "#/components/parameters/query_at"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_standings"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200": {$ref: "#/components/responses/Page"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/friends/{user}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    get:
      operationId: rankFriends
      summary: Rank a player among those they follow, or in one of their circles.
      description: Entries have `relative_rank`, and `total` counts only them. Without `limit`, the page has all. A token reads only its own player's.
      parameters:
        - $ref: "#/components/parameters/query_circle"
        - $ref: "#/components/parameters/query_at"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking-players"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_standings"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_from_rank"
      responses:
        "200": {$ref: "#/components/responses/Page"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/inbox:
    parameters:
      - $ref: "#/components/parameters/user"
    get:
      operationId: getInbox
      summary: List who has overtaken a player, the rewards that they can claim, and the verdicts on their runs.
      description: Reading marks nothing as read. Follow `next` until it is null, also after an empty page.
      parameters:
        - $ref: "#/components/parameters/query_leaderboard"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: A page of the inbox.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Inbox"}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/inbox/read:
    parameters:
      - $ref: "#/components/parameters/user"
    post:
      operationId: markInboxRead
      summary: Mark a page of a player's inbox as read.
      description: Send the receipt of an empty page too. It is safe to repeat. Another player's receipt gets `invalid_cursor`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [receipt]
              properties:
                receipt: {type: [string, "null"], description: "The page's `receipt`."}
      responses:
        "204": {description: The page's news won't appear again.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/ranks:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: ranks
      summary: Get the ranks of several users, such as a player's friends.
      parameters:
        - $ref: "#/components/parameters/query_at"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking-players"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_standings"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
        - $ref: "#/components/parameters/query_sorted"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [users]
              properties:
                users: {type: array, maxItems: 500, items: {$ref: "#/components/schemas/User"}}
      responses:
        "200":
          description: The users' entries in request order, and a list of the users who have no entry.
          content:
            application/json:
              schema:
                allOf:
                  - $ref: "#/components/schemas/Context"
                  - type: object
                    required: [entries, not_found]
                    properties:
                      entries: {type: array, items: {$ref: "#/components/schemas/Entry"}}
                      not_found: {type: array, items: {type: string}}
                      linked: {type: object, additionalProperties: {type: string}, description: "For each linked account that was found, the guest who has its entry."}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/entries/{user}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    delete:
      operationId: removeEntry
      summary: Remove a user from all rankings of a leaderboard, or from one level.
      parameters:
        - $ref: "#/components/parameters/query_ranking-level"
        - $ref: "#/components/parameters/query_dimension"
        - {$ref: "#/components/parameters/query_force", description: "If true, it may change who wins the prizes of a season that has ended, instead of failing with `season_closed`."}
      responses:
        "204": {description: The deletion succeeded.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/entries/{user}/attachment:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    get:
      operationId: getAttachment
      summary: Download the attachment of a user's entry.
      description: Fails with `unknown_user` if the ranking has no such entry, with `attachment_not_found` if the entry has no attachment, and with `recording_withheld` while other players can still play its seed.
      parameters:
        - $ref: "#/components/parameters/query_at"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking-scores"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
        - {name: If-None-Match, in: header, description: The ETags of responses that you have cached., schema: {type: string}}
      responses:
        "200": {description: "The bytes as they were submitted, with an `ETag`.", content: {application/octet-stream: {schema: {type: string}}}}
        "304": {description: The attachment hasn't changed.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/seasons:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listSeasons
      summary: List the seasons of each window, newest first.
      parameters:
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: A page of results.
          content:
            application/json:
              schema:
                type: object
                required: [seasons, next, position]
                properties:
                  seasons: {type: array, items: {$ref: "#/components/schemas/Season"}}
                  next: {type: [string, "null"]}
                  position: {$ref: "#/components/schemas/Position"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/seasons/end:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: endSeason
      summary: End a window's current season now. The next score starts a new season.
      parameters:
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
      responses:
        "200": {description: The season that was ended., content: {application/json: {schema: {$ref: "#/components/schemas/Season"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/live:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: watchLeaderboard
      summary: Stream a page of a ranking as server-sent events, with an update whenever it changes.
      security: [{apiKey: []}, {bearer: []}, {ticket: []}]
      parameters:
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_standings"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_from_rank"
        - $ref: "#/components/parameters/query_user"
        - $ref: "#/components/parameters/query_ticket"
        - $ref: "#/components/parameters/query_friends"
        - $ref: "#/components/parameters/query_circle"
        - $ref: "#/components/parameters/query_radius-live"
        - $ref: "#/components/parameters/query_last_event_id"
      responses:
        "200": {$ref: "#/components/responses/Stream"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/live:
    get:
      operationId: watchLeaderboards
      summary: Stream up to 20 rankings over one connection.
      description: Give either `subscription`, or `board` with parameters that apply to all of its leaderboards.
      security: [{apiKey: []}, {bearer: []}, {ticket: []}]
      parameters:
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_standings"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_board"
        - $ref: "#/components/parameters/query_subscription"
        - $ref: "#/components/parameters/query_friends"
        - $ref: "#/components/parameters/query_circle"
        - $ref: "#/components/parameters/query_radius-live"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_from_rank"
        - $ref: "#/components/parameters/query_user"
        - $ref: "#/components/parameters/query_ticket"
      responses:
        "200": {$ref: "#/components/responses/Stream"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/live/tickets:
    post:
      operationId: makeTicket
      summary: Create a ticket to use in one stream's URL instead of your key or token. It is valid for a minute.
      responses:
        "201":
          description: The resource was created.
          content:
            application/json:
              schema:
                type: object
                required: [ticket, expires_at]
                properties:
                  ticket: {type: string}
                  expires_at: {type: string, format: date-time}
        default: {$ref: "#/components/responses/Problem"}
  /b/{slug}/live:
    parameters:
      - {name: slug, in: path, required: true, description: The last segment of the public page's URL., schema: {type: string}}
    get:
      operationId: watchPublicBoard
      summary: Stream the ranking shown on a public page.
      security: []
      parameters:
        - $ref: "#/components/parameters/query_ranking-public"
        - $ref: "#/components/parameters/query_level"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_user"
      responses:
        "200": {$ref: "#/components/responses/Stream"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/hidden:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listHidden
      summary: List a leaderboard's hidden users, ordered by name.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: A page of results.
          content:
            application/json:
              schema:
                type: object
                required: [users, next]
                properties:
                  users: {type: array, items: {$ref: "#/components/schemas/User"}}
                  next: {type: [string, "null"]}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/hidden/{user}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    put:
      operationId: hideUser
      summary: Hide a user from other players in every ranking of a leaderboard (a shadow ban).
      responses:
        "204": {description: The user is hidden from other players.}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: showUser
      summary: Unhide a user, with their entries intact.
      description: Lifts the user's ban from this leaderboard or, if there is none, the hiding by their reviews.
      responses:
        "204": {description: The user is visible unless another cause hides them.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/rules:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: getRules
      summary: Get the rules that flag suspicious scores for review.
      responses:
        "200": {description: The rules., content: {application/json: {schema: {$ref: "#/components/schemas/Rules"}}}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setRules
      summary: Replace the review rules. They apply to new scores only. A sorted set gets its rules from its adoption.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Rules"}}}}
      responses:
        "200": {description: The rules., content: {application/json: {schema: {$ref: "#/components/schemas/Rules"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/rules/try:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: tryRules
      summary: Test rules against the event history to see which players they would flag. This changes nothing.
      parameters:
        - $ref: "#/components/parameters/query_since"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Rules"}}}}
      responses:
        "200":
          description: Up to about 100 flagged players, earliest first.
          content:
            application/json:
              schema:
                type: object
                required: [checked, complete, found]
                properties:
                  checked: {type: integer, description: The number of scores checked.}
                  complete: {type: boolean, description: Whether all scores were checked.}
                  found: {type: array, items: {$ref: "#/components/schemas/Finding"}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/replays:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listReplays
      summary: List a leaderboard's replays. A replay re-ranks the same scores under different rules.
      responses:
        "200":
          description: A list with at most one replay.
          content:
            application/json:
              schema:
                type: object
                required: [replays]
                properties:
                  replays: {type: array, maxItems: 1, items: {$ref: "#/components/schemas/Replay"}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: startReplay
      summary: Start re-ranking past scores under different rules, without affecting the live leaderboard. This replaces any previous replay.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: A merge patch for the definition, with the additional fields `without_users`, `until` and `closed_results`.
              allOf: [{$ref: "#/components/schemas/Definition"}]
              properties:
                without_users: {type: array, maxItems: 1000, items: {$ref: "#/components/schemas/User"}}
                closed_results: {type: boolean, default: false, description: "Whether to also re-rank closed seasons with rewards, leagues or held claims. A new winner can then claim a prize that was already paid."}
                until: {type: string, format: date-time}
      responses:
        "201":
          description: The replay has started.
          headers:
            Location: {schema: {type: string}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Replay"}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/replays/{replay}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/replay"
    get:
      operationId: getReplay
      summary: Get a replay's progress and the rank changes that it would cause.
      responses:
        "200": {description: The replay., content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: dropReplay
      summary: Discard the inactive ranking, which players don't see.
      responses:
        "204": {description: The deletion succeeded.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/replays/{replay}/adopt:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/replay"
    post:
      operationId: adoptReplay
      summary: Adopt the replay's rules and ranking. The switch is atomic and happens shortly afterwards. Safe to retry.
      responses:
        "200": {description: The replay., content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/replays/{replay}/undo:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/replay"
    post:
      operationId: undoReplay
      summary: Switch back to the previous rules. Safe to retry.
      responses:
        "200": {description: The replay., content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/reviews:
    get:
      operationId: listReviews
      summary: List the scores flagged for review, newest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_state"
        - $ref: "#/components/parameters/query_leaderboard"
        - $ref: "#/components/parameters/query_user"
      responses:
        "200":
          description: A page of results.
          content:
            application/json:
              schema:
                type: object
                required: [reviews, next]
                properties:
                  reviews: {type: array, items: {$ref: "#/components/schemas/Review"}}
                  next: {type: [string, "null"]}
        default: {$ref: "#/components/responses/Problem"}
  /v1/reviews/{id}:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: decideReview
      summary: Resolve a review by keeping the score or hiding the player, or undo the decision.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [decision]
              properties:
                decision: {enum: [keep, hide, reopen]}
                breaches: {type: integer, minimum: 1, description: "As you read it. `keep` returns `condition_failed` if the review has another number."}
                note: {type: string, maxLength: 1000}
      responses:
        "200": {description: The updated review., content: {application/json: {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players:
    get:
      operationId: searchProfiles
      summary: Find players by the beginning of their name or ID.
      description: Returns up to 100 players who have a name (default 10). Matching names come first, ignoring case and accents. A player token searches names only.
      parameters:
        - $ref: "#/components/parameters/query_prefix"
        - $ref: "#/components/parameters/query_limit"
      responses:
        "200": {description: The players., content: {application/json: {schema: {$ref: "#/components/schemas/Profiles"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: setNames
      summary: Change up to 1000 profiles.
      description: Requires the `admin` scope for all leaderboards. If the request fails, some names may be set. It is safe to repeat.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewNames"}}}}
      responses:
        "200": {description: "One result per player, in request order.", content: {application/json: {schema: {$ref: "#/components/schemas/NamingResults"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}:
    parameters:
      - $ref: "#/components/parameters/user"
    get:
      operationId: getProfile
      summary: Get a player's profile.
      responses:
        "200": {description: The profile. An unknown player has no name., content: {application/json: {schema: {$ref: "#/components/schemas/Profile"}}}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setName
      summary: Change a player's name, country, avatar, tag or anonymity.
      description: Fails with `invalid_name`, `name_taken` or `name_blocked` if a text is refused, and then changes nothing.
      parameters:
        - $ref: "#/components/parameters/query_force"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewName"}}}}
      responses:
        "200": {description: The profile with the normalized name., content: {application/json: {schema: {$ref: "#/components/schemas/Profile"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/name:
    parameters:
      - $ref: "#/components/parameters/user"
    delete:
      operationId: resetName
      summary: Remove a player's display name, and keep them from using it again.
      description: Requires the `admin` scope for all leaderboards.
      responses:
        "204": {description: The player has no name now.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/hidden:
    get:
      operationId: listHiddenEverywhere
      summary: List the users who are hidden across the project, ordered by name.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: A page of results.
          content:
            application/json:
              schema:
                type: object
                required: [users, next]
                properties:
                  users: {type: array, items: {$ref: "#/components/schemas/User"}}
                  next: {type: [string, "null"]}
        default: {$ref: "#/components/responses/Problem"}
  /v1/hidden/{user}:
    parameters:
      - $ref: "#/components/parameters/user"
    put:
      operationId: hideUserEverywhere
      summary: Hide a user on all current and future leaderboards of the project.
      description: Retry if the request fails. A project can hide up to 10,000 users.
      responses:
        "204": {description: The user is hidden from other players.}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: showUserEverywhere
      summary: Unhide a user across the project. They stay hidden on leaderboards where they were hidden individually.
      responses:
        "204": {description: The user is no longer hidden across the project.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/sessions:
    post:
      operationId: createSession
      summary: Sign a player in.
      description: Requires a publishable key. An empty object creates a guest.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/SignIn"}}}}
      responses:
        "200": {description: The player and their token., content: {application/json: {schema: {$ref: "#/components/schemas/Session"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/links:
    parameters:
      - $ref: "#/components/parameters/user"
    post:
      operationId: linkAccount
      summary: Link an account to a guest. Safe to retry.
      description: Requires the guest's session token in place of a key. An account whose player isn't empty gets `account_in_use`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Login"}}}}
      responses:
        "200": {description: The account now signs in as this guest., content: {application/json: {schema: {$ref: "#/components/schemas/AccountLink"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/transfer-codes:
    parameters:
      - $ref: "#/components/parameters/user"
    post:
      operationId: createTransferCode
      summary: Create a code that signs a guest in on another device.
      description: With the guest's session token, the code lasts ten minutes. With a key that has the `admin` scope for all leaderboards, it lasts 24 hours.
      responses:
        "201": {description: The code replaces the previous one and works once., content: {application/json: {schema: {$ref: "#/components/schemas/TransferCode"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/blocked:
    get:
      operationId: listBlocks
      summary: List the blocked players, in no particular order.
      description: Requires the `admin` scope for all leaderboards.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/BlockList"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/blocked/{user}:
    parameters:
      - $ref: "#/components/parameters/user"
    put:
      operationId: blockUser
      summary: Refuse a player's tokens, streams and sign-ins, in place of any earlier block.
      description: Requires the `admin` scope for all leaderboards. A project can block up to 10,000 players.
      parameters:
        - $ref: "#/components/parameters/query_seconds-block"
      responses:
        "204": {description: The player is blocked. Other nodes follow within 2 seconds.}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: unblockUser
      summary: End a player's block.
      description: Requires the `admin` scope for all leaderboards.
      responses:
        "204": {description: The player isn't blocked.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/following:
    parameters:
      - $ref: "#/components/parameters/user"
    get:
      operationId: listFollowing
      summary: List the players whom a player follows.
      description: Requires the player's token, or the `read` scope for all leaderboards.
      parameters:
        - $ref: "#/components/parameters/query_limit-contacts"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: "A page of players.", content: {application/json: {schema: {$ref: "#/components/schemas/ContactPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setFollowing
      summary: Replace the list of players whom a player follows.
      description: Requires an API key with the `write` scope for all leaderboards.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewFollowing"}}}}
      responses:
        "200": {description: "The list is replaced.", content: {application/json: {schema: {$ref: "#/components/schemas/SkippedUsers"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/following/{other}:
    parameters:
      - $ref: "#/components/parameters/user"
      - $ref: "#/components/parameters/other"
    put:
      operationId: follow
      summary: Follow a player.
      description: Requires the player's token, or the `write` scope for all leaderboards. Fails with `follow_refused` or, beyond 500, `limit_reached`.
      responses:
        "204": {description: "The player follows the other."}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: unfollow
      summary: Stop following a player.
      description: Requires the player's token, or the `write` scope for all leaderboards.
      responses:
        "204": {description: "The player doesn't follow the other."}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/followers:
    parameters:
      - $ref: "#/components/parameters/user"
    get:
      operationId: listFollowers
      summary: List a player's followers.
      description: Requires the player's token, or the `read` scope for all leaderboards.
      parameters:
        - $ref: "#/components/parameters/query_limit-contacts"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: "A page of players.", content: {application/json: {schema: {$ref: "#/components/schemas/ContactPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/followers/{other}:
    parameters:
      - $ref: "#/components/parameters/user"
      - $ref: "#/components/parameters/other"
    delete:
      operationId: removeFollower
      summary: Remove a follower.
      description: Requires the player's token, or the `write` scope for all leaderboards.
      responses:
        "204": {description: "The other doesn't follow the player."}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/blocked:
    parameters:
      - $ref: "#/components/parameters/user"
    get:
      operationId: listBlockedFollowers
      summary: List the players whom a player has blocked.
      description: Requires the player's token, or the `read` scope for all leaderboards.
      parameters:
        - $ref: "#/components/parameters/query_limit-contacts"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: "A page of players.", content: {application/json: {schema: {$ref: "#/components/schemas/ContactPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/blocked/{other}:
    parameters:
      - $ref: "#/components/parameters/user"
      - $ref: "#/components/parameters/other"
    put:
      operationId: blockFollower
      summary: End and prevent following between two players.
      description: Requires the player's token, or the `write` scope for all leaderboards.
      responses:
        "204": {description: "The player has blocked the other."}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: unblockFollower
      summary: End a player's block of another.
      description: Requires the player's token, or the `write` scope for all leaderboards.
      responses:
        "204": {description: "The player doesn't block the other."}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/friend-code:
    parameters:
      - $ref: "#/components/parameters/user"
    post:
      operationId: getFriendCode
      summary: Get a player's friend code, creating one if necessary.
      description: Requires the player's token, or the `write` scope for all leaderboards.
      responses:
        "200": {description: "The current code.", content: {application/json: {schema: {$ref: "#/components/schemas/FriendCode"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: revokeFriendCode
      summary: End a player's friend code.
      description: Requires the player's token, or the `write` scope for all leaderboards.
      responses:
        "204": {description: "The player has no code."}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/friends:
    parameters:
      - $ref: "#/components/parameters/user"
    post:
      operationId: addFriend
      summary: Enter a friend code, so that both players follow each other.
      description: Requires the player's token, or the `write` scope for all leaderboards. Fails with `invalid_code`, `follow_refused` or `limit_reached`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewFriend"}}}}
      responses:
        "200": {description: "The code's owner.", content: {application/json: {schema: {$ref: "#/components/schemas/Contact"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/circles:
    parameters:
      - $ref: "#/components/parameters/user"
    get:
      operationId: listCircles
      summary: List a player's circles.
      description: Requires the player's token, or the `read` scope for all leaderboards.
      responses:
        "200": {description: "Up to 20 circles without their members, oldest first.", content: {application/json: {schema: {$ref: "#/components/schemas/CircleList"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: joinCircle
      summary: Join a circle by its code.
      description: Requires the player's token, or the `write` scope for all leaderboards. Fails with `invalid_code` or `limit_reached`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/CircleInvitation"}}}}
      responses:
        "200": {description: "The circle.", content: {application/json: {schema: {$ref: "#/components/schemas/Circle"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/circles:
    post:
      operationId: createCircle
      summary: Create a circle.
      description: Requires the owner's token, or the `write` scope for all leaderboards.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewCircle"}}}}
      responses:
        "201": {description: "The new circle.", content: {application/json: {schema: {$ref: "#/components/schemas/Circle"}}}}
        "200": {description: "The owner's existing circle of this name.", content: {application/json: {schema: {$ref: "#/components/schemas/Circle"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/circles/{circle}:
    parameters:
      - $ref: "#/components/parameters/circle"
    get:
      operationId: getCircle
      summary: Get a circle with its members.
      description: Requires a member's token, or the `read` scope for all leaderboards.
      responses:
        "200": {description: "The circle.", content: {application/json: {schema: {$ref: "#/components/schemas/Circle"}}}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: renameCircle
      summary: Rename a circle.
      description: Requires the owner's token, or the `write` scope for all leaderboards.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/CircleName"}}}}
      responses:
        "200": {description: "The circle.", content: {application/json: {schema: {$ref: "#/components/schemas/Circle"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteCircle
      summary: Delete a circle.
      description: Requires the owner's token, or the `write` scope for all leaderboards.
      responses:
        "204": {description: "The circle is deleted."}
        default: {$ref: "#/components/responses/Problem"}
  /v1/circles/{circle}/code:
    parameters:
      - $ref: "#/components/parameters/circle"
    post:
      operationId: renewCircleCode
      summary: Replace a circle's invitation code.
      description: Requires the owner's token, or the `write` scope for all leaderboards.
      responses:
        "200": {description: "The circle.", content: {application/json: {schema: {$ref: "#/components/schemas/Circle"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/circles/{circle}/members/{user}:
    parameters:
      - $ref: "#/components/parameters/circle"
      - $ref: "#/components/parameters/user"
    put:
      operationId: addCircleMember
      summary: Add a player to a circle without a code.
      description: Requires an API key with the `write` scope for all leaderboards.
      responses:
        "204": {description: "The player is a member."}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: removeCircleMember
      summary: Leave a circle, or remove a member.
      description: Requires the member's or the owner's token, or the `write` scope for all leaderboards.
      responses:
        "204": {description: "The player isn't a member."}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/source:
    parameters:
      - $ref: "#/components/parameters/user"
    get:
      operationId: listSourceGuests
      summary: List the guests who signed in from the same address as a guest in the last 7 days.
      description: Requires the `admin` scope for all leaderboards.
      responses:
        "200": {description: "Up to 200 guests, including this one. Empty if the player has no source.", content: {application/json: {schema: {$ref: "#/components/schemas/SourceGuests"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: moderateSource
      summary: Hide, show, block or unblock all guests from a guest's source.
      description: Requires the `admin` scope for all leaderboards. Retry if the request fails.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/SourceAction"}}}}
      responses:
        "200": {description: The guests to whom it applied., content: {application/json: {schema: {$ref: "#/components/schemas/ModeratedGuests"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/devices:
    parameters:
      - $ref: "#/components/parameters/user"
    get:
      operationId: listDevices
      summary: List the devices that a player has signed in on.
      description: Requires the `admin` scope for all leaderboards.
      responses:
        "200": {description: "The first device, the latest 16 others and those that were signed out.", content: {application/json: {schema: {$ref: "#/components/schemas/DeviceList"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/players/{user}/sign-out:
    parameters:
      - $ref: "#/components/parameters/user"
    post:
      operationId: signOutDevice
      summary: End the secret and tokens of one of a player's devices, or of all.
      description: Requires the `admin` scope for all leaderboards.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/SignOut"}}}}
      responses:
        "204": {description: The device is signed out.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/device-keys:
    get:
      operationId: listDeviceKeys
      summary: List the keys whose device secrets are accepted.
      description: Requires the `admin` scope for all leaderboards.
      responses:
        "200": {description: "The keys, oldest first.", content: {application/json: {schema: {$ref: "#/components/schemas/DeviceKeys"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/device-keys/rotate:
    post:
      operationId: rotateDeviceKey
      summary: Create a key for device secrets. Devices get a new secret when they renew their token.
      description: Requires the `admin` scope for all leaderboards. A project can have eight keys.
      responses:
        "200": {description: "The keys, oldest first.", content: {application/json: {schema: {$ref: "#/components/schemas/DeviceKeys"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/device-keys/retire:
    post:
      operationId: retireDeviceKeys
      summary: End the device secrets of all keys but the newest.
      description: Requires the `admin` scope for all leaderboards. It can't be undone.
      responses:
        "200": {description: The remaining key., content: {application/json: {schema: {$ref: "#/components/schemas/DeviceKeys"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/users/{user}:
    parameters:
      - $ref: "#/components/parameters/user"
    delete:
      operationId: eraseUser
      summary: Erase a user from all leaderboards, past seasons, sorted sets and events.
      description: Each request processes up to 5000 leaderboards. Repeat it with `next` as the cursor until `next` is null. After an error, start over. With a session token, players erase themselves in one request, but keep their bans.
      parameters:
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: The progress so far.
          content:
            application/json:
              schema:
                type: object
                required: [leaderboards, next]
                properties:
                  leaderboards: {type: integer, minimum: 0, description: The number of leaderboards in which this request found the user.}
                  linked_to: {type: string, description: "For a linked account, its guest, who isn't erased."}
                  next: {type: [string, "null"], description: "The cursor for the next request, or null when the erasure is complete."}
        default: {$ref: "#/components/responses/Problem"}
  /v1/users/{user}/export:
    parameters:
      - $ref: "#/components/parameters/user"
    get:
      operationId: exportUser
      summary: Export everything that the project stores about a user.
      description: Requires the `admin` scope for all leaderboards. The export reveals shadow bans and moderators' notes. For an unknown user, the lists are empty. With a session token, players get their own data without any sign of moderation.
      responses:
        "200": {description: "A streamed response. If the connection closes early, the export is incomplete.", content: {application/json: {schema: {$ref: "#/components/schemas/UserExport"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/events:
    get:
      operationId: listEvents
      summary: List the project's events, oldest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_since"
        - $ref: "#/components/parameters/query_type"
        - $ref: "#/components/parameters/query_leaderboard"
        - $ref: "#/components/parameters/query_user"
      responses:
        "200":
          description: A page of events, which may be empty.
          content:
            application/json:
              schema:
                type: object
                required: [events, next, more]
                properties:
                  events: {type: array, items: {$ref: "#/components/schemas/Event"}}
                  next: {type: string, description: The cursor for later events. It is present even if there are none yet.}
                  more: {type: boolean, description: Whether more events may be available immediately.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/events/export:
    get:
      operationId: exportEvents
      summary: Export all events, oldest first.
      parameters:
        - $ref: "#/components/parameters/query_format"
        - $ref: "#/components/parameters/query_since"
        - $ref: "#/components/parameters/query_type"
        - $ref: "#/components/parameters/query_leaderboard"
        - $ref: "#/components/parameters/query_user"
      responses:
        "200":
          description: A streamed response. If the connection closes early, the export is incomplete.
          content:
            application/x-ndjson: {schema: {$ref: "#/components/schemas/Event"}}
            text/csv: {schema: {type: string}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/distribution:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: distribution
      summary: Get the scores needed to reach the top 1%, 5%, 10%, 15% and so on up to 100%.
      parameters:
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking-scores"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200":
          description: One threshold per percentage, best first. An empty ranking has none.
          content:
            application/json:
              schema:
                allOf:
                  - $ref: "#/components/schemas/Context"
                  - type: object
                    required: [marks]
                    properties:
                      marks: {type: array, items: {$ref: "#/components/schemas/Mark"}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/place:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: placeOfScore
      summary: Get the rank that a new user would have with a given score, and the entries around it.
      parameters:
        - $ref: "#/components/parameters/query_score"
        - $ref: "#/components/parameters/query_radius"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking-scores"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200": {description: The score's hypothetical rank., content: {application/json: {schema: {$ref: "#/components/schemas/ScorePlace"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/range:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: range
      summary: List the entries in a score range.
      parameters:
        - $ref: "#/components/parameters/query_min_score"
        - $ref: "#/components/parameters/query_max_score"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking-scores"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200": {description: "A page of entries, best first.", content: {application/json: {schema: {$ref: "#/components/schemas/Range"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/histogram:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: histogram
      summary: Get a histogram of scores, with buckets of equal width.
      parameters:
        - $ref: "#/components/parameters/query_buckets"
        - $ref: "#/components/parameters/query_min_score"
        - $ref: "#/components/parameters/query_max_score"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking-scores"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200": {description: "The buckets, lowest scores first.", content: {application/json: {schema: {$ref: "#/components/schemas/Histogram"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/tiers:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: tiers
      summary: Split a ranking into tiers by rank, percentage or score, and get a user's distance to the next tier.
      parameters:
        - $ref: "#/components/parameters/query_ranks"
        - $ref: "#/components/parameters/query_percents"
        - $ref: "#/components/parameters/query_scores"
        - $ref: "#/components/parameters/query_user"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_ranking-scores"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200": {description: "The tiers, best first.", content: {application/json: {schema: {$ref: "#/components/schemas/Tiers"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/resets:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listResets
      summary: List upcoming seasons, up to 100 per window.
      parameters:
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_limit"
      responses:
        "200": {description: "The upcoming seasons of each window, soonest first.", content: {application/json: {schema: {$ref: "#/components/schemas/Resets"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/receipts/{key}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/key"
    get:
      operationId: getReceipt
      summary: Look up the result of a submission by its `Idempotency-Key`.
      description: Requires the `write` scope. For item n of a batch, append `/n` to the request's key.
      parameters:
        - {$ref: "#/components/parameters/query_user", description: "For a score that was sent with a player token, that player. Omit it for one sent with an API key."}
      responses:
        "200": {description: The original response to the submission., content: {application/json: {schema: {$ref: "#/components/schemas/Receipt"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/tournament:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: getTournament
      summary: Get a tournament's current season and a user's standing in it.
      parameters:
        - {$ref: "#/components/parameters/query_user", description: "The user whose standing is returned in `me`. With a player token, defaults to that player."}
      responses:
        "200": {description: "The season.", content: {application/json: {schema: {$ref: "#/components/schemas/Standing"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/tournament/players/{user}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    put:
      operationId: joinTournament
      summary: Join a tournament's current season. Safe to retry.
      parameters:
        - $ref: "#/components/parameters/query_match"
      responses:
        "200": {description: The season and the user's standing., content: {application/json: {schema: {$ref: "#/components/schemas/Standing"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/tournament/players/{user}/attempts:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    put:
      operationId: grantAttempts
      summary: Set a player's extra attempts for the current season. Safe to retry.
      parameters:
        - $ref: "#/components/parameters/query_extra"
      responses:
        "200": {description: The season and the user's standing., content: {application/json: {schema: {$ref: "#/components/schemas/Standing"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/winners:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listWinners
      summary: Get the state of a season's result, and the winners of all its rankings.
      description: The standings come first, then clans, then scores or each cohort, then each level. Until the result is `settled`, the winners are a preview. A page can be short and still have a `next`.
      parameters:
        - {$ref: "#/components/parameters/query_window", description: Required. The window name.}
        - {$ref: "#/components/parameters/query_season", description: "A season ID, `current` or `previous`. Defaults to `previous`."}
        - {$ref: "#/components/parameters/query_user", description: Returns only this player's prizes.}
        - {$ref: "#/components/parameters/query_limit", description: The page size. Defaults to 100.}
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: The state and a page of winners., content: {application/json: {schema: {$ref: "#/components/schemas/WinnerPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/winners/{user}/claim:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    post:
      operationId: claimPrizes
      summary: Claim all of a player's prizes of a settled season.
      description: Returns the prizes that were claimed with this `Idempotency-Key`. A retry returns them again, and claims any that were left. Fails with `season_not_final` or `claims_held` until the result has settled, with `no_reward` if the player won nothing, and with `already_claimed` if other keys claimed everything.
      parameters:
        - {name: Idempotency-Key, in: header, required: true, description: "A unique key, which makes a retry return the same prizes.", schema: {type: string, minLength: 1, maxLength: 128, pattern: "^[!-~]+$"}}
        - {$ref: "#/components/parameters/query_window", description: Required. The window name.}
        - {$ref: "#/components/parameters/query_season", description: Required. A season ID. `current` and `previous` aren't accepted.}
      responses:
        "200": {description: The prizes., content: {application/json: {schema: {$ref: "#/components/schemas/ClaimedPrizes"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/rewards:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listRewards
      summary: List the winners of one ranking, best first, and whether they have claimed their rewards.
      description: Each page scans `limit` entries of the ranking, so with cohorts or leagues it may contain fewer winners, or none.
      parameters:
        - {$ref: "#/components/parameters/query_window", description: Required. The window name.}
        - {$ref: "#/components/parameters/query_season", description: "A season ID, `current` or `previous`. Defaults to `previous`."}
        - {$ref: "#/components/parameters/query_user", description: Returns only this user.}
        - {$ref: "#/components/parameters/query_limit", description: The number of entries to scan. Defaults to 100.}
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_ranking-rewards"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_standings"
      responses:
        "200": {description: A page of results., content: {application/json: {schema: {$ref: "#/components/schemas/Winners"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/rewards/{user}/claim:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    post:
      operationId: claimReward
      summary: Claim a player's reward in one ranking of a settled season. A reward can be claimed only once.
      description: A retry with the first claim's `Idempotency-Key` returns the original response, with no time limit. Any other request fails with `already_claimed`. While the result is held, claims fail with `claims_held`.
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
        - {$ref: "#/components/parameters/query_window", description: Required. The window name.}
        - {$ref: "#/components/parameters/query_season", description: Required. A season ID. `current` and `previous` aren't accepted.}
        - $ref: "#/components/parameters/query_ranking-rewards"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_standings"
      responses:
        "200": {description: "The reward.", content: {application/json: {schema: {$ref: "#/components/schemas/Claim"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/rewards/{user}/upgrade:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    post:
      operationId: upgradeClaim
      summary: Replace a user's claim with the better reward that their place has earned since.
      description: Requires the `admin` scope. Retries work as for claims. Fails with `no_reward` if the user hasn't claimed, and with `already_claimed` if there is no better reward.
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
        - {$ref: "#/components/parameters/query_window", description: "Required. The window name."}
        - {$ref: "#/components/parameters/query_season", description: "Required. A season ID. `current` and `previous` aren't accepted."}
        - $ref: "#/components/parameters/query_ranking-rewards"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_standings"
      responses:
        "200": {description: "The new claim and the one that it replaces.", content: {application/json: {schema: {$ref: "#/components/schemas/Upgrade"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/result:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: getResult
      summary: Get every place in one ranking of a season, with its reward and promotion, and the season's rules.
      description: Requires the `admin` scope. A player who was erased or hidden by a rule after the season closed leaves a gap in `rank`.
      parameters:
        - {$ref: "#/components/parameters/query_window", description: "Required. The window name."}
        - {$ref: "#/components/parameters/query_season", description: "A season ID, `current` or `previous`. Defaults to `previous`."}
        - {$ref: "#/components/parameters/query_user", description: "Returns only this user."}
        - {$ref: "#/components/parameters/query_limit", description: "The page size. Defaults to 100."}
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_ranking-rewards"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_standings"
      responses:
        "200": {description: "The result and a page of its places.", content: {application/json: {schema: {$ref: "#/components/schemas/ResultPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/result/erased:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listErasedPlaces
      summary: List the places of erased players in a closed season, best first.
      description: Requires the `admin` scope. Each `user` is a pseudonym. Hide it to free the place, and show it to give the place back.
      parameters:
        - {$ref: "#/components/parameters/query_window", description: "Required. The window name."}
        - {$ref: "#/components/parameters/query_season", description: "A season ID or `previous`. Defaults to `previous`."}
        - {$ref: "#/components/parameters/query_limit", description: "The page size. Defaults to 100."}
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_ranking-rewards"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_standings"
      responses:
        "200": {description: "A page of places.", content: {application/json: {schema: {$ref: "#/components/schemas/ErasedPlacePage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/result/confirm:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: confirmResult
      summary: Settle a held result, so that winners can claim their rewards. Safe to retry.
      description: Requires the `admin` scope. It works even if reviews are open, and can't be undone.
      parameters:
        - {$ref: "#/components/parameters/query_window", description: "Required. The window name."}
        - {$ref: "#/components/parameters/query_season", description: "Required. A season ID. `current` and `previous` aren't accepted."}
      responses:
        "200": {description: "The settled result.", content: {application/json: {schema: {$ref: "#/components/schemas/Result"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/scores/{user}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    get:
      operationId: listScores
      summary: List a user's submitted scores, newest first.
      description: Requires the `admin` scope. The scores come from the history, which lags by about a second.
      parameters:
        - {$ref: "#/components/parameters/query_limit", description: "The page size. Defaults to 100."}
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: "A page of results.", content: {application/json: {schema: {$ref: "#/components/schemas/ScorePage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/strikes:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listStrikes
      summary: List the struck scores, ordered by ID.
      description: Requires the `admin` scope.
      parameters:
        - {$ref: "#/components/parameters/query_user", description: "Returns only this user."}
        - {$ref: "#/components/parameters/query_limit", description: "The page size. Defaults to 100."}
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: "A page of results.", content: {application/json: {schema: {$ref: "#/components/schemas/StrikePage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/strikes/{score}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/score"
    put:
      operationId: strikeScore
      summary: Strike a score. Each ranking falls back to the user's remaining scores. Safe to retry.
      description: Requires the `admin` scope. Closed seasons change too. The request waits up to 20 seconds for the history to catch up.
      parameters:
        - {$ref: "#/components/parameters/query_user", description: "The score's user. Without it, only the project's last 100,000 events are searched."}
        - $ref: "#/components/parameters/query_force"
        - {$ref: "#/components/parameters/query_dry_run", description: "If true, returns the changes without making them."}
      responses:
        "200": {description: "The score and the entries that changed.", content: {application/json: {schema: {$ref: "#/components/schemas/StrikeOutcome"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: restoreScore
      summary: Undo a strike. Safe to retry.
      description: Requires the `admin` scope.
      parameters:
        - {$ref: "#/components/parameters/query_user", description: "The score's user. Without it, only the project's last 100,000 events are searched."}
        - $ref: "#/components/parameters/query_force"
        - {$ref: "#/components/parameters/query_dry_run", description: "If true, returns the changes without making them."}
      responses:
        "200": {description: "The score and the entries that changed.", content: {application/json: {schema: {$ref: "#/components/schemas/StrikeOutcome"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/runs:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: startRun
      summary: Start a run, and get its ticket and seed. Safe to retry.
      description: Requires the same scope as a score. Submit the ticket as the score's `run`. Fails as the score would if the build is refused or the player has no attempts left.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewRun"}}}}
      responses:
        "200": {description: "The ticket.", content: {application/json: {schema: {$ref: "#/components/schemas/RunTicket"}}}}
        default: {$ref: "#/components/responses/Problem"}
    get:
      operationId: listRuns
      summary: List the runs that await a verdict, or a user's runs, oldest first.
      description: Requires the `admin` scope, except that a player's token reads its own runs.
      parameters:
        - $ref: "#/components/parameters/query_state-runs"
        - {$ref: "#/components/parameters/query_user", description: "Returns only this user. Defaults to the token's player."}
        - $ref: "#/components/parameters/query_limit-runs"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: "A page of runs.", content: {application/json: {schema: {$ref: "#/components/schemas/RunPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/runs/reopen:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: reopenRuns
      summary: Let rejected and expired runs wait for a verdict again.
      description: Requires the `admin` scope. Such runs are kept for seven days. An empty object selects all of them.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/RunSelection"}}}}
      responses:
        "200": {description: "How many runs wait again.", content: {application/json: {schema: {$ref: "#/components/schemas/ReopenedRuns"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/runs/{run}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/run"
    get:
      operationId: getRun
      summary: Get a run and its state.
      description: Requires the `admin` scope, except that a player's token reads its own runs.
      responses:
        "200": {description: "The run.", content: {application/json: {schema: {$ref: "#/components/schemas/Run"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/runs/{run}/attachment:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/run"
    get:
      operationId: getRunAttachment
      summary: Download the attachment of a run.
      description: Requires the `admin` scope, except that a player's token reads its own runs.
      responses:
        "200": {description: "The bytes as they were submitted.", content: {application/octet-stream: {schema: {type: string}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/runs/{run}/verdict:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/run"
    post:
      operationId: decideRun
      summary: Accept or reject a run, or pass it to a moderator. Safe to retry.
      description: Requires the `admin` scope. Fails with `run_decided` if the run has expired or has a different verdict, until it is reopened.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/RunVerdict"}}}}
      responses:
        "200": {description: "The run. Check its `state`: after `accept`, it is `rejected` or `expired` if a moderator has removed the score meanwhile, or its condition no longer holds.", content: {application/json: {schema: {$ref: "#/components/schemas/Run"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/levels:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listLevels
      summary: Get a page of levels, with each record holder and the entries of a player and a rival.
      parameters:
        - $ref: "#/components/parameters/query_by-levels"
        - {$ref: "#/components/parameters/query_user", description: "Adds this player's entry on each level as `me`."}
        - $ref: "#/components/parameters/query_rival"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_prefix-levels"
        - {$ref: "#/components/parameters/query_limit", description: "The page size: 1 to 1000 levels (default 100)."}
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
      responses:
        "200": {description: "The declared levels and then the others, each sorted by value.", content: {application/json: {schema: {$ref: "#/components/schemas/LevelPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/levels/{level}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/level"
    put:
      operationId: setLevel
      summary: Declare a level, or replace its title, bounds and retirement.
      description: Requires the `admin` scope. A declared level counts as an allowed value of its dimension.
      parameters:
        - $ref: "#/components/parameters/query_by-levels"
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/LevelSettings"}}
      responses:
        "200": {description: "The level.", content: {application/json: {schema: {$ref: "#/components/schemas/ChangedLevel"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: unsetLevel
      summary: Remove a level's declaration, or the whole level.
      description: Requires the `admin` scope. Without `purge`, its scores stay.
      parameters:
        - $ref: "#/components/parameters/query_by-levels"
        - $ref: "#/components/parameters/query_purge"
        - {$ref: "#/components/parameters/query_force", description: "If true, it may change who wins the prizes of a season that has ended, instead of failing with `season_closed`."}
      responses:
        "202": {description: "The purge continues in the background.", content: {application/json: {schema: {$ref: "#/components/schemas/ChangedLevel"}}}}
        "204": {description: "The level has no settings, or is gone."}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/levels/{level}/clear:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/level"
    post:
      operationId: clearLevel
      summary: Remove a level's scores from all open rankings. You can undo this for seven days.
      description: Requires the `admin` scope. Closed seasons, claims and bans stay. Scores dated earlier are then refused with `level_cleared`, unless they have `despite_clear`.
      parameters:
        - $ref: "#/components/parameters/query_by-levels"
        - $ref: "#/components/parameters/IdempotencyKey"
      responses:
        "200": {description: "The level was cleared.", content: {application/json: {schema: {$ref: "#/components/schemas/ChangedLevel"}}}}
        "202": {description: "The clear continues in the background.", content: {application/json: {schema: {$ref: "#/components/schemas/ChangedLevel"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/levels/{level}/undo-clear:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/level"
    post:
      operationId: undoLevelClear
      summary: Bring back the scores that a level's last clear removed.
      description: Requires the `admin` scope. Returns `version_conflict` if the level has new scores, and `unknown_level` if there is nothing to undo.
      parameters:
        - $ref: "#/components/parameters/query_by-levels"
      responses:
        "200": {description: "The scores are back.", content: {application/json: {schema: {$ref: "#/components/schemas/ChangedLevel"}}}}
        "202": {description: "The undo continues in the background.", content: {application/json: {schema: {$ref: "#/components/schemas/ChangedLevel"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/adjustments:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listAdjustments
      summary: List the bonus and penalty points of the standings, the oldest first.
      description: Requires the `admin` scope.
      parameters:
        - {$ref: "#/components/parameters/query_user", description: "Lists only this player's."}
        - {$ref: "#/components/parameters/query_window", description: "Lists only those that count in a season of this window."}
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: "A page of adjustments.", content: {application/json: {schema: {$ref: "#/components/schemas/AdjustmentPage"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: addAdjustment
      summary: Give a player bonus or penalty points in the standings.
      description: Requires the `admin` scope. Returns `unknown_user` unless the player has a score on the leaderboard.
      parameters:
        - {$ref: "#/components/parameters/query_force", description: "If true, it may change a season that has ended, instead of failing with `season_closed`."}
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/NewAdjustment"}}
      responses:
        "201": {description: "The adjustment.", content: {application/json: {schema: {$ref: "#/components/schemas/AddedAdjustment"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/adjustments/{adjustment}:
    parameters:
      - $ref: "#/components/parameters/id"
      - {name: adjustment, in: path, required: true, description: The adjustment's ID., schema: {type: string, minLength: 1}}
    delete:
      operationId: removeAdjustment
      summary: Take bonus or penalty points back.
      description: Requires the `admin` scope.
      parameters:
        - {$ref: "#/components/parameters/query_force", description: "If true, it may change a season that has ended, instead of failing with `season_closed`."}
      responses:
        "204": {description: The adjustment is gone.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/groups:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listGroups
      summary: Get a page of the ranking of groups, such as clans or countries.
      parameters:
        - $ref: "#/components/parameters/query_by"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_from_rank"
      responses:
        "200": {description: "The groups, best first.", content: {application/json: {schema: {$ref: "#/components/schemas/Groups"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/groups/{group}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/group"
    get:
      operationId: getGroup
      summary: Get a group's rank and a page of its members' contributions.
      parameters:
        - $ref: "#/components/parameters/query_by"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_from_rank"
      responses:
        "200": {description: "The group.", content: {application/json: {schema: {$ref: "#/components/schemas/Contributions"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/memberships/{user}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    put:
      operationId: joinGroup
      summary: Add a user to a group without submitting a score. They leave their previous group.
      parameters:
        - $ref: "#/components/parameters/query_by"
        - $ref: "#/components/parameters/query_group"
      responses:
        "204": {description: The user is in the group.}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: leaveGroup
      summary: Remove a user from their group.
      parameters:
        - $ref: "#/components/parameters/query_by"
      responses:
        "204": {description: The user is no longer in a group.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/clock:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: getClock
      summary: Get the clock that a leaderboard uses for scores and seasons.
      responses:
        "200": {description: The leaderboard's current time., content: {application/json: {schema: {$ref: "#/components/schemas/Clock"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: setClock
      summary: Set or advance a leaderboard's clock in a test project. Seasons that have ended by the new time close immediately.
      description: Pass `to`, `seconds` or both, or only `wait` to leave the clock as it is. The clock keeps running from the new time. You can rewind it only while the leaderboard is empty.
      parameters:
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_seconds"
        - $ref: "#/components/parameters/query_wait"
      responses:
        "200": {description: "The new time.", content: {application/json: {schema: {$ref: "#/components/schemas/Clock"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/fill:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: fill
      summary: Fill a leaderboard in a test project with generated players and random scores.
      description: The players are named `player-1`, `player-2` and so on. Each dimension gets five values, such as `country-1` to `country-5`.
      parameters:
        - $ref: "#/components/parameters/query_players"
        - $ref: "#/components/parameters/query_seed"
        - {$ref: "#/components/parameters/query_min_score", description: "The minimum score, an integer. Defaults to 0."}
        - {$ref: "#/components/parameters/query_max_score", description: "The maximum score, an integer. Defaults to the minimum plus 10,000."}
      responses:
        "200": {description: At least one score was accepted., content: {application/json: {schema: {$ref: "#/components/schemas/Filling"}}}}
        default: {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    apiKey: {type: apiKey, in: header, name: X-Api-Key}
    bearer: {type: http, scheme: bearer, description: An API key or a player token (JWT).}
    ticket: {type: apiKey, in: query, name: ticket, description: A ticket from `POST /v1/live/tickets`.}
  parameters:
    id: {name: id, in: path, required: true, description: "A leaderboard ID, or the key of a sorted set, which can be any string.", schema: {type: string, minLength: 1, maxLength: 512}}
    replay: {name: replay, in: path, required: true, schema: {type: string}}
    run: {name: run, in: path, required: true, description: "The run's ID.", schema: {type: string}}
    other: {name: other, in: path, required: true, description: "The other player.", schema: {$ref: "#/components/schemas/User"}}
    circle: {name: circle, in: path, required: true, description: "The circle's ID.", schema: {type: string}}
    user: {name: user, in: path, required: true, schema: {$ref: "#/components/schemas/User"}}
    key: {name: key, in: path, required: true, description: The `Idempotency-Key` of the submission., schema: {type: string, minLength: 1}}
    score: {name: score, in: path, required: true, description: "The ID of a score's event, or of its review.", schema: {type: string, minLength: 1}}
    group: {name: group, in: path, required: true, description: "The group name, which is a value of the dimension.", schema: {type: string, minLength: 1, maxLength: 64}}
    Signature: {name: Laurel-Signature, in: header, description: "`t=seconds,n=nonce,v1=HMAC-SHA256`. Needed if the project requires signed scores.", schema: {type: string}}
    query_limit-contacts: {name: limit, in: query, description: The page size., schema: {type: integer, minimum: 1, maximum: 1000, default: 500}}
    query_limit: {name: limit, in: query, description: "The page size: 1 to 1000 entries (default 10), 1 to 100 leaderboards (default 100), or 1 to 1000 events (default 100).", schema: {type: integer, minimum: 1, maximum: 1000}}
    query_cursor: {name: cursor, in: query, description: The `next` or `prev` value from a page of the same list., schema: {type: string}}
    query_subscription: {name: subscription, in: query, description: "1 to 20 different rankings. Each is a query with one `board` and this route's other parameters, such as `board=race&window=daily&limit=5`, percent-encoded as a whole. Only `ticket` may accompany them.", schema: {type: array, minItems: 1, maxItems: 20, items: {type: string}}}
    query_radius-live: {name: radius, in: query, description: "Streams this many entries on each side of `user`, or of the token's player. Excludes `limit` and `from_rank`.", schema: {type: integer, minimum: 0, maximum: 50}}
    query_seconds-block: {name: seconds, in: query, description: "How long the block lasts. Without it, the block is permanent.", schema: {type: integer, minimum: 1, maximum: 315360000}}
    query_board: {name: board, in: query, description: "1 to 20 leaderboards, for example `board=race&board=cup`.", schema: {type: array, minItems: 1, maxItems: 20, items: {$ref: "#/components/schemas/ID"}}}
    query_dry_run: {name: dry_run, in: query, description: "If true, validates the definition and returns it with all defaults, without creating the leaderboard.", schema: {type: boolean, default: false}}
    query_ranking-public: {name: ranking, in: query, description: "`standings`, a level such as `track:alps`, or `scores` for all levels mixed. Defaults to the main ranking, or the first level. Ignored if the page has its own `dimension`.", schema: {type: string}}
    query_level: {name: level, in: query, x-old-spelling: true, description: "The old spelling of `ranking`, with `overall` for `standings` and `any` for `scores`.", schema: {type: string}}
    query_prefix: {name: prefix, in: query, required: true, description: "The beginning of a name or an ID, up to 255 bytes.", schema: {type: string, minLength: 1, maxLength: 255}}
    query_force: {name: force, in: query, description: "If true, a strike proceeds with the known scores instead of failing with `history_incomplete`, and a name overrides blocked words and resets. Requires the `admin` scope.", schema: {type: boolean, default: false}}
    query_ticket: {name: ticket, in: query, description: "A ticket, used instead of an API key.", schema: {type: string}}
    query_last_event_id: {name: last_event_id, in: query, description: An alternative to the `Last-Event-ID` header., schema: {type: string}}
    query_from_rank: {name: from_rank, in: query, description: The 1-based position in the ranking to start from., schema: {type: integer, minimum: 1, default: 1}}
    query_user: {name: user, in: query, description: "For rankings, the user whose entry is returned in `me`. For events, filters by user.", schema: {$ref: "#/components/schemas/User"}}
    query_radius: {name: radius, in: query, description: The number of entries on each side., schema: {type: integer, minimum: 0, maximum: 100, default: 5}}
    query_window: {name: window, in: query, description: The window name. Defaults to the all-time ranking., schema: {type: string}}
    query_season: {name: season, in: query, description: "A season ID, `current` or `previous`. Defaults to the current season, or the last one if the window has ended.", schema: {type: string}}
    query_ranking: {name: ranking, in: query, description: "`main`, `scores`, `standings`, `clans`, `cohort`, or a dimension's value such as `track:alps` or `country:NO`. Standings and clans take no `order`, and clans no `since`.", schema: {type: string, default: scores}}
    query_ranking-players: {name: ranking, in: query, description: "A ranking as for `top`, but not one of clans.", schema: {type: string, default: scores}}
    query_ranking-scores: {name: ranking, in: query, description: "A ranking as for `top`, but not the standings or one of clans.", schema: {type: string, default: scores}}
    query_ranking-rewards: {name: ranking, in: query, description: "The ranking whose rewards are meant, such as `main`, `standings`, `clans` or `track:alps`. `scores` covers all cohorts.", schema: {type: string, default: scores}}
    query_standings: {name: standings, in: query, x-old-spelling: true, description: "The old spelling of `ranking=standings`. Not with `ranking`, `dimension` or `order`.", schema: {type: boolean, default: false}}
    query_dimension: {name: dimension, in: query, x-old-spelling: true, description: "The old spelling of `ranking` for a dimension's value, such as `country:NO`. Not with `ranking`.", schema: {type: string}}
    query_order: {name: order, in: query, description: "The sort order for a plain Redis sorted set: `asc` for lowest first or `desc` for highest first. Leaderboards use the order in their definition.", schema: {enum: [asc, desc], default: asc}}
    query_metadata: {name: metadata, in: query, description: Whether to include each entry's metadata., schema: {type: boolean, default: false}}
    query_relaxed: {name: relaxed, in: query, description: Whether to allow scores that aren't durable yet and could be lost in a crash., schema: {type: boolean, default: false}}
    query_max_age_ms: {name: max_age_ms, in: query, description: "The maximum staleness of the response, in milliseconds. Allows any follower of the shard to serve the read.", schema: {type: integer, minimum: 1, maximum: 86400000}}
    query_stale_if_error_ms: {name: stale_if_error_ms, in: query, description: "The maximum staleness, in milliseconds, to accept if a fresh response is unavailable.", schema: {type: integer, minimum: 1, maximum: 86400000}}
    query_format: {name: format, in: query, description: Newline-delimited JSON or CSV., schema: {enum: [ndjson, csv], default: ndjson}}
    query_state: {name: state, in: query, description: Filters reviews by state., schema: {enum: [open, kept, hidden]}}
    query_state-runs: {name: state, in: query, description: "Filters runs by state. Defaults to `pending` and `review`, or with a user to all states.", schema: {enum: [unverified, pending, review, accepted, rejected, expired]}}
    query_limit-runs: {name: limit, in: query, description: The page size., schema: {type: integer, minimum: 1, maximum: 100, default: 100}}
    query_at: {name: at, in: query, description: Returns the ranking from the latest snapshot before this time., schema: {type: string, format: date-time}}
    query_since: {name: since, in: query, description: "For events, the earliest time to include. For rankings, adds each entry's rank change since the latest snapshot before this time.", schema: {type: string, format: date-time}}
    query_deleted_at: {name: deleted_at, in: query, description: "The time of the deletion, as listed.", schema: {type: string, format: date-time}}
    query_type: {name: type, in: query, description: "A comma-separated list of event types to include. By default, all but `result.settled`.", schema: {type: string, examples: ["leader.changed,result.settled"]}}
    query_from_line: {name: from_line, in: query, description: "The line number, within the whole upload, of this body's first line.", schema: {type: integer, minimum: 1, maximum: 9000000000000000000, default: 1}}
    query_leaderboard: {name: leaderboard, in: query, description: "For CSV uploads, the leaderboard for rows that don't specify one. Otherwise, filters by leaderboard.", schema: {$ref: "#/components/schemas/ID"}}
    query_decimal: {name: decimal, in: query, description: "For CSV uploads, the decimal separator to assume in ambiguous numbers.", schema: {enum: [point, comma]}}
    query_dates: {name: dates, in: query, description: "For CSV uploads, how to read dates such as `01/02/2026`.", schema: {enum: [day-first, month-first]}}
    query_time_zone: {name: time_zone, in: query, description: "For CSV uploads, the time zone of times without an offset.", schema: {type: string, default: UTC}}
    query_unit: {name: unit, in: query, description: "For CSV uploads, the unit of plain numbers that stand for durations.", schema: {enum: [seconds, milliseconds]}}
    query_user_column: {name: user_column, in: query, description: "For CSV uploads, the column with the user.", schema: {type: string}}
    query_score_column: {name: score_column, in: query, description: "For CSV uploads, the column with the score, or a comma-separated list of several.", schema: {type: string}}
    query_at_column: {name: at_column, in: query, description: "For CSV uploads, the column with the time.", schema: {type: string}}
    query_ignore: {name: ignore, in: query, description: "For CSV uploads, a comma-separated list of columns to leave out.", schema: {type: string}}
    query_literal_users: {name: literal_users, in: query, description: "For CSV uploads, accepts rows that look like totals.", schema: {type: boolean, default: false}}
    query_leaderboard_column: {name: leaderboard_column, in: query, description: "For CSV uploads, the column with the leaderboard.", schema: {type: string}}
    query_header: {name: header, in: query, description: "For CSV uploads, whether there is a header row. Without one, columns are numbered from 1.", schema: {type: boolean}}
    query_clock: {name: clock, in: query, description: "For CSV uploads, how to read durations with colons.", schema: {enum: ["h:mm:ss", "h:mm", "m:ss:cc", "m:ss:00"]}}
    query_login: {name: login, in: query, description: "For CSV uploads, the login that issued the user IDs, such as `steam`. They get its prefix.", schema: {type: string}}
    query_level-upload: {name: level, in: query, description: "For CSV uploads, the level of all rows, as `alps` or `track:alps`. For rows without a level, `above` takes that of the row above, and `none` accepts them.", schema: {type: string}}
    query_level_column: {name: level_column, in: query, description: "For CSV uploads, the column with the level.", schema: {type: string}}
    query_literal_levels: {name: literal_levels, in: query, description: "For CSV uploads, accepts levels that look like a misspelling.", schema: {type: boolean, default: false}}
    query_score: {name: score, in: query, required: true, description: "A number, or a comma-separated list with one number per column.", schema: {type: string}}
    query_min_score: {name: min_score, in: query, description: The minimum score in the first column., schema: {type: number}}
    query_max_score: {name: max_score, in: query, description: The maximum score in the first column., schema: {type: number}}
    query_buckets: {name: buckets, in: query, description: The maximum number of buckets., schema: {type: integer, minimum: 1, maximum: 100, default: 20}}
    query_ranks: {name: ranks, in: query, description: "The last rank of each tier, for up to 20 tiers, for example `10,100`.", schema: {type: string}}
    query_percents: {name: percents, in: query, description: "Tier boundaries as percentages instead of ranks, for example `0.1,10,50`.", schema: {type: string}}
    query_scores: {name: scores, in: query, description: Tier boundaries as qualifying scores instead of ranks., schema: {type: string}}
    query_friends: {name: friends, in: query, description: "Ranks only `user`, or the token's player, and those they follow.", schema: {type: boolean, default: false}}
    query_circle: {name: circle, in: query, description: "Ranks only the members of the circle with this ID.", schema: {type: string}}
    query_sorted: {name: sorted, in: query, description: Whether to sort the entries by rank and include `relative_rank`., schema: {type: boolean, default: false}}
    query_at_least: {name: at_least, in: query, description: The `position` from an earlier response for this leaderboard. A stale read must be at least this recent., schema: {type: string}}
    query_match: {name: match, in: query, description: The user's value for the tournament's matchmaking dimension. Defaults to their current value., schema: {type: string, minLength: 1, maxLength: 64}}
    query_extra: {name: extra, in: query, required: true, description: The number of attempts in addition to the standard allowance. Replaces any previous value., schema: {type: integer, minimum: 0, maximum: 1000000}}
    query_by: {name: by, in: query, description: The dimension to group by. Defaults to the first in the definition's `groups`., schema: {type: string}}
    level: {name: level, in: path, required: true, description: A value of the run dimension., schema: {type: string, minLength: 1, maxLength: 64}}
    query_rival: {name: rival, in: query, description: "Adds a second player's entry on each level as `rival`, with their name.", schema: {$ref: "#/components/schemas/User"}}
    query_purge: {name: purge, in: query, description: "Also deletes its scores, even in closed seasons. This can't be undone.", schema: {type: boolean, default: false}}
    query_ranking-level: {name: ranking, in: query, description: "A level such as `track:alps`. Only the player's entries on it are removed, and the other rankings are derived again.", schema: {type: string}}
    query_by-levels: {name: by, in: query, description: The run dimension. Defaults to the first., schema: {type: string}}
    query_prefix-levels: {name: prefix, in: query, description: Lists only levels whose values begin with this., schema: {type: string}}
    query_group: {name: group, in: query, required: true, description: The group name., schema: {type: string, minLength: 1, maxLength: 64}}
    query_to: {name: to, in: query, description: "The time to set, in the years 1970 to 2099.", schema: {type: string, format: date-time}}
    query_seconds: {name: seconds, in: query, description: "The number of seconds to advance, applied after `to`.", schema: {type: integer, minimum: 0, maximum: 1000000000}}
    query_players: {name: players, in: query, description: The number of players to generate., schema: {type: integer, minimum: 1, maximum: 100000, default: 100}}
    query_wait: {name: wait, in: query, description: "Wait up to this many seconds until the project's seasons, verifiers, events and webhooks have caught up. Otherwise the response is `not_caught_up`, which says whether the clock was set.", schema: {type: integer, minimum: 1, maximum: 60}}
    query_seed: {name: seed, in: query, description: The random seed. The same seed produces the same scores., schema: {type: integer, minimum: 0, default: 1}}
    IdempotencyKey: {name: Idempotency-Key, in: header, description: "A unique key that makes the request safe to retry: it is applied only once.", schema: {type: string, minLength: 1, maxLength: 128, pattern: "^[!-~]+$"}}
    IdempotencyAge: {name: Idempotency-Age, in: header, description: "On a retry, the number of seconds since the first attempt. The score is rejected if it might be counted twice.", schema: {type: integer, minimum: 0, maximum: 4294967295}}
    IfMatch: {name: If-Match, in: header, description: "The ETag of the version to update or delete, a list of ETags, or *.", schema: {type: string}}
  responses:
    Stream:
      description: An event stream. Pages are sent as unnamed events, alongside `me` and `overtaken` events. The events of a subscription repeat its text in `subscription`. One that can't be served gets a single `refused` event, with `status`, `code` and `detail`.
      content:
        text/event-stream: {schema: {type: string}}
    Problem:
      description: A problem document (RFC 9457).
      headers:
        Retry-After: {description: The number of seconds to wait before retrying., schema: {type: integer}}
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
    Leaderboard:
      description: The leaderboard.
      headers:
        ETag: {schema: {type: string}}
      content:
        application/json: {schema: {$ref: "#/components/schemas/Leaderboard"}}
    Page:
      description: A page of the ranking.
      content:
        application/json: {schema: {$ref: "#/components/schemas/Page"}}
  schemas:
    Event:
      type: object
      required: [id, type, timestamp, data]
      properties:
        id: {type: string, pattern: "^evt_[0-9a-z_]+$", description: A stable ID that is the same wherever the event appears.}
        type: {enum: [score.changed, score.kept, score.struck, score.restored, leader.changed, level.score_changed, level.leader_changed, entry.removed, entry.expired, entry.hidden, entry.shown, user.hidden, user.shown, user.erased, season.opened, season.closed, season.settled, season.removed, result.settled, leaderboard.created, leaderboard.changed, leaderboard.replaced, leaderboard.deleted, reward.claimed, reward.upgraded, level.settled, level.reward_claimed, level.reward_upgraded, standings.settled, standings.reward_claimed, standings.reward_upgraded, group.changed]}
        timestamp: {type: string, format: date-time}
        data: {$ref: "#/components/schemas/EventData"}
    EventData:
      description: The event's payload. See build/events.md for the fields of each type.
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          properties:
            leaderboard: {type: string, description: "A leaderboard's ID, or the key of an adopted sorted set. Omitted for project-wide events."}
            user: {$ref: "#/components/schemas/User"}
            name: {type: string, description: "The player's current display name, if any."}
            country: {$ref: "#/components/schemas/ProfileCountry"}
            avatar: {$ref: "#/components/schemas/ProfileAvatar"}
            tag: {$ref: "#/components/schemas/ProfileTag"}
            anonymous: {$ref: "#/components/schemas/ProfileAnonymous"}
            accepted: {type: boolean}
            previous_score: {type: [number, string, "null"]}
            previous_score_string: {type: string}
            previous_scores: {type: [array, "null"], items: {type: number}}
            previous_score_strings: {type: array, items: {type: string}}
            rank: {type: [integer, "null"]}
            previous_rank: {type: [integer, "null"]}
            windows: {type: array, items: {$ref: "#/components/schemas/WindowOutcome"}}
            hidden: {type: boolean}
            submitted: {$ref: "#/components/schemas/ScoreMembers"}
            build: {type: string}
            operator: {type: string}
            level_only: {type: boolean, description: "Present if `set` replaced only the entry on the score's level."}
            reached_at: {type: string, format: date-time}
            device_at: {type: string, format: date-time, description: "The time submitted with a player token, if it exceeded the maximum offline age."}
            run_dimensions: {type: object, additionalProperties: {type: string}}
            rankings_off: {type: array, items: {enum: [scores, all-time]}, description: The rankings that were turned off when the score arrived.}
            value: {type: string, description: "In the events of a level, the value of its `dimension`."}
            previous_leader:
              type: object
              description: In a change of leader, the player who led before. Omitted if nobody did, or if they are hidden or erased.
              required: [user]
              properties:
                user: {$ref: "#/components/schemas/User"}
                name: {type: string}
                country: {$ref: "#/components/schemas/ProfileCountry"}
                avatar: {$ref: "#/components/schemas/ProfileAvatar"}
                tag: {$ref: "#/components/schemas/ProfileTag"}
                anonymous: {$ref: "#/components/schemas/ProfileAnonymous"}
            score_id: {type: string, description: The ID of the score that was struck or restored.}
            exact: {type: boolean}
            dimensions: {type: object, additionalProperties: {type: string}}
            metadata: {type: object}
            window: {type: string}
            season: {type: string}
            starts_at: {type: string, format: date-time}
            ends_at: {type: [string, "null"], format: date-time}
            backfill: {type: boolean, description: "In `season.opened` and `season.closed`, indicates that the season ended before its first score arrived and has no rewards."}
            entries: {type: integer, minimum: 0, description: "In `season.closed`, the number of entries including hidden users. It can exceed the ranking's total."}
            hash: {type: string}
            settled_by: {enum: [closing, reviews, moderator]}
            standings: {type: boolean, description: Present in events of the overall standings.}
            players: {type: integer, minimum: 0}
            ranking: {type: [string, "null"], description: "In `result.settled`, the main ranking, or null if there is none. In the event of a claim, present if a clan won the reward."}
            first: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/FinalEntry"}, description: "The top 100. In `result.settled`, the top 10 of the main ranking."}
            winners: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/SeasonWinner"}, description: "In `result.settled`, the first winners of all rankings."}
            more: {type: boolean, description: Whether there may be more winners than `winners` lists.}
            winners_path: {type: string, description: The path and query that list all winners.}
            version: {type: integer}
            cause: {enum: [clear, undo_clear], description: "In `leaderboard.deleted`, present if another copy replaces the leaderboard."}
            restored: {type: boolean, description: "In `leaderboard.created`, true if the leaderboard was undeleted."}
            digest: {type: string}
            replaces: {$ref: "#/components/schemas/Award", description: "In `reward.upgraded`, the earlier claim."}
            reward: {type: string}
            prize: {type: [object, "null"]}
            claimed_at: {type: string, format: date-time}
            dimension: {type: string}
            group: {type: [string, "null"], description: Null if the user left their group.}
    FinalEntry:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [rank]
          properties:
            rank: {type: integer, minimum: 1}
            group: {type: string, description: "The clan's name, which replaces `user` if clans are the main ranking."}
            members: {type: integer, minimum: 0, description: The number of the clan's members.}
            user: {$ref: "#/components/schemas/User"}
            name: {type: string, description: "The player's current display name, if any."}
            country: {$ref: "#/components/schemas/ProfileCountry"}
            avatar: {$ref: "#/components/schemas/ProfileAvatar"}
            tag: {$ref: "#/components/schemas/ProfileTag"}
            anonymous: {$ref: "#/components/schemas/ProfileAnonymous"}
            cohort: {type: integer, description: Only in `season.settled` and `result.settled`.}
            reward: {type: [string, "null"], description: Only in the `settled` events.}
    RuleList:
      type: array
      maxItems: 4
      description: At most one rule of each kind.
      items:
        type: object
        required: [rule]
        properties:
          rule: {enum: [beyond, jump, pace, outlier]}
          score: {type: number, description: "For `beyond`, flags scores better than this."}
          factor: {type: number, exclusiveMinimum: 1, description: "For `jump` and `outlier`, flags scores that are this many times better."}
          scores: {type: integer, minimum: 1, maximum: 10000, description: "For `pace`, the number of scores allowed per period."}
          seconds: {type: integer, minimum: 1, maximum: 86400, default: 60, description: "For `pace`, the length of the period."}
          then: {enum: [note, hide], default: note}
    Adoption:
      type: object
      required: [pattern, order, rules]
      properties:
        pattern: {type: string}
        order: {enum: [desc, asc]}
        rules: {$ref: "#/components/schemas/RuleList"}
    Rules:
      type: object
      required: [rules]
      properties:
        rules: {$ref: "#/components/schemas/RuleList"}
        warnings: {type: array, items: {$ref: "#/components/schemas/Warning"}, description: "An `inactive_rule` for each rule that can't check this leaderboard, if there are any. Ignored in requests."}
    Finding:
      type: object
      required: [user, at, rule, reason, score]
      properties:
        user: {$ref: "#/components/schemas/User"}
        at: {type: string, format: date-time}
        rule: {type: string}
        reason: {type: string, description: A human-readable explanation.}
        run_dimensions: {type: object, additionalProperties: {type: string}, description: "The score's levels. Absent without any, and for `pace`."}
        score: {type: number}
    Review:
      allOf:
        - $ref: "#/components/schemas/Finding"
        - type: object
          required: [id, leaderboard, breaches, state, hidden, decided_at, decided_by, note]
          properties:
            id: {type: string}
            leaderboard: {type: string, description: "A leaderboard's ID, or the key of an adopted sorted set."}
            breaches: {type: integer, description: The number of scores that keeping the review accepts.}
            state: {enum: [open, kept, hidden]}
            hidden: {type: boolean, description: Whether the player is hidden because of this review.}
            decided_at: {type: [string, "null"], format: date-time}
            decided_by: {type: [string, "null"], description: The ID of the API key that made the decision.}
            note: {type: [string, "null"]}
    Replay:
      type: object
      required: [id, leaderboard, state, problem, scores, refused, carried, closed_results, complete, missing, started_at, kept_until, rules]
      properties:
        id: {type: string}
        leaderboard: {$ref: "#/components/schemas/ID"}
        state: {enum: [filling, ready, adopting, adopted, undoing, failed]}
        problem: {type: [string, "null"], description: The reason that the replay failed.}
        scores: {type: integer, description: The number of scores processed.}
        refused: {type: integer, description: The number of scores that the rules rejected.}
        carried: {type: integer, description: The number of entries carried over unchanged because the history lacks their scores.}
        closed_results: {type: boolean, description: Whether the results of closed seasons are re-ranked.}
        complete: {type: boolean, description: Whether the history contains every score.}
        missing: {type: array, items: {type: string}, description: Human-readable descriptions of the gaps in the history.}
        started_at: {type: string, format: date-time}
        kept_until: {type: string, format: date-time}
        rules: {$ref: "#/components/schemas/Definition", description: "The definition of the inactive ranking, which players don't see."}
        also_changes: {type: array, items: {enum: [title, format, unit, dimensions, max_attachment_bytes, builds, rewards, hold_claims, tournament, groups, standings, runs, only_declared_levels, main_ranking, rankings_off, expire]}, description: What the next adopt or undo changes besides rankings.}
        rule_warnings: {type: array, items: {type: string}, description: The review rules that the next adopt or undo would invert or disable.}
        comparison: {$ref: "#/components/schemas/Comparison", description: "Available once the replay is ready. It compares the first window's current season, or else all-time."}
    RankChanges:
      type: object
      required: [compared, moved, moves, total, new_total]
      properties:
        compared: {type: integer, description: "The number of entries compared, starting from the top."}
        moved: {type: integer}
        moves: {type: array, items: {$ref: "#/components/schemas/Move"}, description: The twenty largest rank changes.}
        total: {type: integer}
        new_total: {type: integer}
    Move:
      type: object
      required: [user, rank, new_rank]
      properties:
        user: {$ref: "#/components/schemas/User"}
        rank: {type: integer}
        new_rank: {type: [integer, "null"]}
    Comparison:
      allOf:
        - $ref: "#/components/schemas/RankChanges"
        - type: object
          required: [same, entries, new_entries, rankings]
          properties:
            same: {type: boolean, description: Whether every ranking would stay the same.}
            entries: {type: array, items: {$ref: "#/components/schemas/Entry"}}
            new_entries: {type: array, items: {$ref: "#/components/schemas/Entry"}}
            rankings: {type: array, items: {$ref: "#/components/schemas/RankingComparison"}, description: "Every ranking of the leaderboard that would be replaced, then up to 200 rankings of levels that may change."}
            unlisted_rankings: {type: integer, description: How many more rankings of levels may change. Absent if none.}
    RankingComparison:
      allOf:
        - $ref: "#/components/schemas/RankChanges"
        - type: object
          required: [window, season, closed, result, same]
          properties:
            dimension: {type: string, description: "The level, such as `track:alps`. Absent for the whole leaderboard."}
            window: {type: [string, "null"], description: Null for all-time.}
            season: {type: [string, "null"]}
            closed: {type: boolean}
            result: {type: boolean, description: "Whether this is a closed season with rewards, leagues or held claims."}
            same: {type: boolean}
            reward_changes: {type: array, items: {$ref: "#/components/schemas/RewardChange"}, description: The first twenty players of a result whose reward would change.}
    RewardChange:
      type: object
      required: [user, reward, new_reward, claimed]
      properties:
        user: {$ref: "#/components/schemas/User"}
        reward: {type: [string, "null"]}
        new_reward: {type: [string, "null"]}
        claimed: {type: boolean, description: Whether the user has already claimed a reward.}
    ID: {type: string, pattern: "^[A-Za-z0-9_.:-]{1,128}$"}
    User:
      type: string
      description: "1 to 255 bytes of UTF-8 without control characters. In sorted set members, any other byte is escaped as U+001A followed by two hexadecimal digits."
      minLength: 1
      maxLength: 765
    Score: {type: [number, string], description: A number or a numeric string., examples: [18.5, "9007199254740993"]}
    Value: {type: [number, string], description: A number. Redis sorted sets can also return the strings `Infinity` and `-Infinity`.}
    Position: {type: string, description: An offset in the log. Later positions are numerically greater.}
    Status: {type: object, required: [status], properties: {status: {type: string}}}
    Submission:
      type: object
      additionalProperties: false
      required: [leaderboard, user]
      oneOf: [{required: [score]}, {required: [scores]}]
      properties:
        leaderboard: {$ref: "#/components/schemas/ID"}
        user: {$ref: "#/components/schemas/User"}
        score: {$ref: "#/components/schemas/Score"}
        scores: {type: array, minItems: 1, maxItems: 5, items: {$ref: "#/components/schemas/Score"}}
        at: {type: [string, "null"], format: date-time, description: When the score was achieved. Defaults to now.}
        age_ms: {type: [number, "null"], minimum: 0, description: "Instead of `at`: how many milliseconds ago. It may differ between retries."}
        metadata: {type: [object, "null"], description: "At most 1 KiB, excluding whitespace."}
        attachment: {type: [string, "null"], description: "Up to 1 MiB, such as a ghost, in standard Base64. Not allowed in batches, atomic submissions or uploads."}
        dimensions: {type: [object, "null"], maxProperties: 4, additionalProperties: {type: [string, "null"], minLength: 1, maxLength: 64}}
        build: {type: [string, "null"], minLength: 1, maxLength: 64, description: The game version. A leaderboard can reject specific builds.}
        run: {type: [string, "null"], description: "The `ticket` of the run that led to this score. It counts once."}
        operator: {enum: [set, best, sum, min, max, null], description: "Overrides the columns' operators for this score. With a level, `set` replaces only the entry on that level. Also requires the `admin` scope."}
        despite_clear: {type: [boolean, "null"], description: "Enters the score although it is dated before its level's last clear. Also requires the `admin` scope."}
        if: {$ref: "#/components/schemas/Condition"}
    Condition:
      type: [object, "null"]
      description: A precondition on the existing entry. Unless all fields match, the submission fails with `condition_failed`. At least one field other than `window` is required. Comparisons fail if there is no entry.
      additionalProperties: false
      properties:
        window: {type: string, description: The window whose entry is checked. Defaults to all-time.}
        exists: {type: boolean}
        score: {$ref: "#/components/schemas/Score", description: The first column must equal this value.}
        scores: {type: array, minItems: 1, maxItems: 5, items: {$ref: "#/components/schemas/Score"}, description: The leading columns must equal these values. An alternative to `score`.}
        min_score: {$ref: "#/components/schemas/Score", description: The first column must be at least this value.}
        max_score: {$ref: "#/components/schemas/Score", description: The first column must be at most this value.}
    ScoreMembers:
      type: object
      description: Contains `score` for a single column or `scores` for several. Values beyond ±2^53 are also returned as strings.
      properties:
        score: {$ref: "#/components/schemas/Value"}
        score_string: {type: string}
        scores: {type: array, items: {type: number}}
        score_strings: {type: array, items: {type: string}}
    Receipt:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [leaderboard, accepted, rank, previous_rank, windows, position]
          properties:
            leaderboard: {type: string}
            accepted: {type: boolean, description: Whether the entry changed.}
            pending: {type: boolean, description: "Present and true if the score awaits a verdict. `rank` is then the all-time rank that it would get."}
            run: {type: string, description: The ID of the pending run.}
            previous_score: {type: [number, string, "null"]}
            previous_score_string: {type: string}
            previous_scores: {type: [array, "null"], items: {type: number}}
            previous_score_strings: {type: array, items: {type: string}}
            rank: {type: [integer, "null"]}
            previous_rank: {type: [integer, "null"]}
            windows: {type: array, items: {$ref: "#/components/schemas/WindowOutcome"}}
            levels: {type: array, maxItems: 4, items: {$ref: "#/components/schemas/LevelOutcome"}, description: "The result on each level that the score names. Omitted if it names none."}
            position: {$ref: "#/components/schemas/Position"}
    LevelOutcome:
      description: A score's result in the rankings of one value of a run dimension.
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [dimension, value, accepted, rank, previous_rank, windows]
          properties:
            dimension: {type: string}
            value: {type: string}
            accepted: {type: boolean, description: Whether the player's all-time entry on the level changed.}
            previous_score: {type: [number, string, "null"]}
            previous_score_string: {type: string}
            previous_scores: {type: [array, "null"], items: {type: number}}
            previous_score_strings: {type: array, items: {type: string}}
            rank: {type: [integer, "null"]}
            previous_rank: {type: [integer, "null"]}
            windows: {type: array, items: {$ref: "#/components/schemas/WindowOutcome"}}
    Outcome:
      allOf:
        - $ref: "#/components/schemas/Receipt"
        - type: object
          required: [user]
          properties:
            user: {type: string}
            replayed: {type: boolean}
            name_error: {type: string, description: "With `names.from_metadata`, the error code if `metadata.name` wasn't stored. The score counts."}
    BriefOutcome:
      type: object
      description: "A result of a batch that was sent with `Prefer: laurel-brief`."
      not: {required: [user]}
      required: [accepted]
      properties:
        accepted: {type: boolean, description: Whether the entry changed.}
        pending: {type: boolean, description: Present and true if the score awaits a verdict.}
        run: {type: string, description: The ID of the pending run.}
        windows: {type: array, items: {$ref: "#/components/schemas/WindowOutcome"}}
        levels:
          type: array
          description: In the order of the score's run dimensions.
          items:
            type: object
            required: [accepted]
            properties:
              accepted: {type: boolean}
              windows: {type: array, items: {$ref: "#/components/schemas/WindowOutcome"}}
        replayed: {type: boolean}
        name_error: {type: string}
    Season:
      type: object
      required: [window, season, begin, end, entries, final]
      properties:
        window: {type: string}
        season: {type: string}
        begin: {type: string, format: date-time}
        end: {type: [string, "null"], format: date-time}
        entries: {type: integer, minimum: 0}
        final: {type: boolean, description: Whether the season is closed to new scores.}
    WindowOutcome:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [window, season, accepted]
          properties:
            late: {type: boolean, description: Indicates that the season had already ended. The score is omitted and the ranks are null.}
            window: {type: string}
            season: {type: string}
            accepted: {type: boolean}
            rank: {type: [integer, "null"]}
            previous_rank: {type: [integer, "null"]}
    Entry:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [rank, user, updated_at]
          properties:
            rank: {type: integer, minimum: 1}
            user: {type: string, description: "The player, or in a ranking of clans the clan's name."}
            members: {type: integer, minimum: 0, description: "In a ranking of clans, the number of members with an entry."}
            name: {type: string, description: "The player's current display name, if any."}
            country: {$ref: "#/components/schemas/ProfileCountry"}
            avatar: {$ref: "#/components/schemas/ProfileAvatar"}
            tag: {$ref: "#/components/schemas/ProfileTag"}
            anonymous: {$ref: "#/components/schemas/ProfileAnonymous"}
            updated_at: {type: [string, "null"], format: date-time}
            metadata: {type: [object, "null"]}
            dimensions: {type: object, additionalProperties: {type: string}, description: Only with `Laurel-Export`.}
            display: {type: string, description: "The formatted score, such as `1:23.456`. Present if a column has a `format` or `unit`."}
            attachment_bytes: {type: integer, minimum: 1, description: "The size of the entry's attachment, if it has one."}
            seed: {type: string, description: "The seed with which its attachment was played. Omitted while the recording is withheld."}
            build: {type: string, description: "The build with which its attachment was played, on a leaderboard with `runs`."}
            relative_rank: {type: integer, description: "The rank among friends, in a circle, or among the requested users if `sorted` is set."}
            moved: {type: [integer, "null"], description: "The number of places gained, if `since` is set. Null for a new entry."}
    Profile:
      type: object
      required: [user, name]
      additionalProperties: false
      properties:
        user: {$ref: "#/components/schemas/User"}
        name: {type: [string, "null"], description: "The display name, or null for none."}
        country: {$ref: "#/components/schemas/ProfileCountry"}
        avatar: {$ref: "#/components/schemas/ProfileAvatar"}
        tag: {$ref: "#/components/schemas/ProfileTag"}
        anonymous: {$ref: "#/components/schemas/ProfileAnonymous"}
    Contact:
      type: object
      required: [user]
      properties:
        user: {$ref: "#/components/schemas/User"}
        name: {type: string}
        country: {type: string}
        avatar: {type: string}
        tag: {type: string}
        anonymous: {type: boolean, description: "Other players then get a `user` that only serves to remove or block this one."}
    ContactPage:
      type: object
      required: [players, next]
      properties:
        players: {type: array, items: {$ref: "#/components/schemas/Contact"}, description: "In no particular order."}
        next: {type: [string, "null"], description: "The cursor of the next page."}
    NewFollowing:
      type: object
      required: [users]
      additionalProperties: false
      properties:
        users: {type: array, maxItems: 500, items: {$ref: "#/components/schemas/User"}, description: "An empty list unfollows everybody."}
    SkippedUsers:
      type: object
      required: [skipped]
      properties:
        skipped: {type: array, items: {$ref: "#/components/schemas/User"}, description: "The player's own ID, and anyone with a block between them."}
    FriendCode:
      type: object
      required: [friend_code, uses_left]
      properties:
        friend_code: {type: string, description: "Such as `7K3M9-QXA2B`."}
        uses_left: {type: integer, description: "How many more players it can add."}
    NewFriend:
      type: object
      required: [friend_code]
      additionalProperties: false
      properties:
        friend_code: {type: string, description: "Case, hyphens and spaces don't matter."}
    CircleInvitation:
      type: object
      required: [invitation_code]
      additionalProperties: false
      properties:
        invitation_code: {type: string, description: "Case, hyphens and spaces don't matter."}
    NewCircle:
      type: object
      required: [name]
      additionalProperties: false
      properties:
        name: {type: string, description: "1 to 32 characters, checked like a player's name."}
        owner: {$ref: "#/components/schemas/User", description: "Required with an API key."}
    CircleName:
      type: object
      required: [name]
      additionalProperties: false
      properties:
        name: {type: string, description: "1 to 32 characters, checked like a player's name."}
    Circle:
      type: object
      required: [id, name, owner, member_count, created_at]
      properties:
        id: {type: string}
        name: {type: string}
        invitation_code: {type: string, description: "Only for the owner, and for keys with `write`."}
        owner: {oneOf: [{$ref: "#/components/schemas/Contact"}, {type: "null"}], description: "Null if they are banned."}
        member_count: {type: integer}
        created_at: {type: string, format: date-time}
        members: {type: array, items: {$ref: "#/components/schemas/Contact"}, description: "In the order in which they joined. Absent in lists of circles."}
    CircleList:
      type: object
      required: [circles]
      properties:
        circles: {type: array, items: {$ref: "#/components/schemas/Circle"}}
    Profiles:
      type: object
      required: [players]
      properties:
        players: {type: array, items: {$ref: "#/components/schemas/Profile"}}
    ProfileCountry: {type: string, description: "The player's two-letter country code, if any."}
    ProfileAvatar: {type: string, description: "The ID of the player's avatar, if any."}
    ProfileTag: {type: string, description: "The player's short tag, if any."}
    ProfileAnonymous: {type: boolean, description: "Present and true for an anonymous player. Other players and publishable keys get the name Anonymous, and a `user` that only tells the rows of one response apart."}
    NewName:
      type: object
      description: The fields of a profile to change. Omitted fields stay as they are.
      minProperties: 1
      additionalProperties: false
      properties:
        name: {type: [string, "null"], minLength: 1, description: "Up to 32 characters after normalization, or null to remove the name."}
        country: {type: [string, "null"], pattern: "^[A-Za-z]{2}$", description: "A two-letter country code, or null to remove it."}
        avatar: {type: [string, "null"], pattern: "^[A-Za-z0-9_-][A-Za-z0-9_.-]{0,63}$", description: "The ID of one of your game's avatars, or null to remove it."}
        tag: {type: [string, "null"], minLength: 1, description: "Up to 8 characters, checked like a name, or null to remove it."}
        anonymous: {type: boolean, description: "Whether to hide the name, profile and ID from other players."}
    ProfileChange:
      type: object
      required: [user]
      minProperties: 2
      additionalProperties: false
      properties:
        user: {$ref: "#/components/schemas/User"}
        name: {type: [string, "null"], minLength: 1, description: "Up to 32 characters after normalization, or null to remove the name."}
        country: {type: [string, "null"], pattern: "^[A-Za-z]{2}$", description: "A two-letter country code, or null to remove it."}
        avatar: {type: [string, "null"], pattern: "^[A-Za-z0-9_-][A-Za-z0-9_.-]{0,63}$", description: "The ID of one of your game's avatars, or null to remove it."}
        tag: {type: [string, "null"], minLength: 1, description: "Up to 8 characters, checked like a name, or null to remove it."}
        anonymous: {type: boolean, description: "Whether to hide the name, profile and ID from other players."}
    NewNames:
      type: object
      required: [players]
      additionalProperties: false
      properties:
        players: {type: array, maxItems: 1000, items: {$ref: "#/components/schemas/ProfileChange"}}
        from_metadata: {type: boolean, default: false, description: "If true, the names are treated like `metadata.name`. A player whose name was set directly or reset gets `condition_failed`."}
    NamingResults:
      type: object
      required: [results]
      properties:
        results:
          type: array
          items:
            oneOf:
              - $ref: "#/components/schemas/Profile"
              - $ref: "#/components/schemas/ProblemElement"
    Mark:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [percent, rank]
          properties:
            percent: {type: integer, minimum: 1, maximum: 100}
            rank: {type: integer, minimum: 1, description: The rank of the last entry within this percentage.}
    ScorePlace:
      allOf:
        - $ref: "#/components/schemas/Context"
        - type: object
          required: [rank, percentile, better, equal, above, below]
          properties:
            rank: {type: integer, minimum: 1}
            percentile: {type: number}
            better: {type: integer, description: The number of better entries.}
            equal: {type: integer}
            above: {type: array, items: {$ref: "#/components/schemas/Entry"}}
            below: {type: array, items: {$ref: "#/components/schemas/Entry"}}
    Range:
      allOf:
        - $ref: "#/components/schemas/Context"
        - type: object
          required: [entries, count, next]
          properties:
            entries: {type: array, items: {$ref: "#/components/schemas/Entry"}}
            count: {type: integer, description: "The number of entries in the range, across all pages."}
            next: {type: [string, "null"]}
    Histogram:
      allOf:
        - $ref: "#/components/schemas/Context"
        - type: object
          required: [buckets]
          properties:
            buckets: {type: array, items: {$ref: "#/components/schemas/Bucket"}}
    Bucket:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [count]
          properties:
            count: {type: integer, description: "The number of entries from this score up to, but excluding, the next bucket's score."}
    Tiers:
      allOf:
        - $ref: "#/components/schemas/Context"
        - type: object
          required: [tiers]
          properties:
            tiers:
              type: array
              items:
                type: object
                required: [tier, count, last]
                properties:
                  tier: {type: integer, minimum: 1}
                  count: {type: integer}
                  last: {oneOf: [{$ref: "#/components/schemas/Entry"}, {type: "null"}], description: "The last entry in this tier or a better one."}
            me: {oneOf: [{$ref: "#/components/schemas/TierEntry"}, {type: "null"}], description: "The user's entry, if `user` is set."}
    TierEntry:
      allOf:
        - $ref: "#/components/schemas/Entry"
        - type: object
          required: [tier, to_next_tier]
          properties:
            tier: {type: integer, description: "The user's tier. If they are below all tiers, the last tier plus one."}
            to_next_tier: {oneOf: [{$ref: "#/components/schemas/Distance"}, {type: "null"}], description: The distance to the next tier. Null in the top tier.}
    Distance:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [places]
          properties:
            places: {type: integer}
    Resets:
      type: object
      required: [seasons]
      properties:
        seasons:
          type: array
          items:
            type: object
            required: [window, season, begin, end]
            properties:
              window: {type: string}
              season: {type: string}
              begin: {type: string, format: date-time}
              end: {type: string, format: date-time}
    Standing:
      type: object
      required: [window, season, begin, join_until, play_until, players, cohorts, position]
      properties:
        window: {type: string}
        season: {type: string}
        begin: {type: string, format: date-time}
        join_until: {type: string, format: date-time}
        play_until: {type: string, format: date-time, description: "When play ends. If the user has joined, this is their own deadline."}
        players: {type: integer, minimum: 0, description: The number of players who have joined.}
        cohorts: {type: integer, minimum: 0}
        me:
          type: object
          description: The user's standing, if the request specifies a user.
          required: [joined_at, league, cohort, attempts_used, attempts_left]
          properties:
            joined_at: {type: [string, "null"], format: date-time, description: Null if the user hasn't joined.}
            league: {type: [string, "null"], description: "The user's league, or the one that they would join."}
            cohort: {type: [integer, "null"], minimum: 1, description: "The user's cohort. To read its ranking, query the window with, for example, `ranking=cohort:1`."}
            attempts_used: {type: integer, minimum: 0}
            attempts_left: {type: [integer, "null"], minimum: 0, description: Null if attempts are unlimited.}
        position: {$ref: "#/components/schemas/Position"}
    Winner:
      type: object
      required: [user, reward, rank, prize, claimed_at]
      properties:
        user: {$ref: "#/components/schemas/User"}
        name: {type: string, description: "The player's current display name, if any."}
        country: {$ref: "#/components/schemas/ProfileCountry"}
        avatar: {$ref: "#/components/schemas/ProfileAvatar"}
        tag: {$ref: "#/components/schemas/ProfileTag"}
        anonymous: {$ref: "#/components/schemas/ProfileAnonymous"}
        reward: {type: string, description: The reward's name.}
        rank: {type: integer, minimum: 1, description: "The user's rank, within their cohort if there are cohorts."}
        prize: {type: [object, "null"]}
        dimension: {type: string, description: "The level's dimension, if the reward was won on a level."}
        value: {type: string, description: The level.}
        standings: {type: boolean, description: Present if the reward was won in the overall standings.}
        ranking: {type: string, description: "Present if the player's clan won the reward, for example as `clans`."}
        claimed_at: {type: [string, "null"], format: date-time}
    Prize:
      description: One reward of one player. Its score is the one that decided the rank, and is absent if the player has claimed and then lost their place.
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [ranking, reward, rank, prize, claimed_at]
          properties:
            ranking: {type: string, description: "Where it was won, such as `standings`, `clans`, `scores`, `cohort:3` or `track:alps`."}
            league: {type: string, description: "The cohort's league, if any."}
            group: {type: string, description: "The clan's name, if a clan won it. The rank and score are then the clan's."}
            reward: {type: string, description: The reward's name.}
            rank: {type: integer, minimum: 1}
            prize: {type: [object, "null"]}
            claimed_at: {type: [string, "null"], format: date-time}
    SeasonWinner:
      allOf:
        - type: object
          required: [user]
          properties:
            user: {$ref: "#/components/schemas/User"}
            name: {type: string, description: "The player's current display name, if any."}
            country: {$ref: "#/components/schemas/ProfileCountry"}
            avatar: {$ref: "#/components/schemas/ProfileAvatar"}
            tag: {$ref: "#/components/schemas/ProfileTag"}
            anonymous: {$ref: "#/components/schemas/ProfileAnonymous"}
        - $ref: "#/components/schemas/Prize"
    WinnerPage:
      type: object
      required: [window, season, state, waiting_for, settled_at, winners, next, position]
      properties:
        window: {type: string}
        season: {type: [string, "null"], description: Null if the window has no such season.}
        state: {enum: [running, ended, held, settled], description: Prizes can be claimed once it is `settled`.}
        waiting_for: {enum: [late_scores, verdicts, reviews, confirmation, null], description: Why a season that has ended isn't settled.}
        settled_at: {type: [string, "null"], format: date-time, description: "Null until it has settled, and for a season without rewards, leagues, a hold or `close_after_duration`."}
        winners: {type: array, items: {$ref: "#/components/schemas/SeasonWinner"}}
        next: {type: [string, "null"]}
        position: {$ref: "#/components/schemas/Position"}
    ClaimedPrizes:
      type: object
      required: [season, user, prizes, held, position]
      properties:
        season: {type: string}
        user: {$ref: "#/components/schemas/User"}
        prizes: {type: array, items: {$ref: "#/components/schemas/Prize"}, description: Those claimed with this key.}
        held: {type: integer, minimum: 0, description: The number of the player's prizes that still wait for a verdict or a review.}
        position: {$ref: "#/components/schemas/Position"}
    Inbox:
      type: object
      required: [overtaken, rewards, runs, receipt, next]
      properties:
        overtaken: {type: array, items: {$ref: "#/components/schemas/Overtaking"}}
        rewards: {type: array, items: {$ref: "#/components/schemas/ClaimableReward"}}
        runs: {type: array, items: {$ref: "#/components/schemas/Run"}, description: "The player's runs with a verdict that they haven't read. Empty for a key without the `admin` scope."}
        receipt: {type: [string, "null"], description: Marks this page as read. Null if there is nothing to mark.}
        next: {type: [string, "null"]}
    Overtaking:
      type: object
      description: One score of one rival. The fields other than `rankings` describe one of those rankings, by preference a lost record.
      required: [leaderboard, window, season, ranking, dimension, value, record, rival, me, attachment_path, rankings]
      properties:
        leaderboard: {type: string}
        window: {type: [string, "null"]}
        season: {type: [string, "null"]}
        ranking: {type: string, description: "Such as `scores`, `standings`, `cohort:3` or `track:alps`."}
        dimension: {type: [string, "null"], description: "The level's dimension, or `cohort`."}
        value: {type: [string, "null"], description: The level or cohort.}
        record: {type: boolean, description: "Whether the player was first, and the rival is now."}
        rival: {$ref: "#/components/schemas/Entry"}
        me: {$ref: "#/components/schemas/Entry"}
        attachment_path: {type: [string, "null"], description: The path and query of the rival's attachment.}
        rankings: {type: array, items: {$ref: "#/components/schemas/OvertakenRanking"}, description: Every ranking in which the score overtook the player.}
    OvertakenRanking:
      type: object
      required: [ranking, window, season, record, rival_rank, rank]
      properties:
        ranking: {type: string}
        window: {type: [string, "null"]}
        season: {type: [string, "null"]}
        record: {type: boolean, description: "Whether the player was first, and the rival is now."}
        rival_rank: {type: integer, minimum: 1}
        rank: {type: integer, minimum: 1, description: The player's rank.}
    ClaimableReward:
      allOf:
        - $ref: "#/components/schemas/Award"
        - type: object
          required: [leaderboard, window, season]
          properties:
            leaderboard: {type: string}
            window: {type: string}
            season: {type: string}
    Winners:
      type: object
      required: [season, final, winners, next, position]
      properties:
        season: {type: [string, "null"]}
        final: {type: boolean, description: Whether rewards can be claimed.}
        winners: {type: array, items: {$ref: "#/components/schemas/Winner"}}
        next: {type: [string, "null"]}
        position: {$ref: "#/components/schemas/Position"}
    Claim:
      allOf:
        - $ref: "#/components/schemas/Winner"
        - type: object
          required: [season, position]
          properties:
            season: {type: string}
            position: {$ref: "#/components/schemas/Position"}
    Award:
      type: object
      required: [reward, rank, prize, claimed_at]
      properties:
        reward: {type: string, description: The reward's name.}
        rank: {type: integer, minimum: 1, description: The user's rank when they claimed.}
        dimension: {type: string, description: "The level's dimension, if the reward was won on a level."}
        value: {type: string, description: The level.}
        standings: {type: boolean, description: Present if the reward was won in the overall standings.}
        ranking: {type: string, description: "Present if the player's clan won the reward, for example as `clans`."}
        prize: {type: [object, "null"]}
        claimed_at: {type: [string, "null"], format: date-time, description: Null only in the inbox.}
    Upgrade:
      allOf:
        - $ref: "#/components/schemas/Claim"
        - type: object
          required: [replaces]
          properties:
            replaces: {$ref: "#/components/schemas/Award"}
    Result:
      type: object
      required: [window, season, state, closed_at, settled_at, settled_by, open_reviews, players, held_seasons, rules, position]
      properties:
        window: {type: string}
        season: {type: [string, "null"]}
        state: {enum: [open, held, settled], description: An open season's result is a preview. Rewards can be claimed once it is settled.}
        closed_at: {type: [string, "null"], format: date-time}
        settled_at: {type: [string, "null"], format: date-time}
        settled_by: {enum: [closing, reviews, moderator, null], description: Null if the season has no `season.settled` event.}
        open_reviews: {type: integer, minimum: 0}
        players: {type: integer, minimum: 0, description: "The number of places, including those kept for erased or hidden players."}
        held_seasons: {type: array, items: {type: string}, description: The seasons of this window whose claims are held.}
        rules: {$ref: "#/components/schemas/ResultRules", description: The rules that apply to this season.}
        position: {$ref: "#/components/schemas/Position"}
    ResultRules:
      type: object
      required: [hold_claims, rewards, leagues]
      properties:
        hold_claims: {enum: [reviews, confirmation, null]}
        rewards: {type: array, items: {$ref: "#/components/schemas/Reward"}}
        leagues: {$ref: "#/components/schemas/Leagues"}
    ResultPage:
      allOf:
        - $ref: "#/components/schemas/Result"
        - type: object
          required: [places, next]
          properties:
            places: {type: array, items: {$ref: "#/components/schemas/Placing"}}
            hidden_claims: {type: array, items: {$ref: "#/components/schemas/HiddenClaim"}, description: "On the first page, up to 100 claims of players who are now hidden."}
            next: {type: [string, "null"]}
    ErasedPlacePage:
      type: object
      required: [season, places, next]
      properties:
        season: {type: [string, "null"]}
        places: {type: array, items: {$ref: "#/components/schemas/ErasedPlace"}}
        next: {type: [string, "null"]}
        position: {$ref: "#/components/schemas/Position"}
    ErasedPlace:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [user, kept, rank, cohort]
          properties:
            user: {type: string, description: "The erased player's pseudonym on this leaderboard."}
            kept: {type: boolean, description: "False if a ban or a review has freed the place."}
            rank: {type: [integer, "null"], description: "The rank of a kept place, within its cohort if there are cohorts."}
            cohort: {type: [integer, "null"]}
    HiddenClaim:
      allOf:
        - $ref: "#/components/schemas/Award"
        - type: object
          required: [user]
          properties:
            user: {$ref: "#/components/schemas/User"}
            name: {type: string, description: "The player's current display name, if any."}
            country: {$ref: "#/components/schemas/ProfileCountry"}
            avatar: {$ref: "#/components/schemas/ProfileAvatar"}
            tag: {$ref: "#/components/schemas/ProfileTag"}
            anonymous: {$ref: "#/components/schemas/ProfileAnonymous"}
    Placing:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [rank, user, cohort, league, next_league, reward, prize, claimed, upgradable]
          properties:
            rank: {type: integer, minimum: 1, description: "The user's rank, within their cohort if there are cohorts."}
            user: {$ref: "#/components/schemas/User"}
            name: {type: string, description: "The player's current display name, if any."}
            country: {$ref: "#/components/schemas/ProfileCountry"}
            avatar: {$ref: "#/components/schemas/ProfileAvatar"}
            tag: {$ref: "#/components/schemas/ProfileTag"}
            anonymous: {$ref: "#/components/schemas/ProfileAnonymous"}
            cohort: {type: [integer, "null"]}
            league: {type: [string, "null"]}
            next_league: {type: [string, "null"], description: The league after promotion or relegation.}
            reward: {type: [string, "null"], description: The reward that the place earns now.}
            prize: {type: [object, "null"]}
            claimed: {oneOf: [{$ref: "#/components/schemas/Award"}, {type: "null"}]}
            upgradable: {type: boolean, description: Whether `reward` is better than the claimed one.}
    RecordedScore:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [id, user, reached_at, received_at, struck, struck_at]
          properties:
            id: {type: string}
            user: {$ref: "#/components/schemas/User"}
            reached_at: {type: string, format: date-time}
            received_at: {type: string, format: date-time}
            build: {type: string}
            operator: {type: string}
            run_dimensions: {type: object, additionalProperties: {type: string}}
            metadata: {type: object}
            struck: {type: boolean}
            struck_at: {type: [string, "null"], format: date-time}
    ScorePage:
      type: object
      required: [scores, next]
      properties:
        scores: {type: array, items: {$ref: "#/components/schemas/RecordedScore"}}
        unreadable: {type: array, items: {type: string}, description: "The IDs of this page's corrupt events, if there are any."}
        next: {type: [string, "null"]}
    StrikePage:
      type: object
      required: [strikes, next]
      properties:
        strikes: {type: array, items: {$ref: "#/components/schemas/RecordedScore"}}
        next: {type: [string, "null"]}
    StrikeOutcome:
      allOf:
        - $ref: "#/components/schemas/RecordedScore"
        - type: object
          required: [changed, exact, warnings, rankings]
          properties:
            changed: {type: boolean, description: False if the score was already in the requested state.}
            exact: {type: boolean, description: False if there are warnings.}
            warnings: {type: array, items: {$ref: "#/components/schemas/Warning"}, description: "What the history lacked: `unrecorded_scores`, `estimated_time` or `missing_scores`."}
            rankings: {type: array, items: {$ref: "#/components/schemas/EntryChange"}, description: The rankings in which the user's entry changed.}
    ExportedAttachment:
      type: object
      required: [leaderboard, window, season, data]
      properties:
        leaderboard: {type: string}
        window: {type: [string, "null"], description: Null for all-time.}
        season: {type: [string, "null"]}
        dimension: {type: string}
        value: {type: string}
        replay: {type: boolean, description: Whether the ranking belongs to a replay.}
        run: {type: string, description: "The ID of its run, if it belongs to a run instead of an entry."}
        deleted: {type: boolean, description: Whether the leaderboard is deleted.}
        data: {type: [string, "null"], description: In Base64. Null if the attachment was removed during the export.}
    EntryChange:
      type: object
      required: [window, season, dimension, before, after]
      properties:
        window: {type: [string, "null"], description: Null for all-time.}
        season: {type: [string, "null"]}
        dimension: {type: [string, "null"], description: "A run dimension and its value, such as `car:red`."}
        before: {oneOf: [{$ref: "#/components/schemas/EntryValue"}, {type: "null"}]}
        after: {oneOf: [{$ref: "#/components/schemas/EntryValue"}, {type: "null"}]}
    EntryValue:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [updated_at]
          properties:
            updated_at: {type: [string, "null"], format: date-time}
            metadata: {type: [object, "null"]}
    Warning:
      type: object
      required: [code, message]
      properties:
        field: {type: string}
        code: {type: string}
        message: {type: string}
    ClearResult:
      type: object
      required: [id, entry_count, removed, already_paid, position]
      properties:
        id: {type: string}
        entry_count: {type: integer, description: The visible all-time entries afterwards.}
        removed:
          type: [object, "null"]
          description: The deleted leaderboard that has the removed scores. Null if none was kept.
          required: [entry_count, deleted_at, expires_at]
          properties:
            entry_count: {type: integer}
            deleted_at: {type: string, format: date-time}
            expires_at: {type: string, format: date-time}
        already_paid: {type: array, items: {type: string}, description: "The windows whose running season has already paid its rewards, and won't pay them again."}
        position: {$ref: "#/components/schemas/Position"}
    DeletedLeaderboard:
      type: object
      required: [id, entry_count, deleted_at, expires_at]
      properties:
        id: {$ref: "#/components/schemas/ID"}
        entry_count: {type: integer, description: The all-time entries at the time of the deletion.}
        deleted_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
    SignIn:
      type: object
      description: At most one field.
      additionalProperties: false
      properties:
        device_secret: {type: [string, "null"], maxLength: 16384, description: From an earlier sign-in.}
        transfer_code: {type: [string, "null"], maxLength: 16384, description: From the guest's other device.}
        id_token: {type: [string, "null"], maxLength: 16384, description: A JWT of one of the project's issuers.}
        steam_ticket: {type: [string, "null"], maxLength: 16384, description: A Steam session ticket in hexadecimal.}
    Login:
      type: object
      description: Exactly one field.
      additionalProperties: false
      properties:
        id_token: {type: [string, "null"], maxLength: 16384, description: A JWT of one of the project's issuers.}
        steam_ticket: {type: [string, "null"], maxLength: 16384, description: A Steam session ticket in hexadecimal.}
    Session:
      type: object
      required: [user, token, expires_in]
      properties:
        user: {$ref: "#/components/schemas/User"}
        name: {type: string, description: Absent if the player has none.}
        token: {type: string, description: An opaque player token.}
        expires_in: {type: integer, description: The token's lifetime in seconds.}
        device: {type: string, description: The ID of this device among the player's.}
        device_secret: {type: string, description: Store it to renew the token. A renewal has one only after the key was rotated.}
    Device:
      type: object
      required: [id, method, signed_in_at, signed_out]
      properties:
        id: {type: string, description: "`first` for the device that created the guest, otherwise opaque."}
        method: {type: string, enum: [guest, transfer_code, login], description: How it signed in.}
        signed_in_at: {type: [string, "null"], format: date-time, description: Null for the first device.}
        signed_out: {type: boolean}
    BlockList:
      type: object
      required: [blocks, next]
      properties:
        blocks:
          type: array
          items:
            type: object
            required: [user, since, until]
            properties:
              user: {$ref: "#/components/schemas/User"}
              since: {type: string, format: date-time}
              until: {type: [string, "null"], format: date-time, description: Null for a permanent block.}
        next: {type: [string, "null"]}
    SourceGuests:
      type: object
      required: [guests]
      properties:
        guests:
          type: array
          description: Newest first.
          items:
            type: object
            required: [user, signed_in_at, blocked]
            properties:
              user: {$ref: "#/components/schemas/User"}
              signed_in_at: {type: string, format: date-time}
              blocked: {type: boolean}
    SourceAction:
      type: object
      required: [action]
      additionalProperties: false
      properties:
        action: {type: string, enum: [hide, show, block, unblock]}
        seconds: {type: [integer, "null"], minimum: 1, maximum: 315360000, description: "Only for `block`, which is otherwise permanent."}
    ModeratedGuests:
      type: object
      required: [users]
      properties:
        users: {type: array, items: {$ref: "#/components/schemas/User"}}
    ExportedMark:
      type: object
      required: [since, until]
      properties:
        hash: {type: string, description: "For a source, the keyed hash of the address."}
        since: {type: string, format: date-time}
        until: {type: [string, "null"], format: date-time}
    DeviceList:
      type: object
      required: [user, devices]
      properties:
        user: {$ref: "#/components/schemas/User"}
        devices: {type: array, items: {$ref: "#/components/schemas/Device"}, description: Oldest first.}
    SignOut:
      type: object
      required: [device]
      additionalProperties: false
      properties:
        device: {type: string, description: "The ID of a listed device, or `all`."}
    DeviceKeys:
      type: object
      required: [keys]
      properties:
        keys:
          type: array
          items:
            type: object
            required: [created_at, current]
            properties:
              created_at: {type: [string, "null"], format: date-time, description: Null for the project's original key.}
              current: {type: boolean, description: Whether it signs new secrets.}
    AccountLink:
      type: object
      required: [user, account]
      properties:
        user: {$ref: "#/components/schemas/User"}
        account: {type: string, description: "The account's ID, such as `_google:1234`."}
    TransferCode:
      type: object
      required: [code, expires_in]
      properties:
        code: {type: string}
        expires_in: {type: integer, description: In seconds.}
    UserExport:
      type: object
      required: [user, project, exported_at, banned, leaderboards, reviews, events, unranked_scores]
      properties:
        user: {$ref: "#/components/schemas/User"}
        name: {type: string, description: "The player's current display name, if any."}
        country: {$ref: "#/components/schemas/ProfileCountry"}
        avatar: {$ref: "#/components/schemas/ProfileAvatar"}
        tag: {$ref: "#/components/schemas/ProfileTag"}
        anonymous: {$ref: "#/components/schemas/ProfileAnonymous"}
        name_resets: {type: integer, description: "The number of reset names that the player can't use again, if any."}
        project: {type: string}
        exported_at: {type: string, format: date-time}
        accounts: {type: array, items: {type: string}, description: "A guest's linked accounts, if any."}
        devices: {type: array, items: {$ref: "#/components/schemas/Device"}, description: "The player's stored devices, if any."}
        following: {type: array, items: {$ref: "#/components/schemas/User"}, description: "Those whom the player follows, if any."}
        blocked_players: {type: array, items: {$ref: "#/components/schemas/User"}, description: "Those whom the player has blocked, if any."}
        has_followers: {type: boolean}
        friend_code: {type: string}
        circles: {type: array, items: {type: object, properties: {id: {type: string}, name: {type: string}, is_owner: {type: boolean}}}}
        linked_to: {type: string, description: "For a linked account, the guest who has its data."}
        block: {$ref: "#/components/schemas/ExportedMark"}
        source: {$ref: "#/components/schemas/ExportedMark"}
        banned: {type: boolean, description: Whether the user is hidden across the project.}
        leaderboards: {type: array, items: {$ref: "#/components/schemas/ExportedLeaderboard"}}
        attachments: {type: array, items: {$ref: "#/components/schemas/ExportedAttachment"}, description: Present if any of the entries has one.}
        deleted_leaderboards: {type: array, items: {$ref: "#/components/schemas/ExportedLeaderboard"}, description: Present if leaderboards that can still be undeleted have the user.}
        reviews: {type: array, items: {$ref: "#/components/schemas/Review"}}
        events: {type: array, items: {$ref: "#/components/schemas/Event"}}
        unranked_scores: {type: array, items: {$ref: "#/components/schemas/Event"}, description: "Scores that changed nothing, but are retained in case a better one is struck."}
    ExportedLeaderboard:
      type: object
      required: [id, hidden, dimensions, entries, seat, strikes, excluded_until, claims]
      properties:
        id: {type: string}
        hidden: {type: boolean}
        dimensions: {type: object, additionalProperties: {type: string}, description: The user's groups and other dimension values.}
        entries: {type: array, items: {$ref: "#/components/schemas/ExportedEntry"}}
        seat: {oneOf: [{$ref: "#/components/schemas/ExportedSeat"}, {type: "null"}], description: The user's latest tournament season.}
        strikes: {type: array, items: {$ref: "#/components/schemas/RecordedScore"}}
        adjustments: {type: array, items: {$ref: "#/components/schemas/Adjustment"}, description: Bonus and penalty points. Absent without any.}
        excluded_until: {type: [string, "null"], format: date-time, description: The time up to which a replay removed the user's scores.}
        claims: {type: array, items: {$ref: "#/components/schemas/ExportedClaim"}}
        runs: {type: array, items: {$ref: "#/components/schemas/Run"}, description: Present if the user has any.}
        league_moves: {type: array, items: {$ref: "#/components/schemas/ExportedMove"}, description: The user's promotions and demotions.}
    ExportedMove:
      type: object
      required: [season, next_league]
      properties:
        season: {type: string}
        next_league: {type: string}
    ExportedEntry:
      allOf:
        - $ref: "#/components/schemas/EntryValue"
        - type: object
          required: [window, season, closed, rank, dimensions]
          properties:
            attachment_bytes: {type: integer}
            window: {type: [string, "null"], description: Null for all-time.}
            season: {type: [string, "null"]}
            closed: {type: boolean}
            dimension: {type: string, description: The run dimension that this ranking is for.}
            value: {type: string, description: That dimension's value.}
            replay: {type: boolean, description: Indicates an entry in a replay's inactive ranking.}
            cleared: {type: boolean, description: "Indicates an entry that a level's clear has removed, and that an undo would bring back."}
            rank: {type: [integer, "null"], minimum: 1, description: Null for a cleared entry.}
            dimensions: {type: object, additionalProperties: {type: string}}
    ExportedSeat:
      type: object
      required: [season, joined_at, league, cohort, attempts_used, extra_attempts]
      properties:
        season: {type: string}
        joined_at: {type: [string, "null"], format: date-time}
        league: {type: [string, "null"]}
        cohort: {type: [integer, "null"]}
        attempts_used: {type: integer}
        extra_attempts: {type: integer}
    ExportedClaim:
      allOf:
        - $ref: "#/components/schemas/Award"
        - type: object
          required: [window, season]
          properties:
            window: {type: string}
            season: {type: string}
    Group:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [rank, group, score, members]
          properties:
            rank: {type: integer, minimum: 1, description: Groups with equal scores share a rank.}
            group: {type: string}
            members: {type: integer, minimum: 0, description: "The number of members with an entry in this ranking. In a closed season it omits erased members, whose scores still count."}
    GroupContext:
      type: object
      required: [by, total, season, position]
      properties:
        by: {type: string, description: The dimension that defines the groups.}
        total: {type: integer, minimum: 0, description: The number of groups.}
        season: {type: [string, "null"]}
        position: {$ref: "#/components/schemas/Position"}
    Groups:
      allOf:
        - $ref: "#/components/schemas/GroupContext"
        - type: object
          required: [groups]
          properties:
            groups: {type: array, items: {$ref: "#/components/schemas/Group"}}
    Contributions:
      allOf:
        - $ref: "#/components/schemas/Group"
        - $ref: "#/components/schemas/GroupContext"
        - type: object
          required: [contributions]
          properties:
            contributions: {type: array, items: {$ref: "#/components/schemas/Contribution"}, description: "The members' entries, with their ranks in the group."}
    Contribution:
      allOf:
        - $ref: "#/components/schemas/Entry"
        - type: object
          required: [counts]
          properties:
            counts: {type: boolean, description: Whether the entry counts toward the group's score.}
    Clock:
      type: object
      required: [now, position]
      properties:
        now: {type: string, format: date-time}
        position: {$ref: "#/components/schemas/Position"}
    Filling:
      type: object
      required: [players, refused, position]
      properties:
        players: {type: integer, minimum: 1, description: The number of scores accepted.}
        refused: {type: integer, minimum: 0, description: The number of scores that the leaderboard's rules rejected.}
        position: {$ref: "#/components/schemas/Position"}
    Context:
      type: object
      required: [total, season, next_reset, position]
      properties:
        ranking: {type: string, description: "The ranking's own name, such as `cohort:3` for `main`. Present in `top`, `rank`, `around` and live pages if the request has `ranking`."}
        total: {type: integer, minimum: 0}
        season: {type: [string, "null"]}
        next_reset: {type: [string, "null"], format: date-time}
        season_over: {type: boolean, description: Whether the season has ended. Present if the request specifies a window.}
        position: {$ref: "#/components/schemas/Position"}
        age_ms: {type: integer, minimum: 0, description: "An upper bound on the response's staleness, if a stale read was allowed. Also sent in the `Laurel-Age` header."}
    Page:
      allOf:
        - $ref: "#/components/schemas/Context"
        - type: object
          required: [entries, next, prev]
          properties:
            entries: {type: array, items: {$ref: "#/components/schemas/Entry"}}
            dimensions: {type: array, items: {type: string}, description: "With `Laurel-Export`, the dimensions that entries can have."}
            me: {oneOf: [{$ref: "#/components/schemas/Entry"}, {type: "null"}]}
            next: {type: [string, "null"]}
            prev: {type: [string, "null"]}
            moved_since: {type: [string, "null"], format: date-time, description: The time of the snapshot used for `since`.}
    LevelSettings:
      type: object
      additionalProperties: false
      properties:
        title: {type: [string, "null"], minLength: 1, maxLength: 128}
        min: {type: [number, string, "null"], description: The lowest believable value of the first column.}
        max: {type: [number, string, "null"], description: The highest believable value of the first column.}
        retired: {type: [boolean, "null"], description: "If true, the level refuses scores and leaves the open standings."}
    Level:
      type: object
      required: [value, title, declared, retired]
      properties:
        value: {type: string}
        title: {type: [string, "null"]}
        declared: {type: boolean}
        retired: {type: boolean}
        min: {type: number}
        max: {type: number}
        cleared_at: {type: string, format: date-time}
        clearing: {type: boolean, description: "Present while a clear is removing entries, or its undo is returning them."}
    ChangedLevel:
      allOf:
        - $ref: "#/components/schemas/Level"
        - type: object
          required: [by, position]
          properties:
            by: {type: string}
            position: {$ref: "#/components/schemas/Position"}
    ListedLevel:
      allOf:
        - $ref: "#/components/schemas/Level"
        - type: object
          required: [players, record]
          properties:
            players: {type: integer, minimum: 0}
            record: {oneOf: [{$ref: "#/components/schemas/Entry"}, {type: "null"}]}
            rival: {oneOf: [{$ref: "#/components/schemas/Entry"}, {type: "null"}]}
            me: {oneOf: [{$ref: "#/components/schemas/Entry"}, {type: "null"}]}
    LevelPage:
      allOf:
        - $ref: "#/components/schemas/Context"
        - type: object
          required: [by, levels, next]
          properties:
            by: {type: string}
            levels: {type: array, items: {$ref: "#/components/schemas/ListedLevel"}}
            next: {type: [string, "null"]}
    NewAdjustment:
      type: object
      additionalProperties: false
      required: [user, points, reason]
      properties:
        user: {$ref: "#/components/schemas/User"}
        points: {type: [number, string], description: "What is added to the total: not 0, within a billion, and with up to three decimals."}
        reason: {type: string, minLength: 1, maxLength: 200}
        at: {type: [string, "null"], format: date-time, description: "It counts in the seasons that contain this time. Defaults to now."}
    Adjustment:
      type: object
      required: [id, user, points, by, reason, at]
      properties:
        id: {type: string}
        user: {type: string}
        points: {type: number}
        by: {enum: [points, sum], description: The unit of the points. They count only in standings of this kind.}
        reason: {type: string}
        at: {type: string, format: date-time}
    AddedAdjustment:
      allOf:
        - $ref: "#/components/schemas/Adjustment"
        - type: object
          required: [position]
          properties:
            position: {$ref: "#/components/schemas/Position"}
    AdjustmentPage:
      type: object
      required: [adjustments, total, next]
      properties:
        adjustments: {type: array, items: {$ref: "#/components/schemas/Adjustment"}}
        total: {type: integer, minimum: 0}
        next: {type: [string, "null"]}
    UploadProgress:
      type: object
      required: [accepted, unchanged, rejected, skipped, position]
      properties:
        line: {type: integer, description: The last line that has been fully processed.}
        accepted: {type: integer}
        unchanged: {type: integer}
        rejected: {type: integer}
        skipped: {type: integer, description: The number of lines already covered by an earlier part of the upload.}
        levels_accepted: {type: integer, description: "The number of accepted or unchanged lines that changed an all-time entry on a level. Omitted if 0."}
        pending: {type: integer, description: "The number of lines that await a verdict, and are neither accepted nor unchanged. Omitted if 0."}
        late: {type: integer, description: The number of accepted or unchanged lines whose season was closed. Omitted if 0.}
        names_failed: {type: integer, description: "The number of names from `metadata.name` that may not have been stored, although their scores count. Omitted if 0."}
        position: {$ref: "#/components/schemas/Position"}
    UploadSummary:
      allOf:
        - $ref: "#/components/schemas/UploadProgress"
        - type: object
          required: [lines, errors, errors_omitted]
          properties:
            lines: {type: integer}
            errors:
              type: array
              maxItems: 100
              items:
                type: object
                required: [line, code, message]
                properties:
                  line: {type: integer}
                  code: {type: string}
                  message: {type: string}
            errors_omitted: {type: integer}
            resume_from_line: {type: integer}
            error: {$ref: "#/components/schemas/ProblemElement"}
    Column:
      type: object
      additionalProperties: false
      properties:
        name: {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$", description: Defaults to `score` for a single column. Required if there are several.}
        type: {enum: [integer, decimal], default: decimal}
        order: {enum: [desc, asc], default: desc}
        operator: {enum: [best, latest, sum, min, max, count], default: best}
        min: {type: [number, string, "null"]}
        max: {type: [number, string, "null"]}
        format: {enum: [number, duration_ms, duration_s, null], description: "How values are shown. With `duration_ms`, 83456 is 1:23.456."}
        unit: {type: [string, "null"], minLength: 1, maxLength: 16, description: "Shown after each value, such as `m`."}
        decimals: {type: [integer, "null"], minimum: 0, maximum: 9, description: "For a decimal column, the number of decimal places. Scores are rounded to it, sums are exact, and values have at most 15 digits."}
    Window:
      type: object
      description: A reset schedule, defined by `every` and its options, by `cron`, or by `from` and `until`.
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$"}
        every: {enum: [day, week, month, year, all_time]}
        count: {type: integer, minimum: 1, maximum: 1000, default: 1}
        starting: {type: [string, "null"], format: date, description: A date in a period that starts a season.}
        at: {type: string, pattern: "^[0-2][0-9]:[0-5][0-9]$", default: "00:00"}
        weekday: {enum: [monday, tuesday, wednesday, thursday, friday, saturday, sunday], default: monday}
        day: {type: integer, minimum: 1, maximum: 28, default: 1}
        month: {type: integer, minimum: 1, maximum: 12, default: 1}
        cron: {type: string}
        from: {type: string, format: date-time, description: The start of a single season. It can change until the season has a score.}
        until: {type: string, format: date-time, description: The end of a single season. It can change until the season is final.}
        timezone: {type: string, default: UTC, description: "An IANA name, such as Europe/Oslo."}
        grace: {type: integer, minimum: 0, maximum: 604800, default: 0, description: The number of seconds after its end in which a season still accepts scores.}
        snapshots: {type: integer, minimum: 1, maximum: 1000, description: "The number of snapshots to retain. If set, each season is a snapshot of the all-time ranking at the season's end."}
    Definition:
      type: object
      properties:
        columns: {type: array, minItems: 1, maxItems: 5, items: {$ref: "#/components/schemas/Column"}}
        title: {type: [string, "null"], minLength: 1, maxLength: 100, description: "The name shown on pages and in chat messages, in place of the ID."}
        tie: {enum: [first, last, shared_with_gap, shared_dense, member], default: first}
        windows: {type: array, maxItems: 8, items: {$ref: "#/components/schemas/Window"}}
        dimensions: {type: array, maxItems: 4, items: {$ref: "#/components/schemas/Dimension"}}
        expire:
          type: [object, "null"]
          description: Automatic expiry rules. Omitted if nothing expires.
          properties:
            idle_days: {type: [integer, "null"], minimum: 1, maximum: 3650, description: Removes users from open rankings after this many days without a score.}
            seasons_kept: {type: [integer, "null"], minimum: 1, maximum: 1000, description: The number of past seasons retained per window.}
            attachment_days: {type: [integer, "null"], minimum: 1, maximum: 3650, description: "Removes attachments this many days after their scores, or after the end of a closed season. Their entries stay."}
        builds: {$ref: "#/components/schemas/Builds"}
        tournament: {$ref: "#/components/schemas/Tournament"}
        rewards: {type: [array, "null"], maxItems: 64, items: {$ref: "#/components/schemas/Reward"}, description: Each player receives the first reward that they qualify for.}
        groups: {type: [array, "null"], maxItems: 4, items: {$ref: "#/components/schemas/GroupRule"}, description: At most one rule per dimension.}
        standings: {$ref: "#/components/schemas/StandingsRule"}
        runs: {$ref: "#/components/schemas/RunRule"}
        only_declared_levels: {type: [boolean, "null"], description: "If true, a player's token or a publishable key can only play levels that are declared or in their dimension's `values`."}
        main_ranking: {type: [string, "null"], description: "The ranking that the leaderboard is about: `scores`, `standings`, `clans`, `cohort` or a level such as `track:alps`. Defaults to the first that it has of standings, clans and cohorts, and otherwise to `scores`. With only levels, there is none."}
        rankings_off: {type: [array, "null"], maxItems: 2, items: {enum: [scores, all-time]}, description: "The rankings that mean nothing in the game: `scores` is the mix of all levels, and `all-time` every ranking without a window. Reading one returns `ranking_off`, and its entries don't count toward the plan."}
        hold_claims: {enum: [reviews, confirmation, null], description: "Holds a closed season's claims until its open reviews are decided, or until a moderator confirms the result."}
        max_attachment_bytes: {type: [integer, "null"], minimum: 0, maximum: 1048576, description: "The largest attachment that a score may have. 0 allows none, and null 1 MiB."}
    RunRule:
      type: [object, "null"]
      description: Enables run tickets and verification.
      additionalProperties: false
      properties:
        required: {type: boolean, default: false, description: Whether a player's score needs a ticket.}
        seed: {enum: [fresh, season], default: fresh, description: "A new seed for each run, or the same for everybody in a season."}
        window: {type: [string, "null"], description: The window of a `season` seed. Defaults to the first.}
        ticket_seconds: {type: integer, minimum: 10, maximum: 604800, default: 3600, description: How long a ticket is valid.}
        recordings: {enum: [public, after_season], default: public, description: "With `after_season`, other players can't read a recording or its seed while that seed can be played."}
        attempt: {enum: [score, start], default: score, description: "When a run uses one of a tournament's attempts."}
        dimension: {type: [string, "null"], description: "A run dimension whose value is the season of the seed, so that standings can add up seasons."}
        penalty_seconds: {type: integer, minimum: 0, maximum: 604800, default: 0, description: "How far a time may exceed the age of its ticket."}
        verify: {$ref: "#/components/schemas/RunVerification"}
    RunVerification:
      type: [object, "null"]
      description: Holds a player's score for a verdict if it would enter the top or win a prize.
      additionalProperties: false
      properties:
        by: {enum: [server, moderator], default: server}
        top: {oneOf: [{type: integer, minimum: 1, maximum: 1000}, {enum: [all]}], default: 100, description: The number of ranks that need a verdict.}
        wait_seconds: {type: integer, minimum: 60, maximum: 2592000, default: 259200, description: How long a run waits before it expires.}
    NewRun:
      type: object
      additionalProperties: false
      required: [user]
      properties:
        user: {$ref: "#/components/schemas/User"}
        dimensions: {type: [object, "null"], maxProperties: 4, additionalProperties: {type: [string, "null"], minLength: 1, maxLength: 64}, description: "The level, as in the score."}
        build: {type: [string, "null"], minLength: 1, maxLength: 64, description: "The game's build. The score must name the same, and counts even if the build is refused by then."}
    RunTicket:
      type: object
      required: [ticket, seed, expires_at]
      properties:
        ticket: {type: string}
        seed: {type: string, pattern: "^[0-9a-f]{32}$"}
        expires_at: {type: string, format: date-time}
    Run:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [id, leaderboard, user, state, ranked, at]
          properties:
            id: {type: string}
            leaderboard: {type: string}
            user: {$ref: "#/components/schemas/User"}
            state: {enum: [unverified, pending, review, accepted, rejected, expired], description: "`pending` waits for your server, and `review` for a moderator. `unverified` ranks too low to need a verdict."}
            ranked: {type: boolean, description: Whether the score was entered before its verdict.}
            display: {type: string, description: "The formatted score, as in an entry."}
            seed: {type: string, description: Omitted if the score had no ticket.}
            started_at: {type: string, format: date-time, description: When the ticket was issued.}
            at: {type: string, format: date-time, description: When the score was achieved.}
            dimensions: {type: object, additionalProperties: {type: string}}
            metadata: {type: object}
            build: {type: string}
            attachment_bytes: {type: integer}
            expires_at: {type: string, format: date-time, description: The deadline for a verdict.}
            reason: {type: string}
            decided_at: {type: string, format: date-time}
            windows: {type: array, items: {$ref: "#/components/schemas/WindowOutcome"}, description: "As in a score's response. Until it is accepted, the ranks are those that it would have had on arrival."}
            levels: {type: array, maxItems: 4, items: {$ref: "#/components/schemas/LevelOutcome"}, description: The same for its levels. Omitted if it has none.}
    RunSelection:
      type: object
      additionalProperties: false
      properties:
        run: {type: [string, "null"], description: Only the run with this ID.}
        build: {type: [string, "null"], minLength: 1, maxLength: 64, description: Only the runs of this build.}
        from: {type: [string, "null"], format: date-time, description: Only scores from this time on.}
        until: {type: [string, "null"], format: date-time, description: Only scores before this time.}
        by: {enum: [server, moderator, null], description: "Who decides them. Defaults to the leaderboard's verifier. Without `run`, the server gets none that a moderator has rejected."}
    ReopenedRuns:
      type: object
      required: [reopened, late]
      properties:
        reopened: {type: integer, minimum: 0}
        late: {type: integer, minimum: 0, description: "How many of them can't count in one of their seasons, because it has closed."}
    RunPage:
      type: object
      required: [runs, next]
      properties:
        runs: {type: array, items: {$ref: "#/components/schemas/Run"}}
        next: {type: [string, "null"]}
    RunVerdict:
      type: object
      additionalProperties: false
      required: [verdict]
      properties:
        verdict: {enum: [accept, reject, review]}
        reason: {type: [string, "null"], maxLength: 500, description: "Up to 500 bytes, which the player can read."}
    Builds:
      type: [object, "null"]
      description: Controls which game builds can submit scores.
      additionalProperties: false
      properties:
        refused: {type: array, maxItems: 100, items: {type: string, minLength: 1, maxLength: 64}, description: Scores from these builds are rejected with `build_refused`.}
        required: {type: boolean, default: false, description: Whether scores without a build are also rejected.}
    Tournament:
      type: [object, "null"]
      description: Runs each season of a window as a tournament. The leaderboard accepts only scores that are eligible for the current season. A null limit means unlimited.
      additionalProperties: false
      properties:
        window: {type: string, description: A window with seasons. Defaults to the first window without snapshots.}
        join_required: {type: boolean, default: false, description: "If false, players join automatically with their first score."}
        join_seconds: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: How long players can join after a season starts.}
        duration_seconds: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: How long players can play after a season starts.}
        close_after_duration: {type: boolean, default: false, description: "Closes the season after `duration_seconds`, so that winners can claim before the next one starts."}
        play_seconds: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: How long each player can play after joining.}
        capacity: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: The maximum number of players per season. Players who join while hidden everywhere don't count.}
        attempts: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: The maximum number of scores per player per season.}
        cohort_size: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: "The number of players who compete with each other. Cohorts fill in join order, and add the `cohort` dimension."}
        match: {type: [string, "null"], description: "A player dimension used for matchmaking: everyone in a cohort has the same value. Requires `cohort_size`."}
        leagues: {$ref: "#/components/schemas/Leagues"}
    Leagues:
      type: [object, "null"]
      description: Promotes and relegates players between seasons, based on their rank in their cohort. Requires `cohort_size`.
      additionalProperties: false
      required: [names]
      properties:
        names: {type: array, minItems: 2, maxItems: 32, items: {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$"}, description: "The league names, lowest first. New players start in the lowest league. When the list changes, players keep their league by name."}
        promote: {type: integer, minimum: 0, maximum: 1000000, default: 0, description: The number of players promoted from each cohort.}
        demote: {type: integer, minimum: 0, maximum: 1000000, default: 0, description: The number of players relegated from each cohort. Players without a visible score fill these places first.}
        idle_seasons: {type: [integer, "null"], minimum: 1, maximum: 30, description: A player drops one league each time they miss this many consecutive seasons.}
        min_score: {type: [number, string, "null"], description: Players are promoted only if their first column is at least this good.}
    Reward:
      type: object
      description: A prize for the top players of a ranking, or for the members of the top clans. Set either `rank` or `percent`.
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$"}
        window: {type: string, description: "Defaults to the tournament's window, or else the first window without snapshots."}
        rank: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: The last rank that qualifies.}
        percent: {type: [number, "null"], minimum: 0.0001, maximum: 100, description: The percentage of players who qualify. Their number is rounded up.}
        league: {type: [string, "null"], description: Restricts the reward to cohorts in this league.}
        ranking: {type: [string, "null"], description: "The ranking in which the reward is won: `scores`, `standings`, `clans` or a level such as `track:alps`. Not with `dimension` or `standings`. Responses have it only for clans, and otherwise use those fields."}
        dimension: {type: [string, "null"], description: A run dimension. The reward is won on each of its levels.}
        value: {type: [string, "null"], description: Restricts the reward to one level of `dimension`.}
        standings: {type: boolean, description: "The reward is won in the overall standings. Not with `dimension`, `league` or `min_score`."}
        min_score: {type: [number, string, "null"], description: Players qualify only if their first column is at least this good.}
        prize: {type: [object, "null"], description: "Data for your game to interpret, at most 512 bytes."}
    StandingsRule:
      type: [object, "null"]
      description: Ranks players across the levels of a run dimension.
      additionalProperties: false
      properties:
        dimension: {type: string, description: A run dimension. Optional if there is only one.}
        by: {enum: [sum, points], description: "With `sum`, players with more levels rank first. With `points`, countback breaks ties. The default is `points` if any are listed."}
        points: {type: [array, "null"], minItems: 1, maxItems: 100, items: {type: integer, minimum: 0, maximum: 1000000}, description: "For each place on a level, from the first. None may be higher than the one before."}
        best: {type: [integer, "null"], minimum: 1, maximum: 1000, description: "Only this many of a player's levels count, the best first."}
        levels_first: {type: boolean, default: true, description: "If false, a sum ranks by its total alone. High scores must win."}
        levels: {type: [array, "null"], maxItems: 1000, items: {$ref: "#/components/schemas/LevelScoring"}, description: The levels that count differently.}
    LevelScoring:
      type: object
      additionalProperties: false
      required: [value]
      properties:
        value: {type: string, minLength: 1, maxLength: 64}
        weight: {type: [number, string, "null"], default: 1, description: "Multiplies the level's points or score: 0 to 1,000, with up to three decimals. With 0, the level is left out."}
        points: {type: [array, "null"], minItems: 1, maxItems: 100, items: {type: integer, minimum: 0, maximum: 1000000}, description: "Replaces the rule's `points` on this level."}
    GroupRule:
      type: object
      description: Ranks the values of a dimension, such as clans or countries, by their members' scores in the first column.
      additionalProperties: false
      required: [dimension]
      properties:
        dimension: {type: string, description: A player dimension.}
        score: {enum: [sum, average], default: sum}
        top: {type: [integer, "null"], minimum: 1, maximum: 1000, description: "The number of top members whose scores count, or null for all. Where the lowest sum leads, groups with fewer members rank last."}
        switching: {enum: [at_once, next_season], default: at_once, description: "With `next_season`, a player's entry stays with their original group for the rest of the season. A change after a season's end leaves that season alone."}
    Dimension:
      description: A plain name defines a player dimension. A run dimension has a separate ranking for each value.
      oneOf:
        - {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$"}
        - type: object
          required: [name]
          properties:
            name: {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$"}
            of: {enum: [player, run], default: player}
            values: {type: [array, "null"], minItems: 1, maxItems: 1000, uniqueItems: true, items: {type: string, minLength: 1, maxLength: 64}, description: "The only values that new scores may have, each of at most 64 bytes. Without it, any value is allowed."}
    NewLeaderboard:
      allOf:
        - $ref: "#/components/schemas/Definition"
        - type: object
          required: [id]
          properties:
            id: {$ref: "#/components/schemas/ID"}
    Leaderboard:
      allOf:
        - $ref: "#/components/schemas/NewLeaderboard"
        - type: object
          required: [version, entry_count, created_at, updated_at]
          properties:
            version: {type: integer}
            entry_count: {type: integer}
            warnings: {type: array, items: {$ref: "#/components/schemas/Warning"}, description: "Likely mistakes, such as `unreachable_reward`. Returned on creation and update, if there are any."}
            created_at: {type: string, format: date-time}
            updated_at: {type: string, format: date-time}
            position: {$ref: "#/components/schemas/Position"}
    ProblemElement:
      type: object
      required: [code, title, status, detail, errors]
      properties:
        code: {type: string}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        errors:
          type: array
          items:
            type: object
            required: [field, code, message]
            properties:
              field: {type: string}
              code:
                type: string
                description: The error code. For `request_blocked`, the ID of the filter rule, such as `sql-breakout`.
              message: {type: string}
    Problem:
      allOf:
        - $ref: "#/components/schemas/ProblemElement"
        - type: object
          required: [type, request_id, doc_url]
          properties:
            type: {type: string, format: uri-reference}
            request_id: {type: string}
            doc_url: {type: string, format: uri-reference}
            retry_after_milliseconds: {type: integer, minimum: 0, description: "For `rate_limited`, a more precise value than `Retry-After`."}
    UploadProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          properties:
            resume_from_line: {type: integer}
            accepted: {type: integer}
            levels_accepted: {type: integer}
            pending: {type: integer}
            unchanged: {type: integer}
            rejected: {type: integer}
            skipped: {type: integer}
