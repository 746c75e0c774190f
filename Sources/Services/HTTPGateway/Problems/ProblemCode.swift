import Formats

/// Every error of the HTTP API, by the stable word that clients switch on. `docs/reference/errors.md` has a section for each.
package enum ProblemCode: String, CaseIterable, ErrorCode {
    // Requests that can't be understood.
    case malformedRequest = "malformed_request"
    case invalidJSON = "invalid_json"
    case invalidUTF8 = "invalid_utf8"
    case jsonTooDeep = "json_too_deep"
    case invalidPath = "invalid_path"
    case invalidParameter = "invalid_parameter"
    case unknownParameter = "unknown_parameter"
    case invalidHeader = "invalid_header"
    case invalidCursor = "invalid_cursor"
    case missingAPIKey = "missing_api_key"
    case invalidAPIKey = "invalid_api_key"
    case signatureInvalid = "signature_invalid"
    case signatureReplayed = "signature_replayed"
    case notFound = "not_found"
    case methodNotAllowed = "method_not_allowed"
    case bodyTooLarge = "body_too_large"
    case pathTooLong = "uri_too_long"
    case headersTooLarge = "headers_too_large"
    case unsupportedMediaType = "unsupported_media_type"
    case invalidEncoding = "invalid_encoding"
    case slowBody = "slow_body"

    // Requests of those who may not.
    case missingScope = "missing_scope"
    case foreignLeaderboard = "foreign_leaderboard"
    case foreignUser = "foreign_user"
    case tenantSuspended = "tenant_suspended"
    case addressDenied = "address_denied"
    case planLimit = "plan_limit"
    case requestBlocked = "request_blocked"
    case rateLimited = "rate_limited"
    case tooManyStreams = "too_many_streams"
    case historyBehind = "history_behind"

    // Sign-in.
    case invalidDeviceSecret = "invalid_device_secret"
    case invalidTransferCode = "invalid_transfer_code"
    case loginRefused = "login_refused"
    case guestsDisabled = "guests_disabled"
    case accountInUse = "account_in_use"
    case notAGuest = "not_a_guest"

    // Bodies that are JSON but not what was asked for.
    case unknownField = "unknown_field"
    case missingField = "missing_field"
    case duplicateField = "duplicate_field"
    case wrongType = "wrong_type"
    case numberOutOfRange = "number_out_of_range"
    case invalidName = "invalid_name"
    case invalidTime = "invalid_time"
    case invalidValue = "invalid_value"
    case tooLong = "too_long"
    case tooMany = "too_many"
    case lineTooLong = "line_too_long"

    // Commands that were understood and refused.
    case unknownLeaderboard = "unknown_leaderboard"
    case unknownUser = "unknown_user"
    case unknownScore = "unknown_score"
    case historyIncomplete = "history_incomplete"
    case scoreStruck = "score_struck"
    case unknownReview = "unknown_review"
    case unknownReplay = "unknown_replay"
    case replayFailed = "replay_failed"
    case unknownWindow = "unknown_window"
    case unknownSeason = "unknown_season"
    case unknownDimension = "unknown_dimension"
    case noHistory = "no_history"
    case leaderboardExists = "leaderboard_exists"
    case versionConflict = "version_conflict"
    case preconditionFailed = "precondition_failed"
    case invalidDefinition = "invalid_definition"
    case immutableField = "immutable_field"
    case scoreColumnCount = "score_column_count"
    case scoreType = "score_type"
    case scoreOutOfBounds = "score_out_of_bounds"
    case scoreOverflow = "score_overflow"
    case seasonClosed = "season_closed"
    case timeInFuture = "time_in_future"
    case idempotencyKeyReused = "idempotency_key_reused"
    case idempotencyKeyForgotten = "idempotency_key_forgotten"
    case limitReached = "limit_reached"
    case alreadyUploaded = "already_uploaded"
    case nameTaken = "name_taken"
    case nameBlocked = "name_blocked"

    // Refusals by the terms of a score, and by the rules of a contest.
    case conditionFailed = "condition_failed"
    case buildRefused = "build_refused"
    case unknownReceipt = "unknown_receipt"
    case attachmentNotFound = "attachment_not_found"
    case noTournament = "no_tournament"
    case notJoined = "not_joined"
    case joiningClosed = "joining_closed"
    case tournamentClosed = "tournament_closed"
    case tournamentFull = "tournament_full"
    case noAttemptsLeft = "no_attempts_left"
    case noReward = "no_reward"
    case seasonNotFinal = "season_not_final"
    case claimsHeld = "claims_held"
    case alreadyClaimed = "already_claimed"
    case unknownGroup = "unknown_group"
    case clockGoesBack = "clock_goes_back"
    case liveProject = "live_project"

    // What the client can do nothing about but wait.
    case overloaded
    case unavailable
    case outcomeUnknown = "outcome_unknown"
    case noSpace = "no_space"
    case shardCorrupted = "shard_corrupted"
}

