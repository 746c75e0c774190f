// What leaderboard code does with node-redis's createCluster, on the cluster that REDIS_PORTS and REDIS_KEY name.
"use strict";

const { deepStrictEqual: same, rejects } = require("node:assert");
const { createCluster, WatchError } = require("redis");

async function sortedSets(cluster) {
  const scores = [{ value: "ann", score: 120 }, { value: "bob", score: 95 }, { value: "eve", score: 70 }];
  same(await cluster.zAdd("{js}race", scores), 3);
  same(await cluster.zIncrBy("{js}race", 30.5, "bob"), 125.5);
  same(await cluster.zRangeWithScores("{js}race", 0, 1, { REV: true }), [{ value: "bob", score: 125.5 }, scores[0]]);
  same(await cluster.zRevRank("{js}race", "eve"), 2);
  same(await cluster.zScore("{js}race", "nobody"), null);
}

async function hashes(cluster) {
  same(await cluster.hSet("player:1", { name: "Zoë", level: 3 }), 2);
  same(await cluster.hIncrBy("player:1", "level", 1), 4);
  same(await cluster.hmGet("player:1", ["name", "clan"]), ["Zoë", null]);
  same({ ...(await cluster.hGetAll("player:1")) }, { name: "Zoë", level: "4" });
}

async function rankingOfFriends(cluster) {
  same(await cluster.sAdd("{js}friends", ["ann", "eve", "dan"]), 3);
  same(await cluster.sIsMember("{js}friends", "bob"), false);
  same(await cluster.zInterStore("{js}circle", ["{js}race", "{js}friends"], { WEIGHTS: [1, 0] }), 2);
  same(await cluster.zRange("{js}circle", 0, -1, { REV: true }), ["ann", "eve"]);
}

async function locksAndCounters(cluster) {
  same(await cluster.set("lock", "mine", { NX: true, EX: 3600 }), "OK");
  same(await cluster.set("lock", "yours", { NX: true, EX: 3600 }), null);
  same(await cluster.getDel("lock"), "mine");
  same(await cluster.incrBy("games", 2), 2);
}

// The client sends the commands of one tick as a pipeline.
async function pipelines(cluster) {
  const numbers = [...Array(100).keys()];
  await Promise.all(numbers.map((number) => cluster.zAdd(`set-${number}`, { value: "ann", score: number })));
  same(await Promise.all(numbers.map((number) => cluster.zScore(`set-${number}`, "ann"))), numbers);
}

async function transactions(cluster) {
  const entry = cluster.multi().zIncrBy("{js}day", 5, "ann").zIncrBy("{js}week", 5, "ann");
  same(await entry.hSet("{js}names", "ann", "Ann").expire("{js}day", 86400).exec(), [5, 5, 1, true]);

  await cluster.getMasters()[0].client.executeIsolated(async (client) => {
    await client.watch("{js}names");
    await cluster.hSet("{js}names", "bob", "Bob");
    await rejects(client.multi().del("{js}week").exec(), WatchError);
  });
  same(await cluster.zCard("{js}week"), 1);
}

async function main() {
  const rootNodes = process.env.REDIS_PORTS.split(",").map((port) => ({ url: `redis://127.0.0.1:${port}` }));
  const cluster = createCluster({ rootNodes, defaults: { password: process.env.REDIS_KEY } });
  await cluster.connect();
  await Promise.all(cluster.getMasters().map(({ client }) => client.flushAll()));
  for (const part of [sortedSets, hashes, rankingOfFriends, locksAndCounters, pipelines, transactions]) await part(cluster);
  await cluster.disconnect();
  console.log("OK");
}

// A rejection ends the process with its stack and status 1.
main();
