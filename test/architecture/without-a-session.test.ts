// Demands that whatever is offered without a browser's session has a way to work at an observer, whose word the
// voters do not take. A new route or a terminal's new command fails here until somebody has thought about it.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { contract } from "#contract.ts";
import type { CommandName } from "#state/commands.ts";
import { findCommandEntry } from "#state/decide/command-list.ts";

const root = join(import.meta.dirname, "../..");

/** The routes that anybody may use to change something. A kiosk's routes drive a terminal, which is checked below. */
const openRoutes = {
  "a voter checks the sign-in and opens the session": [
    "POST /api/v1/session",
    "POST /api/v1/session/entry",
    "POST /api/v1/session/link",
    "POST /api/v1/session/recovery",
  ],
  "a voter act": [
    "POST /api/v1/password-reset",
    "POST /api/v1/registration",
    "POST /api/v1/registration/confirmation",
    "POST /api/v1/visits/receipt/voucher",
  ],
  "any box may begin a visit": ["POST /api/v1/visits"],
  "it sends no command": [
    "POST /api/v1/kiosk",
    "POST /api/v1/network/confirmation",
    "POST /api/v1/visits/link",
    "POST /api/v1/visits/receipt",
  ],
  "only a box that works alone is new": ["POST /api/v1/setup", "POST /api/v1/setup/membership"],
};

/** The code that acts for somebody who stands at a terminal, a payment device or a copier. */
const terminalCode = [
  "daemon/terminals/**/*.ts",
  "daemon/features/terminals/{terminal-*,stuck-prints,lone-readers}.ts",
  "daemon/features/terminals/walk-up/*.ts",
  "daemon/features/tills/devices/*.ts",
  "daemon/features/copiers/panel/*.ts",
  "daemon/features/scans/scan-charging.ts",
];

/** Its commands that an observer may not simply send. */
const guardedCommands = {
  "the payer's own money, within `machine-change.ts`": [
    "give-voucher",
    "pay-out-cash",
    "redeem-voucher",
    "take-back",
  ],
  "a sale, within `machine-sales.ts`": ["adjust", "sell-card"],
  "a payment at a till, within its limit": ["top-up"],
  "an operator's request sends it": ["set-copier-panel", "set-till"],
};

test("each route that anybody may use to change something has a way to work at an observer", () => {
  const open = Object.entries(contract).flatMap(([name, { who }]) =>
    who === "anyone" && !name.startsWith("GET ") ? [name] : [],
  );
  assert.deepEqual(open.sort(), Object.values(openRoutes).flat().sort());
});

test("each command that a terminal sends is open to an observer, or has a way to work there", () => {
  const sources = globSync(terminalCode, { cwd: root }).map((file) => readFileSync(join(root, file), "utf8"));
  const named = new Set(Array.from(sources.join().matchAll(/name: "([a-z-]+)"/g), ([, name]) => name));
  const guarded = [...named].filter((name) => {
    const rule = findCommandEntry(name as CommandName)?.observer ?? "nothing";
    return rule !== "nothing" && rule !== "itself";
  });
  assert.deepEqual(guarded.sort(), Object.values(guardedCommands).flat().sort());
});
