extension HistorySchema {
    /// Lists the volumes that have `blockTables`.
    static let packingTables = ["CREATE TABLE history_packed_volumes (number BIGINT NOT NULL PRIMARY KEY)"]

    /// The statements that add the tables of `ProjectScores` and `PlayerIndex` to a volume.
    static func blockTables(_ volume: Int64) -> [String] {
        let blocks = ["blocks", "tails"].map { name in
            """
            CREATE TABLE history_\(name)_\(volume) (
                project TEXT COLLATE "binary" NOT NULL,
                block BIGINT NOT NULL,
                last_turn BIGINT NOT NULL,
                last_number BIGINT NOT NULL,
                scores BIGINT NOT NULL,
                earliest_at BIGINT NOT NULL,
                latest_at BIGINT NOT NULL,
                numbers BYTEA NOT NULL,
                texts BYTEA NOT NULL,
                PRIMARY KEY (project, block)
            )
            """
        }
        return blocks + [
            "CREATE INDEX history_block_ends_\(volume) ON history_blocks_\(volume) (project, last_turn, last_number)",
            "CREATE INDEX history_block_times_\(volume) ON history_blocks_\(volume) (project, latest_at, block)",
            """
            CREATE TABLE history_index_\(volume) (
                project TEXT COLLATE "binary" NOT NULL,
                slot BIGINT NOT NULL,
                entries BYTEA NOT NULL,
                PRIMARY KEY (project, slot)
            )
            """,
        ]
    }

    /// For operators who query Postgres. Unlike a view, a function doesn't keep a volume from being dropped.
    static let scoreFunctions = [unpackFunction, dataFunction, scoresFunction]

    /// Makes `history_unpack` skip the outcomes on levels, so that SQL has each score once. Older versions ignore it.
    static let levelMigrator = Migrator(
        [Migrator.Step("levels", [], postgres: [unpackFunction.replacing("RETURN NEXT;", with: scoresOnly)])],
        notedIn: "history_levels_version")
    private static let scoresOnly = "IF header[10] < 2 THEN RETURN NEXT; END IF;"