extension ProblemCode {
    package var status: Int {
        switch self {
        case .malformedRequest, .invalidJSON, .invalidUTF8, .jsonTooDeep, .invalidPath, .invalidParameter,
            .unknownParameter, .invalidHeader, .invalidCursor, .invalidEncoding:
            400
        case .missingAPIKey, .invalidAPIKey, .signatureInvalid, .signatureReplayed: 401
        case .invalidDeviceSecret, .invalidTransferCode, .loginRefused: 401
        case .guestsDisabled: 403
        case .accountInUse, .notAGuest: 409
        case .missingScope, .liveProject, .foreignLeaderboard, .foreignUser, .tenantSuspended, .addressDenied,
            .planLimit,
            .requestBlocked:
            403
        case .attachmentNotFound: 404
        case .notFound, .unknownReceipt, .noTournament, .noReward, .unknownGroup, .unknownLeaderboard, .unknownUser,
            .unknownReview, .unknownReplay, .unknownWindow,
            .unknownSeason, .unknownDimension,
            .noHistory, .unknownScore:
            404
        case .methodNotAllowed: 405
        case .slowBody: 408
        case .leaderboardExists, .conditionFailed, .notJoined, .joiningClosed, .tournamentClosed, .tournamentFull,
            .noAttemptsLeft, .seasonNotFinal, .claimsHeld, .alreadyClaimed, .clockGoesBack, .versionConflict,
            .limitReached,
            .alreadyUploaded, .replayFailed, .nameTaken,
            .idempotencyKeyForgotten, .historyIncomplete, .scoreStruck:
            409
        case .preconditionFailed: 412
        case .bodyTooLarge: 413
        case .pathTooLong: 414
        case .headersTooLarge: 431
        case .unsupportedMediaType: 415
        case .unknownField, .buildRefused, .missingField, .duplicateField, .wrongType, .numberOutOfRange, .invalidName,
            .invalidTime, .nameBlocked,
            .invalidValue, .tooLong, .tooMany, .lineTooLong, .invalidDefinition, .immutableField, .scoreColumnCount,
            .scoreType, .scoreOutOfBounds, .scoreOverflow, .seasonClosed, .timeInFuture, .idempotencyKeyReused:
            422
        case .rateLimited, .tooManyStreams, .historyBehind: 429
        case .shardCorrupted: 500
        case .overloaded, .unavailable, .outcomeUnknown: 503
        case .noSpace: 507
        }
    }

