// What leaderboard code does with redisc, the cluster client for redigo, on the cluster that REDIS_PORTS and REDIS_KEY name.
//
// The client compares the slots of a connection's keys itself, so keys that are used together have a common tag.
package main

import (
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/gomodule/redigo/redis"
	"github.com/mna/redisc"
)

var cluster redisc.Cluster

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

// text writes a reply as one line, with brackets around arrays.
func text(reply any) string {
	switch value := reply.(type) {
	case []byte:
		return string(value)
	case []any:
		parts := make([]string, len(value))
		for index, part := range value {
			parts[index] = text(part)
		}
		return "[" + strings.Join(parts, " ") + "]"
	}
	return fmt.Sprint(reply)
}

func split(command string) (string, []any) {
	words := strings.Fields(command)
	return words[0], redis.Args{}.AddFlat(words[1:])
}

func send(connection redis.Conn, commands ...string) {
	for _, command := range commands {
		name, arguments := split(command)
		check(connection.Send(name, arguments...))
	}
}

func expectOn(connection redis.Conn, command, expected string) {
	name, arguments := split(command)
	reply, err := connection.Do(name, arguments...)
	if err != nil || text(reply) != expected {
		log.Panicf("%s returned %s (error: %v), expected %s", command, text(reply), err, expected)
	}
}

// expect lets the client choose the node by the command's first key.
func expect(command, expected string) {
	connection := cluster.Get()
	defer connection.Close()
	expectOn(connection, command, expected)
}

func boundTo(keys ...string) redis.Conn {
	connection := cluster.Get()
	check(redisc.BindConn(connection, keys...))
	return connection
}

func sortedSets() {
	expect("ZADD {go}race 120 ann 95 bob 70 eve", "3")
	expect("ZINCRBY {go}race 30.5 bob", "125.5")
	expect("ZREVRANGE {go}race 0 1 WITHSCORES", "[bob 125.5 ann 120]")
	expect("ZREVRANK {go}race eve", "2")
	expect("ZSCORE {go}race nobody", "<nil>")
}

func hashes() {
	type player struct {
		Name  string `redis:"name"`
		Level int    `redis:"level"`
	}
	connection := boundTo("player:1")
	defer connection.Close()
	_, err := connection.Do("HSET", redis.Args{"player:1"}.AddFlat(player{"Zoë", 3})...)
	check(err)
	expect("HINCRBY player:1 level 1", "4")
	expect("HMGET player:1 name clan", "[Zoë <nil>]")
	fields, err := redis.Values(connection.Do("HGETALL", "player:1"))
	check(err)
	var found player
	check(redis.ScanStruct(fields, &found))
	if found != (player{"Zoë", 4}) {
		log.Panicf("HGETALL returned %v", found)
	}
}

func rankingOfFriends() {
	expect("SADD {go}friends ann eve dan", "3")
	expect("SISMEMBER {go}friends bob", "0")
	expect("ZINTERSTORE {go}circle 2 {go}race {go}friends WEIGHTS 1 0", "2")
	expect("ZREVRANGE {go}circle 0 -1 WITHSCORES", "[ann 120 eve 70]")
}

func locksAndCounters() {
	expect("SET lock mine NX EX 3600", "OK")
	expect("SET lock yours NX EX 3600", "<nil>")
	expect("GETDEL lock", "mine")
	expect("INCRBY games 2", "2")
}

func pipelines() {
	connection := boundTo("{go}many")
	defer connection.Close()
	for number := 0; number < 100; number++ {
		send(connection, fmt.Sprintf("ZADD {go}many %d m%d", number, number), "INCR {go}count")
	}
	expectOn(connection, "ZCARD {go}many", "100")
	expect("GET {go}count", "100")
}

func transactions() {
	connection := boundTo("{go}day", "{go}week", "{go}names")
	defer connection.Close()
	send(connection, "MULTI", "ZINCRBY {go}day 5 ann", "ZINCRBY {go}week 5 ann", "HSET {go}names ann Ann", "EXPIRE {go}day 86400")
	expectOn(connection, "EXEC", "[5 5 1 1]")

	expectOn(connection, "WATCH {go}names", "OK")
	expect("HSET {go}names bob Bob", "1")
	send(connection, "MULTI", "DEL {go}week")
	expectOn(connection, "EXEC", "<nil>")
	expect("ZCARD {go}week", "1")
}

func main() {
	for _, port := range strings.Split(os.Getenv("REDIS_PORTS"), ",") {
		cluster.StartupNodes = append(cluster.StartupNodes, "127.0.0.1:"+port)
	}
	cluster.DialOptions = []redis.DialOption{redis.DialPassword(os.Getenv("REDIS_KEY")), redis.DialReadTimeout(time.Minute)}
	defer cluster.Close()
	check(cluster.Refresh())
	expect("FLUSHALL", "OK")
	sortedSets()
	hashes()
	rankingOfFriends()
	locksAndCounters()
	pipelines()
	transactions()
	fmt.Println("OK")
}
