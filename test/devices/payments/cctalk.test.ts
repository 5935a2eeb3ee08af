// Tests the ccTalk driver with simulated devices on a manual clock: coins, notes, line noise, and coins
// inserted while the driver is down.
import assert from "node:assert/strict";
import { test } from "node:test";
import { CoinDesk } from "./coin-desk.ts";

test("coins and notes are counted once while the slot is open, and rejected otherwise", async () => {
  const desk = new CoinDesk();
  await desk.start();
  assert.equal(await desk.drop(200), false, "closed");
  await desk.admit(true);
  assert.equal(desk.machine.insert(200), true);
  assert.equal(desk.machine.insert(50), false, "too close to the one before");
  await desk.pass(300);
  assert.equal(desk.machine.insert(50), true);
  await desk.pass(1_000);
  assert.equal(desk.machine.insert(1_000), true, "a note of ten euros");
  await desk.pass(1_500);
  assert.deepEqual(desk.amounts, [200, 50, 1_000]);
  await desk.admit(false);
  assert.equal(desk.machine.insert(200), false);
  desk.machine.pressLever();
  await desk.pass(2_000);
  assert.deepEqual([desk.amounts.length, desk.levers], [3, 1]);
});

test("a coin accepted just after the box was killed is reported once, at the next start", async () => {
  const desk = new CoinDesk();
  await desk.start();
  await desk.admit(true);
  await desk.kill();
  assert.equal(desk.machine.insert(200), true, "the acceptor listens for a second longer");
  await desk.pass(2_000);
  assert.equal(desk.machine.insert(200), false);
  await desk.start();
  assert.deepEqual(desk.amounts, [200]);
  await desk.start();
  assert.deepEqual(desk.amounts, [200], "once");
});

test("if the acceptor's event buffer overflows, only the overwritten coins are missed", async () => {
  const desk = new CoinDesk();
  await desk.start();
  await desk.admit(true);
  await desk.kill();
  for (const cents of [200, 100, 50]) {
    assert.equal(desk.machine.insert(cents), true);
    await desk.pass(310);
  }
  for (let n = 0; n < 4; n++) desk.machine.pressLever();
  await desk.start();
  assert.deepEqual([desk.amounts, desk.taken.map(({ unseen }) => unseen)], [[50], [2]]);
  await desk.start();
  assert.equal(desk.taken.length, 1, "once");
});

test("noise on the ccTalk line credits nothing, and the acceptor keeps working", async () => {
  const desk = new CoinDesk();
  await desk.start();
  await desk.admit(true);
  let n = 0;
  desk.noise = (bytes) =>
    n++ % 3 === 0 ? bytes.map((byte, i) => (i % 7 === 5 ? byte ^ 0x21 : byte)) : bytes;
  desk.machine.insert(100);
  await desk.pass(5_000);
  desk.noise = (bytes) => bytes;
  await desk.pass(3_000);
  assert.deepEqual([desk.amounts, desk.faults], [[100], []]);
});
