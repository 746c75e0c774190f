"""The Redis protocol."""

from collections.abc import Iterator

from golden.asked.requests import BEGIN, FAR, admin, redis
from golden.steps import Step


def commands() -> Iterator[Step]:
    yield redis("ZCARD arena")
    yield redis("AUTH wrong")
    yield redis("AUTH {{admin-key}}")
    yield redis("ZADD arena 120 ann 95 bob 95 cleo -1.5 dan")
    yield redis("ZADD arena XX CH 96 bob 1 nobody")
    yield redis("ZADD arena GT CH 90 bob 130 ann")
    yield redis("ZADD arena NX INCR 5 ann")
    yield redis("ZADD arena 99 eve")
    yield redis("ZADD endless inf eve -inf ann")
    yield redis("ZRANGE endless 0 -1 WITHSCORES")
    yield redis("ZADD arena x ann")
    yield redis("ZINCRBY arena 2.5 ann")
    yield redis("ZADD arena 7", "a member with spaces ÆØÅ")
    for question in (
        "ZSCORE arena ann", "ZMSCORE arena ann nobody", "ZCARD arena", "ZCOUNT arena (95 +inf", "ZLEXCOUNT arena - +", "ZRANK arena bob",
        "ZREVRANK arena bob", "ZRANK arena bob WITHSCORE", "ZRANGE arena 0 -1", "ZRANGE arena 0 1 REV WITHSCORES",
        "ZRANGE arena (1 +inf BYSCORE LIMIT 0 2", "ZREVRANGE arena 0 -1 WITHSCORES", "ZRANGEBYSCORE arena 90 100",
        "ZREVRANGEBYSCORE arena +inf 96", "TYPE arena", "EXISTS arena nowhere arena", "TOUCH arena", "OBJECT ENCODING arena",
        "ZSCAN arena 0 MATCH an* COUNT 100", "GET arena", "NONSENSE", "ZADD arena",
    ):  # fmt: skip
        yield redis(question)
    yield redis("ZADD lex 0 a 0 b 0 c 0 d 0 e")
    yield redis("ZRANGEBYLEX lex [b (d")
    yield redis("ZREVRANGEBYLEX lex + -")
    yield redis("ZREMRANGEBYLEX lex [a [b")
    yield redis("ZREMRANGEBYRANK lex 0 0")
    yield redis("ZREMRANGEBYSCORE lex 0 0")
    yield redis("EXISTS lex")
    yield from several_sets()
    yield from strings()
    yield from hashes()
    yield from sets()
    yield from keys_of_all_types()
    yield from expiry()
    yield from transactions()
    yield from connections()


def several_sets() -> Iterator[Step]:
    yield redis("ZADD {t}from 1 a 2 b 3 c 4 d 5 e 6 f")
    yield redis("ZADD {t}other 10 b 20 d 30 x")
    for question in (
        "ZUNION 2 {t}from {t}other WITHSCORES", "ZINTER 2 {t}from {t}other WEIGHTS 2 1 AGGREGATE MAX WITHSCORES",
        "ZDIFF 2 {t}from {t}other", "ZINTERCARD 2 {t}from {t}other", "ZUNIONSTORE {t}to 2 {t}from {t}other",
        "ZINTERSTORE {t}both 2 {t}from {t}other", "ZDIFFSTORE {t}rest 2 {t}from {t}other", "ZRANGESTORE {t}part {t}from 0 1",
        "ZPOPMIN {t}to", "ZPOPMAX {t}to 2", "ZMPOP 2 {t}none {t}to MIN COUNT 1", "BZPOPMIN {t}to 1", "BZPOPMAX {t}to 1",
        "BZMPOP 1 1 {t}both MAX", "BZPOPMIN {t}none 0.01", "ZRANDMEMBER {t}both", "ZREM {t}from a nobody",
        "COPY {t}from {t}copy", "RENAME {t}copy {t}moved", "RENAMENX {t}moved {t}from", "DEL {t}moved", "UNLINK {t}part {t}none",
    ):  # fmt: skip
        yield redis(question)


