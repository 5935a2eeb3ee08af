// Destroys and replaces each of three voters in turn, with a power cut in the middle, and compares what the
// consoles show before and after. Also replaces voters that are still running.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { watch } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { test } from "node:test";
import { reportNames } from "#domain/reports/report.ts";
import { makeDirectory } from "#runtime/files.ts";
import { cookieOf } from "#test/daemon/http/api-fixture.ts";
import { ask, type Caller, must, chosenPassword as password } from "#test/daemon/http/safeguards-fixture.ts";
import { removeDirectory, startBoxProcess } from "#test/e2e/support/box-process.ts";
import { type Boxes, controlBoxes, formCluster, startBoxes, until } from "#test/e2e/support/boxes.ts";
import { exportConsole } from "#test/e2e/support/browser/console-export.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

/** These never end, or search the network. */
const skipped = /live$|events$|^\/discovery/;

const mayDiffer: Readonly<Record<string, RegExp>> = {
  "the logs record the replacement": /^\/(log|audit)/,
  "the old box stays listed as removed": /^\/cluster \.boxes\[removed\]/,
  "another voter may lead, or be a step ahead": /^\/cluster \S+\.(executor|behind) /,
  "time has passed, and a box has started":
    /\.(now|startedAt|joinedAt|seenAt|changedAt|unconfirmedTime) |^\/plain-printing \.since/,
  "a box that was off for long enough has an alert": /^\/reports\/(alerts|operations) /,
  "the ledger has more audit rows": /\.upTo |^\/(ledger\/verification\S*|status) \S*\.(rows|at) /,
  "these measure the machine":
    /\.(free|memoryBytes|freeMemoryBytes|loop\.\w+|storage\.\w+|store\.(bytes|keys|revision)) /,
  "other tests add interfaces to the machine": /^\/network \.interfaces/,
  "a record that was handed over has a new version": /\.version = \d+$/,
  "what the old box's file set is now set in the console": /^\/settings \S+\.(source|where|changed\.\w+) /,
  "a box learns a printer's state when it first asks":
    /^\/(printer\S+ |status \.printers)\S*\.(state|reasons|supplies)|\.sentence = .* pas étalonnée/,
};

const posts = ["post1", "post2", "post3"];
const pathValues = {
  "{login}": ["lea"],
  "{terminal}": ["hall"],
  "{report}": reportNames,
  "{name}": posts,
  "{printer}": posts,
  "{copier}": posts,
  "{till}": posts,
  "{source}": posts,
};

const socketOf = (boxes: Boxes, i: number): Caller => ({ socketPath: join(boxes.at(i).data, "quoin.sock") });

/** Gives each box a site, a printer on its own cable, a copier, a till with cash, a list and a setting. */
async function furnish(boxes: Boxes, uri: string): Promise<void> {
  const first = socketOf(boxes, 0);
  await must(first, "PUT /printers/hall", { uri });
  for (const login of ["ada", "lea"]) await must(first, "POST /users", { login });
  await must(first, "PATCH /users/ada", { roles: ["administrator"] });
  await must(first, "PUT /users/ada/password", { password });
  for (const [i, name] of posts.entries()) {
    const box = socketOf(boxes, i);
    await must(box, `PUT /sites/${name}`, { boxes: [boxes.at(i).ready.box] });
    await must(box, `PUT /printers/${name}`, { uri: uri.replace("127.0.0.1", "localhost") });
    await must(box, `PUT /copiers/${name}`, { address: `simulated:${name}`, interface: "counters" });
    await must(box, `PUT /tills/${name}`, {});
    await must(box, `POST /tills/${name}/opening`, { float: 0 });
    await must(box, `POST /tills/${name}/payments`, { login: "lea", amount: 10_000 });
    await must(box, `PUT /sources/${name}`, { list: { file: `${name}.csv` } });
    await must(box, "PATCH /settings", { values: { "receipts.issuer": name } });
  }
  await must(first, "PUT /cluster/cut-plan", { each: 20_000 });
}

/** Starts box `i` on the ports that it had. */
async function startAgain(boxes: Boxes, i: number, change: { readonly config?: string } = {}): Promise<void> {
  const plan = Object.assign(boxes.all[i] ?? assert.fail("no such box"), change);
  const { http, ipp } = plan.box.ready;
  await makeDirectory(plan.data);
  plan.box = await startBoxProcess({ ...plan, listen: { http: new URL(http).host, ipp: new URL(ipp).host } });
}

/** The power fails when the new box has its answer, at the voter that gave it, and when the new box has its vote. */
const powerCuts = [
  { at: 0, whenWritten: "secrets/pepper.key" },
  { at: 2, whenWritten: "cluster/place.json" },
  { at: 2, whenWritten: "cluster/ca.key" },
];

async function waitForWrite(data: string, file: string): Promise<void> {
  await makeDirectory(join(data, dirname(file)));
  for await (const { filename } of watch(join(data, dirname(file)))) if (filename === basename(file)) return;
}

async function replace(boxes: Boxes, i: number, cut: (typeof powerCuts)[number]): Promise<void> {
  const { data, name, config } = boxes.all[i] ?? assert.fail("no such box");
  await boxes.cutPower(i);
  await removeDirectory(data);
  const listeners = /^cluster:.*$/m.exec(config)?.[0];
  await startAgain(boxes, i, { config: `version: 1\ndevices: { simulated: true }\n${listeners}\n` });
  const { token } = await until(() => boxes.at((i + 1) % 3).quoin("cluster", "replace", name), "a token");
  await Promise.all([
    waitForWrite(data, cut.whenWritten).then(() => boxes.cutPower(cut.at)),
    ask(socketOf(boxes, i), "POST /cluster/membership", { token }).catch(() => undefined),
  ]);
  await startAgain(boxes, cut.at);
  for (const each of boxes.all.keys())
    await boxes.waitForView(each, ({ mayFail }) => mayFail === 1, "one voter may fail");
}

