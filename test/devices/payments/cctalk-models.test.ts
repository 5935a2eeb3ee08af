// Tests the ccTalk driver with each simulated acceptor: missing or refused commands, unnamed coins, and power
// losses.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type AcceptorProfile, acceptors } from "#test/fakes/cctalk/acceptors.ts";
import { CoinDesk } from "./coin-desk.ts";

const sr5 = acceptors["Money Controls SR5"];
const bare: AcceptorProfile = { ...sr5, lacks: [246, 232, 230, 228, 227, 225] };
const profiles = Object.entries<AcceptorProfile>({
  ...acceptors,
  "acceptor without any optional command": bare,
});

for (const [name, acceptor] of profiles) {
  test(`the ${name} accepts coins only while enabled, with or without bus echo, even after a power loss`, async () => {
    for (const echoes of [true, false]) {
      const desk = new CoinDesk({ acceptor }, {});
      desk.machine.echoes = echoes;
      await desk.start();
      await desk.admit(true);
      desk.powerCycle();
      await desk.pass(5_000);
      assert.deepEqual([await desk.drop(200), await desk.drop(50)], [true, true]);
      await desk.admit(false);
      assert.deepEqual([await desk.drop(100), desk.amounts, desk.fault], [false, [200, 50], undefined]);
    }
  });

  test(`a coin that the ${name} forgets in a power loss is listed once for review`, async () => {
    for (const coinsBefore of [0, 1]) {
      const desk = await new CoinDesk({ acceptor }, {}).start();
      await desk.admit(true);
      if (coinsBefore > 0) await desk.drop(50);
      await desk.kill();
      assert.ok(desk.machine.insert(200));
      desk.powerCycle();
      await desk.start();
      await desk.start();
      const keepsCount = !acceptor.lacks.includes(225) && !acceptor.hasVolatileCounter;
      assert.deepEqual([desk.amounts.length, desk.unseen], [coinsBefore, [keepsCount ? 1 : "some"]]);
    }
  });
}

test("after a coin acceptor is power-cycled, the box does not resend the ccTalk commands that it never answered", async () => {
  const desk = await new CoinDesk({ acceptor: bare }, {}).start();
  await desk.admit(true);
  await desk.drop(50);
  await desk.admit(false);
  desk.machine.requests.length = 0;
  desk.powerCycle();
  await desk.pass(8_000);
  await desk.admit(true);
  assert.deepEqual(
    [desk.machine.requests.filter(([, header]) => bare.lacks.includes(header)), desk.unseen],
    [[], []],
  );
});

test("a coin acceptor is still usable if it refuses ccTalk's master inhibit command, but not if it refuses per-coin inhibits", async () => {
  for (const [refused, fault] of [
    [228, undefined],
    [231, "cctalk-refuses"],
  ] as const) {
    const desk = new CoinDesk({}, {});
    desk.machine.intercept = (_address, header, carryOut) => (header === refused ? "nak" : carryOut());
    await desk.start();
    assert.deepEqual([desk.fault, await desk.drop(200)], [fault, false]);
  }
});

test("a busy coin acceptor is waited for until a timeout", async () => {
  const desk = await new CoinDesk({}, {}).start();
  await desk.admit(true);
  let busyReplies = 8;
  desk.machine.intercept = (_address, _header, carryOut) => (busyReplies-- > 0 ? "busy" : carryOut());
  desk.machine.insert(100);
  await desk.pass(3_000);
  assert.deepEqual([desk.amounts, desk.fault], [[100], undefined]);
  busyReplies = 1_000;
  await desk.pass(7_000);
  assert.deepEqual([desk.fault, desk.controls?.takesMoney], ["cctalk-busy", false]);
});

for (const [name, acceptor, options, fault] of [
  ["without header 184", { ...sr5, lacks: [184] }, {}, "cctalk-no-values"],
  ["without programmed names", { ...sr5, ids: [] }, {}, "cctalk-no-values"],
  ["for pounds", { ...sr5, ids: ["GB100A"] }, { coins: [1] }, "cctalk-foreign"],
  ["whose names contradict the options", sr5, { coins: [2] }, "cctalk-value-conflict"],
  [
    "with an unknown PIN",
    { ...acceptors["Azkoyen X6"], pin: [1, 2, 3, 4] },
    { sitePin: "9999" },
    "cctalk-locked",
  ],
  ["at another address", sr5, { acceptor: 11 }, "cctalk-silent"],
] as const)
  test(`a coin acceptor ${name} is not ready, and reports why`, async () => {
    const desk = await new CoinDesk({ acceptor }, options).start();
    assert.deepEqual([desk.fault, desk.controls], [fault, undefined]);
  });

test("coins that a coin acceptor does not identify get their values from the settings, also on a PIN-protected acceptor", async () => {
  const acceptor = { ...sr5, lacks: [184], pin: [1, 2, 3, 4] };
  const desk = await new CoinDesk({ acceptor }, { coins: [0, 0.1, 0.2], sitePin: "1234" }).start();
  await desk.admit(true);
  assert.deepEqual(
    [await desk.drop(5), await desk.drop(20), await desk.drop(50), desk.amounts],
    [false, true, false, [20]],
  );
});

test("an acceptor that takes euros rejects foreign coins and tokens", async () => {
  const desk = await new CoinDesk({ acceptor: { ...sr5, ids: ["CH200A", "TK001A", "EU200A"] } }, {}).start();
  await desk.admit(true);
  for (const id of ["CH200A", "TK001A", "EU200A"]) {
    desk.machine.acceptor.insert(id);
    await desk.pass(400);
  }
  assert.deepEqual([desk.amounts, desk.unseen], [[200], []]);
});

test("a failed self-check and a full note stacker are reported until they are fixed", async () => {
  const desk = await new CoinDesk({}, { validator: 40 }).start();
  desk.machine.acceptor.faultCode = 8;
  await desk.pass(7_000);
  assert.deepEqual([desk.fault, desk.controls?.takesMoney], ["cctalk-self-check", true]);
  await desk.admit(true);
  assert.deepEqual([await desk.drop(200), await desk.drop(500)], [false, true]);
  await desk.admit(false);
  desk.machine.validator.addEvent(0, 14);
  await desk.pass(1_500);
  assert.equal(desk.controls?.takesMoney, false);
  desk.machine.acceptor.faultCode = 0;
  await desk.pass(7_000);
  assert.equal(desk.fault, "cctalk-stacker");
  desk.machine.validator.addEvent(0, 10);
  await desk.pass(1_500);
  assert.equal(desk.fault, undefined);
});