def strings() -> Iterator[Step]:
    for question in (
        "SET motto hello", "SET motto other NX", "SET motto Hello XX GET", "SETNX motto other", "APPEND motto ,world", "STRLEN motto",
        "SETRANGE motto 6 W", "GETRANGE motto 0 4", "SUBSTR motto -5 -1", "GET motto", "GET nowhere", "SET motto a NX XX",
        "INCR games", "INCRBY games 10", "DECR games", "DECRBY games 3", "INCRBYFLOAT games 0.25", "INCR games", "GETSET games 0",
        "MSET {t}one 1 {t}two 2", "MSETNX {t}two 3 {t}three 3", "MGET {t}one {t}two {t}three", "GETDEL {t}two",
        "SETEX session 3600 ann", "PSETEX lock 3600000 mine", "GETEX lock PERSIST", f"GETEX lock EXAT {FAR}", "SET lock yours KEEPTTL",
        "EXPIRETIME lock", f"SET ticket 1 PXAT {FAR}500", "PEXPIRETIME ticket",
    ):  # fmt: skip
        yield redis(question)
    yield redis("SET empty", "")


def hashes() -> Iterator[Step]:
    yield redis("HSET {t}ann name", "Ann ÆØÅ")
    for question in (
        "HKEYS {t}ann", "HVALS {t}ann", "HRANDFIELD {t}ann -2 WITHVALUES", "HMSET {t}ann level 3 clan red", "HSETNX {t}ann level 9",
        "HINCRBY {t}ann level 1", "HINCRBYFLOAT {t}ann speed 1.5", "HINCRBY {t}ann name 1", "HGET {t}ann level", "HMGET {t}ann clan none",
        "HDEL {t}ann clan none", "HLEN {t}ann", "HSTRLEN {t}ann name", "HEXISTS {t}ann clan", "HGETALL {t}ann",
        "HSCAN {t}ann 0 MATCH le* COUNT 100", "HGET arena ann",
    ):  # fmt: skip
        yield redis(question)


def sets() -> Iterator[Step]:
    for question in (
        "SADD {t}friends b c x", "SADD {t}clan c y", "SREM {t}friends x nobody", "SMEMBERS {t}friends", "SISMEMBER {t}friends b",
        "SMISMEMBER {t}friends c y", "SCARD {t}friends", "SSCAN {t}friends 0 MATCH b* COUNT 100", "SINTER {t}friends {t}clan",
        "SUNION {t}friends {t}clan", "SDIFF {t}friends {t}clan", "SINTERCARD 2 {t}friends {t}clan",
        "SUNIONSTORE {t}known {t}friends {t}clan", "SINTERSTORE {t}close {t}friends {t}clan", "SDIFFSTORE {t}far {t}friends {t}clan",
        # Of one member, so that chance has no choice.
        "SRANDMEMBER {t}close", "SPOP {t}close", "SMOVE {t}far {t}clan b", "ZINTER 2 {t}from {t}friends WEIGHTS 1 0 WITHSCORES",
    ):  # fmt: skip
        yield redis(question)


def keys_of_all_types() -> Iterator[Step]:
    for question in (
        "TYPE motto", "TYPE {t}ann", "TYPE {t}clan", "COPY {t}ann {t}twin", "RENAME {t}twin {t}one", "HLEN {t}one",
        f"EXPIREAT {{t}}known {FAR}", "ZADD motto 1 ann", "LPUSH jobs mail",
    ):  # fmt: skip
        yield redis(question)
    yield redis("MEMORY USAGE {t}ann", loose=True)
    for title, member in (("an empty member", ""), ("a long member", "long" * 100)):
        yield redis("ZADD unusual 1", member, title=title)
    yield redis("ZRANGE unusual 0 -1")


def expiry() -> Iterator[Step]:
    yield redis("ZADD lasting 1 a")
    yield redis("ZADD short 1 a")
    yield redis("ZADD freed 1 a")
    yield redis(f"EXPIREAT lasting {FAR}")
    yield redis(f"PEXPIREAT lasting {FAR}500 GT")
    yield redis("EXPIRETIME lasting")
    yield redis(f"EXPIREAT short {int(BEGIN) + 3600}")
    yield redis("TTL short", loose=True)
    yield redis("PTTL short", loose=True)
    yield redis("PEXPIRE freed 3600000 NX")
    yield redis("PERSIST freed")
    yield redis("EXPIRE freed 7200")
    yield redis("PERSIST freed", title="PERSIST freed again")
    yield redis("TTL freed")
    yield redis("TTL nowhere")