test("after each of three boxes is destroyed and replaced, the consoles show what they showed before", {
  skip: needs("etcd"),
  timeout: 1_800_000,
}, async (t) => {
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await using boxes = await startBoxes(3);
  await formCluster(boxes, 3);
  await furnish(boxes, printer.uri);
  const entered = await ask({ url: boxes.at(0).ready.http }, "POST /session", { login: "ada", password });
  const exportAt = async (i: number): Promise<string[]> => {
    const browser = { url: boxes.at(i).ready.http, headers: { cookie: cookieOf(entered) } };
    const lines = await exportConsole(browser, pathValues, skipped);
    // Only the ids of present boxes become names, so one that was not handed over stands out.
    return lines
      .map((line) => boxes.all.reduce((text, { box, name }) => text.replaceAll(box.ready.box, name), line))
      .filter((line) => !Object.values(mayDiffer).some((pattern) => pattern.test(line)))
      .map((line) => `box${i + 1} ${line}`);
  };

  for (const [i, cut] of powerCuts.entries()) {
    const exportBoth = async () => new Set([...(await exportAt(i)), ...(await exportAt((i + 1) % 3))]);
    await boxes.waitForView(i, ({ mayFail }) => mayFail === 1, "one voter may fail");
    const before = await exportBoth();
    await replace(boxes, i, cut);
    const after = await exportBoth();
    assert.ok(before.has(`box${i + 1} /tills .tills[post${i + 1}].here = true`), "the export shows the post");
    assert.deepEqual(
      [...after].filter((line) => !before.has(line)),
      [...before].filter((line) => !after.has(line)),
    );
  }
  for (const { box } of boxes.all) assert.equal((await box.quoin("ledger", "verify"))["ok"], true);
});

for (const [voters, leads] of [
  [3, true],
  [3, false],
  [2, true],
  [2, false],
] as const)
  test(`a running ${leads ? "leader" : "follower"} among ${voters} voters is replaced, and says so`, {
    skip: needs("etcd"),
    timeout: 600_000,
  }, async () => {
    await using boxes = await startBoxes(Array.from({ length: voters + 1 }, () => "hosted" as const));
    await formCluster(controlBoxes(boxes.all.slice(0, voters)), voters);
    const before = await boxes.waitForView(
      0,
      (view) => view.boxes.some(({ executor }) => executor),
      "one leads",
    );
    const { id, name } =
      before.boxes.find(({ executor }) => executor === leads) ?? assert.fail("no such box");
    const old = boxes.all.findIndex((each) => each.name === name);
    const [other, fresh] = [(old + 1) % voters, voters];
    const payment = { login: "lea", amount: 10_000 };
    await must(socketOf(boxes, old), "POST /users", { login: "lea" });
    await must(socketOf(boxes, old), "PUT /tills/desk", {});
    await must(socketOf(boxes, old), "POST /tills/desk/opening", { float: 0 });

    const { token } = await boxes.at(other).quoin("cluster", "replace", name);
    await boxes.at(fresh).quoin("cluster", "join", String(token));
    for (const each of [other, fresh])
      await boxes.waitForView(
        each,
        (view) =>
          view.linked &&
          view.mayFail === voters - 2 &&
          view.boxes.filter(({ role, state }) => role === "voter" && state === "reached").length === voters,
        "the new box votes",
      );
    await must(socketOf(boxes, fresh), "POST /tills/desk/payments", payment);
    await boxes.waitForView(
      old,
      (view) =>
        view.role === "observer" && view.boxes.some((box) => box.id === id && box.shutOut === "removed"),
      "it was replaced",
    );
    assert.equal(existsSync(join(boxes.at(old).data, "cluster/ca.key")), false);
    await untilEqualInCluster(
      "only the old box is a finding",
      async () => {
        const { findings } = await boxes.at(fresh).client.call("GET /api/v1/findings");
        return findings.flatMap(({ code }) => (code.startsWith("box-") ? code : [])).join();
      },
      "box-replaced",
    );
    await assert.rejects(must(socketOf(boxes, old), "POST /tills/desk/payments", payment));
    await assert.rejects(boxes.at(old).quoin("topup", "lea", "1.00", "--reason", "cash"));
    assert.equal((await boxes.at(fresh).quoin("ledger", "verify"))["ok"], true);
  });

test("a running voter is not replaced while another one is off, but the one that is off is", {
  skip: needs("etcd"),
  timeout: 300_000,
}, async () => {
  await using boxes = await startBoxes(["hosted", "hosted", "own"]);
  await formCluster(controlBoxes(boxes.all), 3);
  const [, running = "", off = ""] = boxes.all.map(({ name }) => name);
  await boxes.cutPower(2);
  await boxes.waitForView(
    0,
    (view) => view.linked && view.boxes.some(({ executor, state }) => executor && state === "reached"),
    "two voters go on",
  );
  await assert.rejects(boxes.at(0).quoin("cluster", "replace", running), /while there is no answer from/);
  assert.ok((await boxes.at(0).quoin("cluster", "replace", off))["token"]);
});
