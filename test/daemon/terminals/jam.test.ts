// Tests an unattended terminal whose printer has stopped. The job's owner may have left, so the next key
// press may come from another user.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { buildScreen } from "#terminals/session-screen.ts";
import { press, startSessionWithCard } from "./terminal-simulation.ts";

test("after a long jam, a terminal ignores job selection keys and signs the user out as soon as printing resumes", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "0", "enter", "enter");
  const release = life.lastId;
  life.receive({ name: "progress", id: release, progress: { state: "stopped", mayStop: true } });
  life.wait(100_000);
  press(life, "5", "1", "enter");
  assert.equal(life.session.state.name, "stopped");
  life.receive({ name: "progress", id: release, progress: { state: "printing" } });
  assert.equal(life.session.state.name, "idle");
});

test("stopping a print at a long-idle terminal shows its result, but not the owner's jobs or credit", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "0", "enter", "enter");
  const release = life.lastId;
  life.receive({ name: "progress", id: release, progress: { state: "stopped", mayStop: true } });
  life.wait(130_000);
  assert.ok(!("credit" in buildScreen(life.session, life.now)));
  const effects = life.receive({ name: "key", key: "2" });
  assert.ok(effects.some((effect) => effect.name === "stop" && effect.release === release));
  const settled = {
    charged: money(50),
    refunded: money(50),
    impressions: 1,
    verified: true,
    heldAgain: false,
  };
  life.receive({ name: "ended", id: release, settled });
  life.receive({ name: "changed", user: "amelie" as UserId });
  const screen = buildScreen(life.session, life.now);
  assert.ok(screen.state === "result");
  assert.deepEqual(
    [screen.ended.map(({ title }) => title), screen.refunded, screen.waiting],
    [["•••"], 50, 0],
  );
  assert.equal(screen.credit, undefined);
  assert.equal(
    life.asked.filter(({ name }) => name === "list").length,
    1,
    "the list of the card is the only one ever asked for",
  );
  press(life, "enter");
  assert.equal(life.session.state.name, "idle");
});

test("a terminal does not ask about a changed price once its user has walked away, and signs them out", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "0", "enter", "enter");
  const release = life.lastId;
  life.receive({ name: "progress", id: release, progress: { state: "stopped", mayStop: true } });
  life.wait(130_000);
  life.receive({
    name: "failed",
    id: release,
    problem: { refused: "price-changed", with: { total: money(777) } },
  });
  assert.equal(life.session.state.name, "idle");
});

test("a terminal reports a print rule added since the job was shown, and prints after confirmation", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "0", "enter", "enter");
  const effects = () =>
    life.asked.flatMap((effect) => (effect.name === "release" ? [effect.order.effect] : []));
  life.live.clear();
  life.receive({
    name: "failed",
    id: life.lastId,
    problem: { refused: "price-changed", with: { total: money(100), effect: "black" } },
  });
  assert.partialDeepStrictEqual(buildScreen(life.session, life.now), {
    state: "price-changed",
    effect: { becomes: ["black"] },
  });
  assert.deepEqual(effects(), ["none"]);
  life.wait(3_000);
  press(life, "enter");
  assert.deepEqual(effects(), ["none", "black"]);
});