def transactions() -> Iterator[Step]:
    yield redis("WATCH {t}from")
    yield redis("MULTI")
    yield redis("ZADD {t}from 9 z")
    yield redis("ZCARD {t}from")
    yield redis("EXEC")
    yield redis("WATCH {t}from")
    yield redis("AUTH {{admin-key}}", on="b")
    yield redis("ZADD {t}from 8 y", on="b")
    yield redis("MULTI")
    yield redis("ZADD {t}from 7 x")
    yield redis("EXEC")
    yield redis("UNWATCH")
    yield redis("MULTI")
    yield redis("DISCARD")


def connections() -> Iterator[Step]:
    for question in ("PING", "ECHO hello", "SELECT 0", "SELECT 16", "CLIENT SETNAME me", "CLIENT GETNAME", "READONLY", "READWRITE"):
        yield redis(question)
    for question in ("INFO", "COMMAND", "CONFIG GET appendfsync", "CLIENT ID", "CLUSTER INFO", "CLUSTER SLOTS", "CLUSTER SHARDS",
                     "CLUSTER NODES", "CLUSTER MYID", "TIME", "COMMAND DOCS ZADD"):
        yield redis(question, loose=True)
    yield redis("CLUSTER KEYSLOT {t}from")
    for question in ("SCRIPT LOAD return(1)", "EVAL return(redis.call(ARGV[1],KEYS[1])) 1 runs INCR",
                     "EVALSHA 930269f31393d0be681588b6ab08dccee7d6bb67 0"):
        yield redis(question)
    for question in ("SUBSCRIBE news", "PSUBSCRIBE n*", "UNSUBSCRIBE", "PUNSUBSCRIBE", "PUBLISH news 1", "PUBSUB NUMPAT",
                     "PUBSUB CHANNELS", "PUBSUB NUMSUB news", "SELECT 15", "SET apart 1", "ZADD aside 1 a", "DBSIZE", "SELECT 0"):
        yield redis(question)
    # A project with two keys.
    yield redis("HELLO 3 AUTH any {{game-key}}", on="c", loose=True)
    yield redis("ZADD only 1.5 a", on="c")
    yield redis("RANDOMKEY", on="c", loose=True)
    for question in ("SCAN 0 MATCH onl* COUNT 1000", "DBSIZE", "ZSCORE only a", "ZRANGE only 0 -1 WITHSCORES", "ZRANDMEMBER only -2"):
        yield redis(question, on="c")
    for question in ("HSET fields a 1", "HGETALL fields", "SADD members a", "SMEMBERS members", "SCAN 0 TYPE hash COUNT 1000"):
        yield redis(question, on="c")
    yield redis("FLUSHDB", on="c")
    yield redis("DBSIZE", on="c")
    yield redis("FLUSHALL", on="c")
    yield redis("RESET", on="c")
    yield redis("QUIT", on="c")


def redis_project() -> Iterator[Step]:
    """The same transaction in a project whose keys are in one shard, and across the shards of another."""
    yield admin("POST /tenants/default/projects", "a project for Redis", json={"id": "shop~redis", "name": "Shop"})
    key = {"name": "shop-key", "scopes": ["read", "write", "admin"]}
    yield admin("POST /projects/shop~redis/keys", "make shop-key", json=key, save={"shop-key": "json.key"})
    yield redis("AUTH {{shop-key}}", on="shop")
    for connection in ("shop", "a"):
        for command in ("MULTI", "ZADD week 120 ann 90 bob", "HSET names ann Ann", "INCR visits", "EXEC", "RENAME week archive"):
            yield redis(command, on=connection)


def values_state() -> Iterator[Step]:
    for question in ("MGET motto games empty lock ticket", "EXPIRETIME lock", "HGETALL {t}ann", "HGETALL {t}one", "SMEMBERS {t}known",
                     "EXPIRETIME {t}known", "SMEMBERS {t}clan", "ZRANGE unusual 0 -1", "GET runs",
                     "SELECT 15", "GET apart", "ZRANGE aside 0 -1 WITHSCORES", "SELECT 0"):  # fmt: skip
        yield redis(question)
    yield redis("AUTH {{shop-key}}", on="shop")
    for connection in ("shop", "a"):
        for question in ("ZRANGE archive 0 -1 WITHSCORES", "EXISTS week", "HGETALL names", "GET visits"):
            yield redis(question, on=connection)