    /// Postgres's JSON operators reject NUL and unpaired surrogates anywhere in a document, so those become U+FFFD.
    private static let dataFunction = #"""
        CREATE OR REPLACE FUNCTION history_data(details TEXT) RETURNS JSON
        LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
            SELECT ('{' || CASE WHEN strpos(details, '\u') = 0 THEN details ELSE regexp_replace(
                replace(details, '\\', '\u005c'),
                '\\u0000|\\ud[89ab]..(?!\\ud[c-f])|(?<!\\ud[89ab]..)\\ud[c-f]..', '\\ufffd', 'gi') END || '}')::JSON
        $$
        """#

    /// Mirrors `ScoreDecoder`, with arrays that count from 1. Its columns are those of `history_events_N`.
    private static let unpackFunction = """
        CREATE OR REPLACE FUNCTION history_unpack(last_turn BIGINT, numbers BYTEA, texts BYTEA)
        RETURNS TABLE (
            turn BIGINT, number BIGINT, id TEXT, type TEXT, at BIGINT, leaderboard TEXT, member TEXT, details TEXT)
        LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE ROWS 256 AS $$
        DECLARE
            codes BIGINT[] := '{}'; code BIGINT := 0; byte BIGINT; shift INT := 0; mask BIGINT;
            header BIGINT[] := array_fill(0, ARRAY[13]);
            dictionary TEXT[] := '{}'; entry TEXT; packed BYTEA;
            -- The values of all templates, and the offset of each template's.
            words TEXT[] := '{}'; starts INT[] := '{0}'; base INT; size INT;
            next_code INT := 1; next_text INT := 2;
        BEGIN
            -- Detoasts once instead of on every access.
            numbers := numbers || ''::BYTEA;
            texts := texts || ''::BYTEA;
            FOR i IN 0 .. length(numbers) - 1 LOOP
                byte := get_byte(numbers, i);
                IF byte < 128 THEN
                    codes := array_append(codes, code | (byte << shift)); code := 0; shift := 0;
                ELSE
                    code := code | ((byte & 127) << shift); shift := shift + 7;
                END IF;
            END LOOP;
            WHILE next_code <= cardinality(codes) LOOP
                FOR i IN 0 .. 12 LOOP
                    IF i % 7 = 0 THEN mask := codes[next_code]; next_code := next_code + 1; END IF;
                    CONTINUE WHEN (mask >> (i % 7)) & 1 = 0;
                    header[i + 1] := header[i + 1] # codes[next_code]; next_code := next_code + 1;
                END LOOP;
                WHILE greatest(header[7], header[11]) >= cardinality(dictionary) LOOP
                    size := codes[next_code]; next_code := next_code + 1;
                    entry := convert_from(substr(texts, next_text, size), 'UTF8'); next_text := next_text + size;
                    dictionary := array_append(dictionary, entry);
                    words := words || array_fill('null'::TEXT, ARRAY[length(entry) - length(replace(entry, '%', ''))]);
                    starts := array_append(starts, cardinality(words));
                END LOOP;
                base := starts[header[7] + 1]; size := starts[header[7] + 2] - base;
                FOR i IN 0 .. size - 1 LOOP
                    IF i % 7 = 0 THEN mask := codes[next_code]; next_code := next_code + 1; END IF;
                    CONTINUE WHEN (mask >> (i % 7)) & 1 = 0;
                    code := codes[next_code]; next_code := next_code + 1;
                    words[base + i + 1] := CASE WHEN code > 34 THEN (code - 35)::TEXT
                        WHEN code < 32 THEN words[base + code + 1] ELSE (ARRAY['null', 'true', 'false'])[code - 31] END;
                END LOOP;
                turn := last_turn - header[1]; number := header[2]; at := header[4];
                type := CASE header[10] WHEN 1 THEN 'k' ELSE 'c' END;
                id := CASE header[9] WHEN 0
                    THEN format('evt_%s_%s_%s_%s0_%s', header[8], header[5], header[3], type, lpad(to_hex(header[6]), 8, '0'))
                    ELSE format('evt_%s_%s', type, lpad(to_hex(header[9]), 16, '0')) END;
                leaderboard := dictionary[header[11] + 1];
                packed := substr(texts, next_text, header[12]::INT); next_text := next_text + header[12];
                IF packed >= decode('ff', 'hex') THEN member := encode(substr(packed, 2), 'hex')::UUID;
                ELSE member := convert_from(packed, 'UTF8');
                END IF;
                details := format(replace(dictionary[header[7] + 1], '%', '%s'), VARIADIC words[base + 1 : base + size])
                    || convert_from(substr(texts, next_text, header[13]::INT), 'UTF8');
                next_text := next_text + header[13];
                RETURN NEXT;
            END LOOP;
        END $$
        """

    private static let scoresFunction = """
        CREATE OR REPLACE FUNCTION history_scores(
            project TEXT, since TIMESTAMPTZ DEFAULT '-infinity', until TIMESTAMPTZ DEFAULT 'infinity')
        RETURNS TABLE (
            turn BIGINT, number BIGINT, id TEXT, type TEXT, at TIMESTAMPTZ, leaderboard TEXT, member TEXT, data JSON)
        LANGUAGE plpgsql STABLE SET search_path FROM CURRENT SET jit = off AS $$
        DECLARE
            volume RECORD;
            source TEXT;
        BEGIN
            FOR volume IN SELECT v.number, p.number IS NOT NULL AS is_packed
                FROM history_volumes v LEFT JOIN history_packed_volumes p ON p.number = v.number ORDER BY 1
            LOOP
                source := $q$SELECT turn, number, id, type, at, leaderboard, member,
                    regexp_replace(details, '^"log":[^]]*],', '') AS details FROM history_events_%1$s
                    WHERE project = $1 AND type IN ('c', 'k')$q$;
                IF volume.is_packed THEN
                    source := source || ' UNION ALL SELECT s.*
                        FROM (TABLE history_blocks_%1$s UNION ALL TABLE history_tails_%1$s) b,
                            history_unpack(last_turn, numbers, texts) s
                        WHERE project = $1 AND latest_at >= $2 AND earliest_at < $3';
                END IF;
                RETURN QUERY EXECUTE format(
                    $q$SELECT turn, number, id, CASE type WHEN 'c' THEN 'score.changed' ELSE 'score.kept' END,
                        to_timestamp(at / 1000.0), leaderboard, member, history_data(details)
                    FROM (%s) s WHERE at >= $2 AND at < $3$q$, format(source, volume.number))
                USING project, extract(epoch FROM coalesce(since, '-infinity')) * 1000,
                    extract(epoch FROM coalesce(until, 'infinity')) * 1000;
            END LOOP;
        END $$
        """
}