    /// The same for every occurrence.
    package var title: String {
        switch self {
        case .malformedRequest: "The request is not valid HTTP"
        case .invalidJSON: "The body is not valid JSON"
        case .invalidUTF8: "The text is not valid UTF-8"
        case .jsonTooDeep: "The JSON is nested too deeply"
        case .invalidPath: "The path is malformed"
        case .invalidParameter: "A query parameter has a wrong value"
        case .unknownParameter: "There is no such query parameter"
        case .invalidHeader: "A header has a wrong value"
        case .invalidCursor: "The cursor belongs to another list"
        case .missingAPIKey: "An API key is required"
        case .invalidAPIKey: "The API key is not valid"
        case .signatureInvalid: "The signature is not valid"
        case .signatureReplayed: "The signature was used before"
        case .invalidDeviceSecret: "The device secret is not valid"
        case .invalidTransferCode: "The transfer code is not valid"
        case .loginRefused: "The login was refused"
        case .guestsDisabled: "The project takes no new guests"
        case .accountInUse: "The account already has a player"
        case .notAGuest: "The player is not a guest"
        case .missingScope: "The key lacks the required scope"
        case .foreignLeaderboard: "The key is not for this leaderboard"
        case .foreignUser: "The token is not for this user"
        case .tenantSuspended: "The tenant is suspended"
        case .addressDenied: "The address is not allowed"
        case .planLimit: "The plan's limit is reached"
        case .requestBlocked: "The text looks like an attack"
        case .rateLimited: "Too many requests"
        case .tooManyStreams: "Too many open streams"
        case .historyBehind: "The event history is behind"
        case .notFound: "There is nothing at this path"
        case .methodNotAllowed: "The path does not support this method"
        case .bodyTooLarge: "The body is too large"
        case .pathTooLong: "The path and query are too long"
        case .headersTooLarge: "The headers are too large"
        case .unsupportedMediaType: "The content type is not supported"
        case .invalidEncoding: "The body can't be unpacked"
        case .slowBody: "The body arrives too slowly"
        case .unknownField: "There is no such field"
        case .missingField: "A field is missing"
        case .duplicateField: "A field occurs twice"
        case .wrongType: "A value has the wrong type"
        case .numberOutOfRange: "A number is out of range"
        case .invalidName: "A name is not allowed"
        case .invalidTime: "A time is malformed"
        case .invalidValue: "A value is not allowed"
        case .tooLong: "A value is too long"
        case .tooMany: "There are too many elements"
        case .lineTooLong: "A line is too long"
        case .unknownLeaderboard: "There is no such leaderboard"
        case .unknownUser: "The user has no entry"
        case .unknownScore: "There is no such score"
        case .historyIncomplete: "The remaining scores are unknown"
        case .scoreStruck: "The score was struck"
        case .unknownReview: "There is no such review"
        case .unknownReplay: "There is no such replay"
        case .replayFailed: "The replay has failed"
        case .unknownWindow: "The leaderboard has no such window"
        case .unknownSeason: "The window has no such season"
        case .unknownDimension: "The leaderboard has no such dimension"
        case .noHistory: "No events are kept"
        case .leaderboardExists: "The leaderboard exists"
        case .versionConflict: "The leaderboard was changed in the meantime"
        case .preconditionFailed: "The leaderboard has another version"
        case .invalidDefinition: "The definition is not valid"
        case .immutableField: "The field can't be changed"
        case .scoreColumnCount: "The score has the wrong number of values"
        case .scoreType: "The score is not of the column's type"
        case .scoreOutOfBounds: "The score is out of bounds"
        case .scoreOverflow: "The sum is too large for the column"
        case .seasonClosed: "The season is closed"
        case .timeInFuture: "The time lies in the future"
        case .idempotencyKeyReused: "The idempotency key was used for something else"
        case .idempotencyKeyForgotten: "The idempotency key may have been forgotten"
        case .limitReached: "A limit is reached"
        case .alreadyUploaded: "The line was uploaded before"
        case .nameTaken: "The name is taken"
        case .nameBlocked: "The name is blocked"
        case .conditionFailed: "The entry isn't as the condition says"
        case .buildRefused: "The build may not send scores"
        case .attachmentNotFound: "The entry has no attachment"
        case .unknownReceipt: "No score with this key is remembered"
        case .noTournament: "The leaderboard has no tournament"
        case .notJoined: "The user hasn't joined"
        case .joiningClosed: "It is too late to join"
        case .tournamentClosed: "The tournament takes no scores now"
        case .tournamentFull: "The tournament is full"
        case .noAttemptsLeft: "The user has no attempts left"
        case .noReward: "The user has no reward"
        case .claimsHeld: "Claims are on hold"
        case .seasonNotFinal: "The season isn't final yet"
        case .alreadyClaimed: "The reward was claimed before"
        case .unknownGroup: "There is no such group"
        case .clockGoesBack: "The clock can't go back"
        case .liveProject: "This is for test projects only"
        case .overloaded: "The service is overloaded"
        case .unavailable: "The service is not available now"
        case .outcomeUnknown: "The outcome is unknown"
        case .noSpace: "The disk is full"
        case .shardCorrupted: "Stored data is damaged"
        }
    }
}
