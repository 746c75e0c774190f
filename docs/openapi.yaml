openapi: 3.1.0
info:
  title: Laurel
  version: "1"
  summary: Leaderboards that answer exactly and at once, and keep what they acknowledged.
  description: The guide is http-api.md; errors.md explains every error code.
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
      summary: Whether the process lives and isn't stuck.
      security: []
      responses:
        "200": {description: It lives., content: {application/json: {schema: {$ref: "#/components/schemas/Status"}}}}
        "503": {$ref: "#/components/responses/Problem"}
        default: {$ref: "#/components/responses/Problem"}
  /readyz:
    get:
      operationId: readiness
      summary: Whether the node serves.
      security: []
      responses:
        "200": {description: It serves., content: {application/json: {schema: {$ref: "#/components/schemas/Status"}}}}
        "503": {$ref: "#/components/responses/Problem"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/scores/update:
    post:
      operationId: submitScores
      summary: Enter one score, or many.
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/IdempotencyAge"
        - $ref: "#/components/parameters/Signature"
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
          description: What became of the score; or of each, in the same order.
          headers:
            Idempotency-Replayed: {description: "true if the answer is that to an earlier request.", schema: {type: string}}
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
                            - $ref: "#/components/schemas/ProblemElement"
        default: {$ref: "#/components/responses/Problem"}
  /v1/scores/atomic:
    post:
      operationId: submitAtomically
      summary: Enter several scores, all or none.
      description: >-
        They may be for 16 leaderboards, of which one may have a tournament, and for each user once in a leaderboard.
        If a score is refused, its error is the answer, and errors names the element.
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
          description: What became of each score, in the same order.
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
      summary: Enter any number of scores, one a line.
      description: >-
        With an Idempotency-Key the upload has a name and can be taken up again; with Accept application/x-ndjson the
        answer is a stream of progress lines that ends with the summary.
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/query_from_line"
        - $ref: "#/components/parameters/query_leaderboard"
        - $ref: "#/components/parameters/query_decimal"
      requestBody:
        required: true
        content:
          application/x-ndjson:
            schema: {type: string, description: "A Submission on each line, blank lines aside; or one array of them."}
          text/csv:
            schema: {type: string, description: "A row with the names of the columns, among them user and score, and a submission in each row behind it."}
      responses:
        "200":
          description: The upload was read to its end.
          content:
            application/json: {schema: {$ref: "#/components/schemas/UploadSummary"}}
            application/x-ndjson:
              schema:
                description: One a line, the summary last.
                oneOf:
                  - {$ref: "#/components/schemas/UploadProgress", not: {required: [lines]}}
                  - $ref: "#/components/schemas/UploadSummary"
        default:
          description: The upload could not go on; the document has resume_from_line.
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
          description: With dry_run, the leaderboard as it would be.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Leaderboard"}}
        "201":
          description: It was created.
          headers:
            Location: {schema: {type: string}}
            ETag: {schema: {type: string}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Leaderboard"}}
        default: {$ref: "#/components/responses/Problem"}
    get:
      operationId: listLeaderboards
      summary: The project's leaderboards in the order of their ids.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: A page of them.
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
      summary: A leaderboard's definition and what is known of it.
      parameters:
        - {name: If-None-Match, in: header, description: ETags of descriptions that are known., schema: {type: string}}
      responses:
        "200": {$ref: "#/components/responses/Leaderboard"}
        "304": {description: Nothing has changed since.}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeLeaderboard
      summary: Change a leaderboard's definition by a merge patch (RFC 7396).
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
      summary: Delete a leaderboard with all of its entries.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "204": {description: It is gone.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/top:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: top
      summary: A page of a ranking, by default its first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_from_rank"
        - $ref: "#/components/parameters/query_user"
        - $ref: "#/components/parameters/query_at"
        - $ref: "#/components/parameters/query_since"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200": {$ref: "#/components/responses/Page"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/rank/{user}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    get:
      operationId: rank
      summary: A user's place.
      parameters:
        - $ref: "#/components/parameters/query_at"
        - $ref: "#/components/parameters/query_since"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200":
          description: The user's entry in its place.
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
                      moved_since: {type: [string, "null"], format: date-time, description: "With since: the time of the snapshot."}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/around/{user}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    get:
      operationId: around
      summary: A user and those next to it.
      parameters:
        - $ref: "#/components/parameters/query_radius"
        - $ref: "#/components/parameters/query_at"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200": {$ref: "#/components/responses/Page"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/ranks:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: ranks
      summary: The places of many users.
      parameters:
        - $ref: "#/components/parameters/query_at"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_dimension"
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
          description: The entries of those that have one, in the order asked, and the others.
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
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/entries/{user}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    delete:
      operationId: removeEntry
      summary: Remove a user from all rankings of a leaderboard.
      responses:
        "204": {description: It is gone.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/seasons:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listSeasons
      summary: The seasons of a leaderboard's windows, of each window the latest first.
      parameters:
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: A page of them.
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
      summary: End the running season of a window now, and return it. The next score begins another one.
      parameters:
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
      responses:
        "200": {description: The season with its end., content: {application/json: {schema: {$ref: "#/components/schemas/Season"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/live:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: watchLeaderboard
      summary: A page of a ranking whenever it has changed, as server-sent events.
      security: [{apiKey: []}, {bearer: []}, {ticket: []}]
      parameters:
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_from_rank"
        - $ref: "#/components/parameters/query_user"
        - $ref: "#/components/parameters/query_ticket"
        - $ref: "#/components/parameters/query_last_event_id"
      responses:
        "200": {$ref: "#/components/responses/Stream"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/live:
    get:
      operationId: watchLeaderboards
      summary: Pages of up to 20 rankings over one connection.
      security: [{apiKey: []}, {bearer: []}, {ticket: []}]
      parameters:
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_board"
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
      summary: A ticket that stands for the request's key or token in the address of one stream, for a minute.
      responses:
        "201":
          description: It was made.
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
      - {name: slug, in: path, required: true, description: The last part of the address of a public page., schema: {type: string}}
    get:
      operationId: watchPublicBoard
      summary: What a public page follows.
      security: []
      parameters:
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
      summary: The users whom others don't see, in the order of their names.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: A page of them.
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
      summary: Hide a user from all others, in every ranking of the leaderboard.
      responses:
        "204": {description: Nobody else sees them.}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: showUser
      summary: Show a hidden user again, exactly where they were.
      responses:
        "204": {description: Everyone sees them.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/rules:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: getRules
      summary: The rules that find suspicious scores.
      responses:
        "200": {description: The rules., content: {application/json: {schema: {$ref: "#/components/schemas/Rules"}}}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setRules
      summary: Replace the rules. They count for scores from now on. A plain sorted set can have none.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Rules"}}}}
      responses:
        "200": {description: The rules., content: {application/json: {schema: {$ref: "#/components/schemas/Rules"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/rules/try:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: tryRules
      summary: Say whom rules would have found in the events that are kept. Changes nothing.
      parameters:
        - $ref: "#/components/parameters/query_since"
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Rules"}}}}
      responses:
        "200":
          description: Up to about 100 players, the earliest first.
          content:
            application/json:
              schema:
                type: object
                required: [checked, complete, found]
                properties:
                  checked: {type: integer, description: How many scores were looked at.}
                  complete: {type: boolean, description: Whether those were all.}
                  found: {type: array, items: {$ref: "#/components/schemas/Finding"}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/replays:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listReplays
      summary: The ranking of the same scores by other rules, if there is one.
      responses:
        "200":
          description: None or one.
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
      summary: Rank all earlier scores again by other rules, beside the leaderboard. A former replay is forgotten.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: A merge patch of the definition, with two members of its own.
              allOf: [{$ref: "#/components/schemas/Definition"}]
              properties:
                without_users: {type: array, maxItems: 1000, items: {$ref: "#/components/schemas/User"}}
                until: {type: string, format: date-time}
      responses:
        "201":
          description: It has begun.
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
      summary: How far it is, and who would move.
      responses:
        "200": {description: The replay., content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: dropReplay
      summary: Forget the ranking that players don't see.
      responses:
        "204": {description: It is gone.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/replays/{replay}/adopt:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/replay"
    post:
      operationId: adoptReplay
      summary: Let the new rules hold, soon and from one moment to the next. Can be repeated.
      responses:
        "200": {description: The replay., content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/replays/{replay}/undo:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/replay"
    post:
      operationId: undoReplay
      summary: Let the former rules hold again. Can be repeated.
      responses:
        "200": {description: The replay., content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/reviews:
    get:
      operationId: listReviews
      summary: Suspicious scores, the latest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_state"
        - $ref: "#/components/parameters/query_leaderboard"
        - $ref: "#/components/parameters/query_user"
      responses:
        "200":
          description: A page of them.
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
      summary: Keep a score, hide the player, or take the decision back.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [decision]
              properties:
                decision: {enum: [keep, hide, reopen]}
                note: {type: string, maxLength: 1000}
      responses:
        "200": {description: The review as it is now., content: {application/json: {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/hidden:
    get:
      operationId: listHiddenEverywhere
      summary: The users who are hidden on all leaderboards of the project, in the order of their names.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: A page of them.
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
      summary: Hide a user on all leaderboards of the project, those to come included.
      description: After an error, repeat it. Up to 10,000 users.
      responses:
        "204": {description: Nobody else sees them.}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: showUserEverywhere
      summary: Show such a user again, except on leaderboards that hide them by themselves.
      responses:
        "204": {description: Done.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/users/{user}:
    parameters:
      - $ref: "#/components/parameters/user"
    delete:
      operationId: eraseUser
      summary: Erase a person from all leaderboards and sorted sets, past seasons included, and from the events.
      description: One request looks at 5000 leaderboards. If next isn't null, repeat it with that cursor. After an error, begin again.
      parameters:
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200":
          description: How far it is.
          content:
            application/json:
              schema:
                type: object
                required: [leaderboards, next]
                properties:
                  leaderboards: {type: integer, minimum: 0, description: How many of those that this request looked at had the person.}
                  next: {type: [string, "null"], description: Null if the person is erased.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/events:
    get:
      operationId: listEvents
      summary: What happened in the project, the oldest first.
      parameters:
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_since"
        - $ref: "#/components/parameters/query_type"
        - $ref: "#/components/parameters/query_leaderboard"
        - $ref: "#/components/parameters/query_user"
      responses:
        "200":
          description: A page of them, which may be empty.
          content:
            application/json:
              schema:
                type: object
                required: [events, next, more]
                properties:
                  events: {type: array, items: {$ref: "#/components/schemas/Event"}}
                  next: {type: string, description: "The cursor for later events, also if there are none yet."}
                  more: {type: boolean, description: Whether there may be more at once.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/events/export:
    get:
      operationId: exportEvents
      summary: All events at once, the oldest first.
      parameters:
        - $ref: "#/components/parameters/query_format"
        - $ref: "#/components/parameters/query_since"
        - $ref: "#/components/parameters/query_type"
        - $ref: "#/components/parameters/query_leaderboard"
        - $ref: "#/components/parameters/query_user"
      responses:
        "200":
          description: Sent while it is read. If the connection closes before the end, something is missing.
          content:
            application/x-ndjson: {schema: {$ref: "#/components/schemas/Event"}}
            text/csv: {schema: {type: string}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/distribution:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: distribution
      summary: The scores that it takes to be among the best 1 %, 5 %, 10 %, 15 % and so on up to 100 %.
      parameters:
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200":
          description: A mark for each percentage, the best first; none if the ranking is empty.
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
      summary: Where a score would be if a new user submitted it, and who is around it.
      parameters:
        - $ref: "#/components/parameters/query_score"
        - $ref: "#/components/parameters/query_radius"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200": {description: "Its place.", content: {application/json: {schema: {$ref: "#/components/schemas/ScorePlace"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/range:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: range
      summary: The entries between two scores.
      parameters:
        - $ref: "#/components/parameters/query_min_score"
        - $ref: "#/components/parameters/query_max_score"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_cursor"
        - $ref: "#/components/parameters/query_metadata"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200": {description: "A page of them, the best first.", content: {application/json: {schema: {$ref: "#/components/schemas/Range"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/histogram:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: histogram
      summary: How many entries there are in buckets of one width.
      parameters:
        - $ref: "#/components/parameters/query_buckets"
        - $ref: "#/components/parameters/query_min_score"
        - $ref: "#/components/parameters/query_max_score"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200": {description: "The buckets, the least scores first.", content: {application/json: {schema: {$ref: "#/components/schemas/Histogram"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/tiers:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: tiers
      summary: A ranking divided at ranks, percents or scores, and a user's way to the next tier.
      parameters:
        - $ref: "#/components/parameters/query_ranks"
        - $ref: "#/components/parameters/query_percents"
        - $ref: "#/components/parameters/query_scores"
        - $ref: "#/components/parameters/query_user"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_dimension"
        - $ref: "#/components/parameters/query_order"
        - $ref: "#/components/parameters/query_relaxed"
        - $ref: "#/components/parameters/query_max_age_ms"
        - $ref: "#/components/parameters/query_stale_if_error_ms"
        - $ref: "#/components/parameters/query_at_least"
      responses:
        "200": {description: "The tiers, the best first.", content: {application/json: {schema: {$ref: "#/components/schemas/Tiers"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/resets:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listResets
      summary: The seasons to come, up to 100 of each window.
      parameters:
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_limit"
      responses:
        "200": {description: "Window by window, the next first.", content: {application/json: {schema: {$ref: "#/components/schemas/Resets"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/receipts/{key}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/key"
    get:
      operationId: getReceipt
      summary: What became of the score with an idempotency key.
      description: >-
        Needs the scope write. Element n of a list has the key of the request with /n after it.
      responses:
        "200": {description: "The answer that the score got.", content: {application/json: {schema: {$ref: "#/components/schemas/Receipt"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/tournament:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: getTournament
      summary: The present season of a tournament, and where a user stands in it.
      parameters:
        - {$ref: "#/components/parameters/query_user", description: "Whose standing is given as me. With a player's token, the player by default."}
      responses:
        "200": {description: "The season.", content: {application/json: {schema: {$ref: "#/components/schemas/Standing"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/tournament/players/{user}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    put:
      operationId: joinTournament
      summary: Join the present season of a tournament. Can be repeated.
      parameters:
        - $ref: "#/components/parameters/query_match"
      responses:
        "200": {description: "The season, and the user in it.", content: {application/json: {schema: {$ref: "#/components/schemas/Standing"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/tournament/players/{user}/attempts:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    put:
      operationId: grantAttempts
      summary: Set how many more attempts than others a player has in this season. Can be repeated.
      parameters:
        - $ref: "#/components/parameters/query_extra"
      responses:
        "200": {description: "The season, and the user in it.", content: {application/json: {schema: {$ref: "#/components/schemas/Standing"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/rewards:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listRewards
      summary: The winners of a season, the best first, and whether they have claimed.
      description: >-
        A page looks at limit places of the ranking, so with cohorts or leagues it may have fewer winners, or none.
      parameters:
        - {$ref: "#/components/parameters/query_window", description: "Required. A window's name."}
        - {$ref: "#/components/parameters/query_season", description: "A season of the window, or current; previous by default."}
        - {$ref: "#/components/parameters/query_user", description: "Only this user."}
        - {$ref: "#/components/parameters/query_limit", description: "Places to look at, 100 by default."}
        - $ref: "#/components/parameters/query_cursor"
      responses:
        "200": {description: "A page of them.", content: {application/json: {schema: {$ref: "#/components/schemas/Winners"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/rewards/{user}/claim:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/user"
    post:
      operationId: claimReward
      summary: Claim a user's reward for a season that is final. It succeeds once.
      description: >-
        A request with the Idempotency-Key of the first claim gets the same answer, however much later. Any other gets
        already_claimed.
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
        - {$ref: "#/components/parameters/query_window", description: "Required. A window's name."}
        - {$ref: "#/components/parameters/query_season", description: "Required. A season's id, not current or previous."}
      responses:
        "200": {description: "The reward.", content: {application/json: {schema: {$ref: "#/components/schemas/Claim"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/groups:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: listGroups
      summary: A page of the ranking of groups, such as clans or countries.
      parameters:
        - $ref: "#/components/parameters/query_by"
        - $ref: "#/components/parameters/query_window"
        - $ref: "#/components/parameters/query_season"
        - $ref: "#/components/parameters/query_limit"
        - $ref: "#/components/parameters/query_from_rank"
      responses:
        "200": {description: "The groups, the best first.", content: {application/json: {schema: {$ref: "#/components/schemas/Groups"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/groups/{group}:
    parameters:
      - $ref: "#/components/parameters/id"
      - $ref: "#/components/parameters/group"
    get:
      operationId: getGroup
      summary: A group's place, and a page of what its members contribute.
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
      summary: Put a user into a group, without a score. They leave their former one.
      parameters:
        - $ref: "#/components/parameters/query_by"
        - $ref: "#/components/parameters/query_group"
      responses:
        "204": {description: They are in it.}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: leaveGroup
      summary: Take a user out of their group.
      parameters:
        - $ref: "#/components/parameters/query_by"
      responses:
        "204": {description: They are in none.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/clock:
    parameters:
      - $ref: "#/components/parameters/id"
    get:
      operationId: getClock
      summary: The time by which a leaderboard's scores and seasons go.
      responses:
        "200": {description: "The time.", content: {application/json: {schema: {$ref: "#/components/schemas/Clock"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: setClock
      summary: Set or advance a leaderboard's clock, in a test project. Seasons that are over then close at once.
      description: >-
        Give to, seconds, or both. The clock runs on from there. It goes back only while the leaderboard is empty.
      parameters:
        - $ref: "#/components/parameters/query_to"
        - $ref: "#/components/parameters/query_seconds"
      responses:
        "200": {description: "The new time.", content: {application/json: {schema: {$ref: "#/components/schemas/Clock"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{id}/fill:
    parameters:
      - $ref: "#/components/parameters/id"
    post:
      operationId: fill
      summary: Enter random scores of made-up players, in a test project.
      description: >-
        The players are player-1, player-2 and so on. Each dimension gets five values, such as country-1 to country-5.
      parameters:
        - $ref: "#/components/parameters/query_players"
        - $ref: "#/components/parameters/query_seed"
        - {$ref: "#/components/parameters/query_min_score", description: "The least score, a whole number; 0 by default."}
        - {$ref: "#/components/parameters/query_max_score", description: "The greatest score, a whole number; 10,000 more than the least by default."}
      responses:
        "200": {description: "At least one score was entered.", content: {application/json: {schema: {$ref: "#/components/schemas/Filling"}}}}
        default: {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    apiKey: {type: apiKey, in: header, name: X-Api-Key}
    bearer: {type: http, scheme: bearer, description: An API key or a player's token (JWT).}
    ticket: {type: apiKey, in: query, name: ticket, description: From POST /v1/live/tickets.}
  parameters:
    id: {name: id, in: path, required: true, description: "A leaderboard's id, or the key of a sorted set, which may be any text.", schema: {type: string, minLength: 1, maxLength: 512}}
    replay: {name: replay, in: path, required: true, schema: {type: string}}
    user: {name: user, in: path, required: true, schema: {$ref: "#/components/schemas/User"}}
    key: {name: key, in: path, required: true, description: The Idempotency-Key of a score., schema: {type: string, minLength: 1}}
    group: {name: group, in: path, required: true, description: A value of the dimension., schema: {type: string, minLength: 1, maxLength: 64}}
    Signature: {name: Laurel-Signature, in: header, description: "t=seconds,n=nonce,v1=HMAC-SHA256, where the project wants scores signed.", schema: {type: string}}
    query_limit: {name: limit, in: query, description: "Rows, 1 to 1000, default 10; leaderboards, 1 to 100, default 100; events, 1 to 1000, default 100.", schema: {type: integer, minimum: 1, maximum: 1000}}
    query_cursor: {name: cursor, in: query, description: next or prev of a page of the same list., schema: {type: string}}
    query_board: {name: board, in: query, required: true, description: "1 to 20 leaderboards, as in board=race&board=cup.", schema: {type: array, minItems: 1, maxItems: 20, items: {$ref: "#/components/schemas/ID"}}}
    query_dry_run: {name: dry_run, in: query, description: "true: check the definition, answer it with all defaults, and create nothing.", schema: {type: boolean, default: false}}
    query_ticket: {name: ticket, in: query, description: In place of a key., schema: {type: string}}
    query_last_event_id: {name: last_event_id, in: query, description: In place of the header Last-Event-ID., schema: {type: string}}
    query_from_rank: {name: from_rank, in: query, description: The 1-based place to begin at., schema: {type: integer, minimum: 1, default: 1}}
    query_user: {name: user, in: query, description: "Whose own entry is given as me; of events, whom they are about.", schema: {$ref: "#/components/schemas/User"}}
    query_radius: {name: radius, in: query, description: Rows on each side., schema: {type: integer, minimum: 0, maximum: 100, default: 5}}
    query_window: {name: window, in: query, description: A window's name; all-time by default., schema: {type: string}}
    query_season: {name: season, in: query, description: "A season of the window, or current, or previous; the current one by default, the last one of a window that is over.", schema: {type: string}}
    query_dimension: {name: dimension, in: query, description: "A dimension and its value, as in country:NO.", schema: {type: string}}
    query_order: {name: order, in: query, description: "Of a plain sorted set of the Redis protocol: asc for the least score first, desc for the greatest. A leaderboard has its definition's.", schema: {enum: [asc, desc], default: asc}}
    query_metadata: {name: metadata, in: query, description: Whether entries carry their metadata., schema: {type: boolean, default: false}}
    query_relaxed: {name: relaxed, in: query, description: Whether scores may be shown that a crash could still undo., schema: {type: boolean, default: false}}
    query_max_age_ms: {name: max_age_ms, in: query, description: "How old the answer may be, in milliseconds: any node of a cluster that follows the shard may give it.", schema: {type: integer, minimum: 1, maximum: 86400000}}
    query_stale_if_error_ms: {name: stale_if_error_ms, in: query, description: "How old the answer may be if there is no fresh one, in milliseconds.", schema: {type: integer, minimum: 1, maximum: 86400000}}
    query_format: {name: format, in: query, description: "JSON documents, one a line, or a table.", schema: {enum: [ndjson, csv], default: ndjson}}
    query_state: {name: state, in: query, description: Only reviews of this state., schema: {enum: [open, kept, hidden]}}
    query_at: {name: at, in: query, description: "A time in the past: the ranking as the latest snapshot before it shows it.", schema: {type: string, format: date-time}}
    query_since: {name: since, in: query, description: "Of events: only those from this time on. Of a ranking: how far each entry has moved since the latest snapshot before this time.", schema: {type: string, format: date-time}}
    query_type: {name: type, in: query, description: "Only events of these types, with commas between.", schema: {type: string, examples: ["leader.changed,season.closed"]}}
    query_from_line: {name: from_line, in: query, description: The number of the body's first line within the upload., schema: {type: integer, minimum: 1, default: 1}}
    query_leaderboard: {name: leaderboard, in: query, description: "Of text/csv: the leaderboard of rows that name none; of events, which they are about.", schema: {$ref: "#/components/schemas/ID"}}
    query_decimal: {name: decimal, in: query, description: "Of text/csv: what stands before a number's fraction, where a number leaves it open.", schema: {enum: [point, comma]}}
    query_score: {name: score, in: query, required: true, description: "A number, or one for each column with commas between.", schema: {type: string}}
    query_min_score: {name: min_score, in: query, description: "The least score of the first column.", schema: {type: number}}
    query_max_score: {name: max_score, in: query, description: "The greatest score of the first column.", schema: {type: number}}
    query_buckets: {name: buckets, in: query, description: "How many at most.", schema: {type: integer, minimum: 1, maximum: 100, default: 20}}
    query_ranks: {name: ranks, in: query, description: "The last rank of each of up to 20 tiers, as in 10,100.", schema: {type: string}}
    query_percents: {name: percents, in: query, description: "Instead, their shares, as in 0.1,10,50.", schema: {type: string}}
    query_scores: {name: scores, in: query, description: "Instead, the scores that they take.", schema: {type: string}}
    query_sorted: {name: sorted, in: query, description: "Whether entries are in the order of their ranks, and have relative_rank.", schema: {type: boolean, default: false}}
    query_at_least: {name: at_least, in: query, description: "The position of an earlier answer of this leaderboard, which an old answer must include.", schema: {type: string}}
    query_match: {name: match, in: query, description: "The user's value of the tournament's matching dimension; the one that they have by default.", schema: {type: string, minLength: 1, maxLength: 64}}
    query_extra: {name: extra, in: query, required: true, description: "Attempts beyond those of everybody. It replaces an earlier number.", schema: {type: integer, minimum: 0, maximum: 1000000}}
    query_by: {name: by, in: query, description: "The dimension whose values are the groups; the first in the definition's groups by default.", schema: {type: string}}
    query_group: {name: group, in: query, required: true, description: "The group's name.", schema: {type: string, minLength: 1, maxLength: 64}}
    query_to: {name: to, in: query, description: "A time in the years 1970 to 2099.", schema: {type: string, format: date-time}}
    query_seconds: {name: seconds, in: query, description: "How far to advance, after to if that is given.", schema: {type: integer, minimum: 0, maximum: 1000000000}}
    query_players: {name: players, in: query, description: "How many.", schema: {type: integer, minimum: 1, maximum: 100000, default: 100}}
    query_seed: {name: seed, in: query, description: "The same seed gives the same scores.", schema: {type: integer, minimum: 0, default: 1}}
    IdempotencyKey: {name: Idempotency-Key, in: header, description: Names the request so that it is done once however often it is sent., schema: {type: string, minLength: 1, maxLength: 128, pattern: "^[!-~]+$"}}
    IdempotencyAge: {name: Idempotency-Age, in: header, description: "Of a repeated request: the seconds since it was first sent. A score that might count twice is refused.", schema: {type: integer, minimum: 0, maximum: 4294967295}}
    IfMatch: {name: If-Match, in: header, description: "The ETag of the version that is to be changed or deleted, or several, or *.", schema: {type: string}}
  responses:
    Stream:
      description: "Events until the connection ends: pages without a name, me and overtaken."
      content:
        text/event-stream: {schema: {type: string}}
    Problem:
      description: A problem document (RFC 9457).
      headers:
        Retry-After: {description: In seconds., schema: {type: integer}}
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
    Leaderboard:
      description: The leaderboard.
      headers:
        ETag: {schema: {type: string}}
      content:
        application/json: {schema: {$ref: "#/components/schemas/Leaderboard"}}
    Page:
      description: Rows of a ranking.
      content:
        application/json: {schema: {$ref: "#/components/schemas/Page"}}
  schemas:
    Event:
      type: object
      required: [id, type, timestamp, data]
      properties:
        id: {type: string, pattern: "^evt_[0-9a-z_]+$", description: The same wherever the event appears.}
        type: {enum: [score.changed, score.kept, leader.changed, entry.removed, entry.expired, entry.hidden, entry.shown, user.hidden, user.shown, user.erased, season.opened, season.closed, season.removed, leaderboard.created, leaderboard.changed, leaderboard.replaced, leaderboard.deleted, reward.claimed, group.changed]}
        timestamp: {type: string, format: date-time}
        data: {$ref: "#/components/schemas/EventData"}
    EventData:
      description: events.md says which members each type has.
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          properties:
            leaderboard: {$ref: "#/components/schemas/ID", description: Absent if the event is about the whole project.}
            user: {$ref: "#/components/schemas/User"}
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
            reached_at: {type: string, format: date-time}
            device_at: {type: string, format: date-time, description: "The time that a player's token gave, if it exceeded the maximum offline age."}
            dimensions: {type: object, additionalProperties: {type: string}}
            metadata: {type: object}
            window: {type: string}
            season: {type: string}
            starts_at: {type: string, format: date-time}
            ends_at: {type: [string, "null"], format: date-time}
            backfill: {type: boolean, description: "Of season.opened and season.closed: the season was over before its first score, and has no rewards."}
            entries: {type: integer, minimum: 0, description: "Of season.closed: all entries, those of hidden users too. It can exceed the total of the ranking."}
            hash: {type: string}
            first: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/FinalEntry"}}
            version: {type: integer}
            digest: {type: string}
            reward: {type: string}
            prize: {type: [object, "null"]}
            claimed_at: {type: string, format: date-time}
            dimension: {type: string}
            group: {type: [string, "null"], description: Null if the user has left theirs.}
    FinalEntry:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [rank, user]
          properties:
            rank: {type: integer, minimum: 1}
            user: {$ref: "#/components/schemas/User"}
    Rules:
      type: object
      required: [rules]
      properties:
        rules:
          type: array
          maxItems: 4
          description: At most one of each kind.
          items:
            type: object
            required: [rule]
            properties:
              rule: {enum: [beyond, jump, pace, outlier]}
              score: {type: number, description: "Of beyond: better scores are suspicious."}
              factor: {type: number, exclusiveMinimum: 1, description: "Of jump and outlier: this many times better."}
              scores: {type: integer, minimum: 1, maximum: 10000, description: "Of pace: more are suspicious."}
              seconds: {type: integer, minimum: 1, maximum: 86400, default: 60, description: "Of pace."}
              then: {enum: [note, hide], default: note}
    Finding:
      type: object
      required: [user, at, rule, reason, score]
      properties:
        user: {$ref: "#/components/schemas/User"}
        at: {type: string, format: date-time}
        rule: {type: string}
        reason: {type: string, description: A sentence.}
        score: {type: number}
    Review:
      allOf:
        - $ref: "#/components/schemas/Finding"
        - type: object
          required: [id, leaderboard, state, hidden, decided_at, decided_by, note]
          properties:
            id: {type: string}
            leaderboard: {$ref: "#/components/schemas/ID"}
            state: {enum: [open, kept, hidden]}
            hidden: {type: boolean, description: Whether nobody else sees the player because of it.}
            decided_at: {type: [string, "null"], format: date-time}
            decided_by: {type: [string, "null"], description: The id of a key.}
            note: {type: [string, "null"]}
    Replay:
      type: object
      required: [id, leaderboard, state, problem, scores, refused, complete, missing, started_at, kept_until, rules]
      properties:
        id: {type: string}
        leaderboard: {$ref: "#/components/schemas/ID"}
        state: {enum: [filling, ready, adopting, adopted, undoing, failed]}
        problem: {type: [string, "null"], description: Why it has failed.}
        scores: {type: integer, description: How many were looked at.}
        refused: {type: integer, description: How many the rules don't allow.}
        complete: {type: boolean, description: Whether the history has every score.}
        missing: {type: array, items: {type: string}, description: "What it doesn't have, in sentences."}
        started_at: {type: string, format: date-time}
        kept_until: {type: string, format: date-time}
        rules: {$ref: "#/components/schemas/Definition", description: The definition of the ranking that players don't see.}
        comparison:
          type: object
          description: Once it is ready.
          required: [compared, moved, same, moves, entries, new_entries, total, new_total]
          properties:
            compared: {type: integer, description: "How many places were compared, from the first one on."}
            moved: {type: integer}
            same: {type: boolean, description: Whether both all-time rankings have the same content.}
            moves:
              type: array
              description: The twenty greatest.
              items:
                type: object
                required: [user, rank, new_rank]
                properties:
                  user: {$ref: "#/components/schemas/User"}
                  rank: {type: integer}
                  new_rank: {type: [integer, "null"]}
            entries: {type: array, items: {$ref: "#/components/schemas/Entry"}}
            new_entries: {type: array, items: {$ref: "#/components/schemas/Entry"}}
            total: {type: integer}
            new_total: {type: integer}
    ID: {type: string, pattern: "^[A-Za-z0-9_.:-]{1,128}$"}
    User:
      type: string
      description: 1 to 255 bytes of UTF-8 without control characters. Other bytes, of members of sorted sets, are U+001A and two hexadecimal digits each.
      minLength: 1
      maxLength: 765
    Score: {type: [number, string], description: "A number, or a string that holds one.", examples: [18.5, "9007199254740993"]}
    Value: {type: [number, string], description: "A number. Sorted sets of the Redis protocol may have the strings Infinity and -Infinity."}
    Position: {type: string, description: A place in the log. Later ones are greater numbers.}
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
        at: {type: [string, "null"], format: date-time, description: When the score was reached; now by default.}
        metadata: {type: [object, "null"], description: At most 1 KiB without white space.}
        dimensions: {type: [object, "null"], maxProperties: 4, additionalProperties: {type: [string, "null"], minLength: 1, maxLength: 64}}
        build: {type: [string, "null"], minLength: 1, maxLength: 64, description: "The version of the game, which a leaderboard can refuse."}
        operator: {enum: [set, best, sum, min, max, null], description: "Combines this score with the entry, in place of the columns' operators. Needs the scope admin too."}
        if: {$ref: "#/components/schemas/Condition"}
    Condition:
      type: [object, "null"]
      description: The state that the entry must have before, or the score gets condition_failed. All members must hold, and one besides window is required. A comparison fails without an entry.
      additionalProperties: false
      properties:
        window: {type: string, description: Whose entry is meant; all-time by default.}
        exists: {type: boolean}
        score: {$ref: "#/components/schemas/Score", description: The first column is equal to it.}
        scores: {type: array, minItems: 1, maxItems: 5, items: {$ref: "#/components/schemas/Score"}, description: "Instead, the first columns are equal to these."}
        min_score: {$ref: "#/components/schemas/Score", description: The first column is at least this.}
        max_score: {$ref: "#/components/schemas/Score", description: The first column is at most this.}
    ScoreMembers:
      type: object
      description: score where there is one column, scores where there are several; strings beside them beyond ±2^53.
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
            previous_score: {type: [number, string, "null"]}
            previous_score_string: {type: string}
            previous_scores: {type: [array, "null"], items: {type: number}}
            previous_score_strings: {type: array, items: {type: string}}
            rank: {type: [integer, "null"]}
            previous_rank: {type: [integer, "null"]}
            windows: {type: array, items: {$ref: "#/components/schemas/WindowOutcome"}}
            position: {$ref: "#/components/schemas/Position"}
    Outcome:
      allOf:
        - $ref: "#/components/schemas/Receipt"
        - type: object
          required: [user]
          properties:
            user: {type: string}
            replayed: {type: boolean}
    Season:
      type: object
      required: [window, season, begin, end, entries, final]
      properties:
        window: {type: string}
        season: {type: string}
        begin: {type: string, format: date-time}
        end: {type: [string, "null"], format: date-time}
        entries: {type: integer, minimum: 0}
        final: {type: boolean, description: Whether it takes no more scores.}
    WindowOutcome:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [window, season, accepted]
          properties:
            late: {type: boolean, description: "The season had ended; there is no score then, and the ranks are null."}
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
            user: {type: string}
            updated_at: {type: [string, "null"], format: date-time}
            metadata: {type: [object, "null"]}
            relative_rank: {type: integer, description: "With sorted: the rank among the given users."}
            moved: {type: [integer, "null"], description: "With since: how many places the entry has climbed. Null for a new one."}
    Mark:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [percent, rank]
          properties:
            percent: {type: integer, minimum: 1, maximum: 100}
            rank: {type: integer, minimum: 1, description: Of the last entry among the best.}
    ScorePlace:
      allOf:
        - $ref: "#/components/schemas/Context"
        - type: object
          required: [rank, percentile, better, equal, above, below]
          properties:
            rank: {type: integer, minimum: 1}
            percentile: {type: number}
            better: {type: integer, description: How many entries are better.}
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
            count: {type: integer, description: Of all its pages.}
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
            count: {type: integer, description: "Entries with at least this score, and less than the next bucket's."}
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
            me: {oneOf: [{$ref: "#/components/schemas/TierEntry"}, {type: "null"}], description: "With user."}
    TierEntry:
      allOf:
        - $ref: "#/components/schemas/Entry"
        - type: object
          required: [tier, to_next_tier]
          properties:
            tier: {type: integer, description: "Below all tiers, one more than the last."}
            to_next_tier: {oneOf: [{$ref: "#/components/schemas/Distance"}, {type: "null"}], description: "Null in the first tier."}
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
        play_until: {type: string, format: date-time, description: "For the user, if they have joined."}
        players: {type: integer, minimum: 0, description: How many have joined.}
        cohorts: {type: integer, minimum: 0}
        me:
          type: object
          description: If the request names a user.
          required: [joined_at, league, cohort, attempts_used, attempts_left]
          properties:
            joined_at: {type: [string, "null"], format: date-time, description: Null before joining.}
            league: {type: [string, "null"], description: "Before joining, the one that they would play in."}
            cohort: {type: [integer, "null"], minimum: 1, description: "Its ranking is that of the window with dimension=cohort:1."}
            attempts_used: {type: integer, minimum: 0}
            attempts_left: {type: [integer, "null"], minimum: 0, description: Null without a limit.}
        position: {$ref: "#/components/schemas/Position"}
    Winner:
      type: object
      required: [user, reward, rank, prize, claimed_at]
      properties:
        user: {$ref: "#/components/schemas/User"}
        reward: {type: string, description: The reward's name.}
        rank: {type: integer, minimum: 1, description: "Where there are cohorts, within the user's."}
        prize: {type: [object, "null"]}
        claimed_at: {type: [string, "null"], format: date-time}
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
    Group:
      allOf:
        - $ref: "#/components/schemas/ScoreMembers"
        - type: object
          required: [rank, group, score, members]
          properties:
            rank: {type: integer, minimum: 1, description: Groups with equal scores share it.}
            group: {type: string}
            members: {type: integer, minimum: 1, description: How many have an entry in this ranking.}
    GroupContext:
      type: object
      required: [by, total, season, position]
      properties:
        by: {type: string, description: The dimension whose values are the groups.}
        total: {type: integer, minimum: 0, description: How many groups there are.}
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
            counts: {type: boolean, description: Whether it is part of the group's score.}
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
        players: {type: integer, minimum: 1, description: How many scores were entered.}
        refused: {type: integer, minimum: 0, description: How many the leaderboard's rules refused.}
        position: {$ref: "#/components/schemas/Position"}
    Context:
      type: object
      required: [total, season, next_reset, position]
      properties:
        total: {type: integer, minimum: 0}
        season: {type: [string, "null"]}
        next_reset: {type: [string, "null"], format: date-time}
        season_over: {type: boolean, description: Whether the season has ended. There where a window was asked for.}
        position: {$ref: "#/components/schemas/Position"}
        age_ms: {type: integer, minimum: 0, description: "How old the answer is at most, if it was allowed to be old; also in the header Laurel-Age."}
    Page:
      allOf:
        - $ref: "#/components/schemas/Context"
        - type: object
          required: [entries, next, prev]
          properties:
            entries: {type: array, items: {$ref: "#/components/schemas/Entry"}}
            me: {oneOf: [{$ref: "#/components/schemas/Entry"}, {type: "null"}]}
            next: {type: [string, "null"]}
            prev: {type: [string, "null"]}
            moved_since: {type: [string, "null"], format: date-time, description: "With since: the time of the snapshot."}
    UploadProgress:
      type: object
      required: [accepted, unchanged, rejected, skipped, position]
      properties:
        line: {type: integer, description: The last line that is settled.}
        accepted: {type: integer}
        unchanged: {type: integer}
        rejected: {type: integer}
        skipped: {type: integer, description: Covered by an earlier part of the upload.}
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
        name: {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$", description: "score by default, if it is the only column; else required."}
        type: {enum: [integer, decimal], default: decimal}
        order: {enum: [desc, asc], default: desc}
        operator: {enum: [best, latest, sum, min, max, count], default: best}
        min: {type: [number, string, "null"]}
        max: {type: [number, string, "null"]}
    Window:
      type: object
      description: every with its fields, or cron, or from and until.
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$"}
        every: {enum: [day, week, month, year, all_time]}
        count: {type: integer, minimum: 1, maximum: 1000, default: 1}
        starting: {type: [string, "null"], format: date, description: A day of a period that begins a season.}
        at: {type: string, pattern: "^[0-2][0-9]:[0-5][0-9]$", default: "00:00"}
        weekday: {enum: [monday, tuesday, wednesday, thursday, friday, saturday, sunday], default: monday}
        day: {type: integer, minimum: 1, maximum: 28, default: 1}
        month: {type: integer, minimum: 1, maximum: 12, default: 1}
        cron: {type: string}
        from: {type: string, format: date-time}
        until: {type: string, format: date-time}
        timezone: {type: string, default: UTC, description: An IANA name.}
        grace: {type: integer, minimum: 0, maximum: 604800, default: 0, description: In seconds.}
        snapshots: {type: integer, minimum: 1, maximum: 1000, description: "Makes each season a snapshot of the all-time ranking at its end, and says how many are kept."}
    Definition:
      type: object
      properties:
        columns: {type: array, minItems: 1, maxItems: 5, items: {$ref: "#/components/schemas/Column"}}
        tie: {enum: [first, last, shared_with_gap, shared_dense, member], default: first}
        windows: {type: array, maxItems: 8, items: {$ref: "#/components/schemas/Window"}}
        dimensions: {type: array, maxItems: 4, items: {$ref: "#/components/schemas/Dimension"}}
        expire:
          type: [object, "null"]
          description: What the leaderboard forgets by itself. Absent if nothing.
          properties:
            idle_days: {type: [integer, "null"], minimum: 1, maximum: 3650, description: Entries of users without a score for this many days leave the open rankings.}
            seasons_kept: {type: [integer, "null"], minimum: 1, maximum: 1000, description: How many ended seasons each window keeps.}
        builds: {$ref: "#/components/schemas/Builds"}
        tournament: {$ref: "#/components/schemas/Tournament"}
        rewards: {type: [array, "null"], maxItems: 64, items: {$ref: "#/components/schemas/Reward"}, description: A player gets the first one that they qualify for.}
        groups: {type: [array, "null"], maxItems: 4, items: {$ref: "#/components/schemas/GroupRule"}, description: At most one for each dimension.}
    Builds:
      type: [object, "null"]
      description: Which builds of a game may send scores.
      additionalProperties: false
      properties:
        refused: {type: array, maxItems: 100, items: {type: string, minLength: 1, maxLength: 64}, description: Scores of these builds get build_refused.}
        required: {type: boolean, default: false, description: Whether scores without a build get it too.}
    Tournament:
      type: [object, "null"]
      description: Makes each season of a window a tournament. The leaderboard takes only scores that the running season admits. A limit that is null doesn't apply.
      additionalProperties: false
      properties:
        window: {type: string, description: "One with seasons. By default the first without snapshots."}
        join_required: {type: boolean, default: false, description: "If false, a player's first score joins."}
        join_seconds: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: "For how long after a season's start players can join."}
        duration_seconds: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: "For how long after a season's start they can play."}
        play_seconds: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: "For how long a player can play after joining."}
        capacity: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: "Players in a season."}
        attempts: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: "Scores of a player in a season."}
        cohort_size: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: "Players who are ranked with each other. Cohorts fill in the order of joining, and add the dimension cohort."}
        match: {type: [string, "null"], description: "A dimension of the player, of which all in a cohort have the same value. Needs cohort_size."}
        leagues: {$ref: "#/components/schemas/Leagues"}
    Leagues:
      type: [object, "null"]
      description: Players move between them from season to season, by their place in their cohort. Needs cohort_size.
      additionalProperties: false
      required: [names]
      properties:
        names: {type: array, minItems: 2, maxItems: 32, items: {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$"}, description: The lowest first. New players begin there.}
        promote: {type: integer, minimum: 0, maximum: 1000000, default: 0, description: How many of a cohort go up.}
        demote: {type: integer, minimum: 0, maximum: 1000000, default: 0, description: How many go down.}
        idle_seasons: {type: [integer, "null"], minimum: 1, maximum: 30, description: A player drops one league for this many seasons that they miss in a row.}
    Reward:
      type: object
      description: A prize for the best of a season, or of each cohort. It has either rank or percent.
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$"}
        window: {type: string, description: "The tournament's by default. Without one, the first without snapshots."}
        rank: {type: [integer, "null"], minimum: 1, maximum: 1000000000, description: "The last rank that gets it."}
        percent: {type: [number, "null"], minimum: 0.0001, maximum: 100, description: "The share of players who get it, rounded up."}
        league: {type: [string, "null"], description: Only for cohorts of this league.}
        prize: {type: [object, "null"], description: "For the game, at most 512 bytes."}
    GroupRule:
      type: object
      description: Ranks the values of a dimension, such as clans or countries, by the first column of their members.
      additionalProperties: false
      required: [dimension]
      properties:
        dimension: {type: string, description: A dimension of the player.}
        score: {enum: [sum, average], default: sum}
        top: {type: [integer, "null"], minimum: 1, maximum: 1000, description: How many of the best members count. Null for all.}
        switching: {enum: [at_once, next_season], default: at_once, description: "With next_season, a season's entry stays with its first group."}
    Dimension:
      description: A name alone is a dimension of the player. One of the run has a ranking of its own for each value.
      oneOf:
        - {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$"}
        - type: object
          required: [name]
          properties:
            name: {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$"}
            of: {enum: [player, run], default: player}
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
                description: The code of the error; of request_blocked the id of the filter's rule, such as sql-breakout.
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
            retry_after_milliseconds: {type: integer, minimum: 0, description: "Of rate_limited: Retry-After, more exactly."}
    UploadProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          properties:
            resume_from_line: {type: integer}
            accepted: {type: integer}
            unchanged: {type: integer}
            rejected: {type: integer}
            skipped: {type: integer}
