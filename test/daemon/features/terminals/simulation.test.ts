// Tests that a box without simulated devices refuses the demo's simulation routes for every caller.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Simulation } from "#features/terminals/simulation.ts";
import { bindScreen, requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

const routes = [
  ["GET", "/api/v1/kiosk/simulation", undefined],
  ["PUT", "/api/v1/kiosk/simulation/printers/hall", { trouble: "jam" }],
  ["GET", "/api/v1/kiosk/simulation/sides/1", undefined],
] as const;

test("simulation routes refuse and name the setting when simulated devices are off", async () => {
  await using it = await startFurnishedApi();
  const screen = await bindScreen(it, "hall");
  for (const [method, path, body] of routes) {
    const response = await requestApi(screen, method, path, body === undefined ? {} : { body });
    assert.deepEqual([response.status, response.json.code], [404, "no-such-thing"], path);
    assert.match(response.json.detail, /devices: \{ simulated: true \}/, path);
  }
});

test("in the demonstration, a terminal's screen can jam only its own simulated printers", async () => {
  await using it = await startFurnishedApi();
  const hindered: unknown[] = [];
  const simulation: Simulation = {
    cards: [],
    printers: (names) => names.map((name) => ({ name, sides: [] })),
    setTrouble: async (printer, trouble) => void hindered.push([printer, trouble]),
    picture: async () => undefined,
  };
  Object.assign(it.box.deps, { simulation });
  const screen = await bindScreen(it, "hall");
  const jam = (printer: string) =>
    requestApi(screen, "PUT", `/api/v1/kiosk/simulation/printers/${printer}`, { body: { trouble: "jam" } });
  assert.deepEqual((await requestApi(screen, "GET", "/api/v1/kiosk/simulation")).json, {
    cards: [],
    coins: true,
    copier: false,
    printers: [{ name: "hall", sides: [] }],
  });
  assert.equal((await jam("hall")).status, 200);
  assert.equal((await jam("attic")).status, 404);
  assert.deepEqual(hindered, [["hall", "jam"]]);
});
