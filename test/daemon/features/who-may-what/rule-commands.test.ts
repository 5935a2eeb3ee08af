// Tests how `quoin rule add` reads conditions and actions.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Rule } from "#domain/limits/print-rule.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startTestApi } from "#test/daemon/http/api-fixture.ts";

const addRule = (data: string, when: string, action: string) =>
  runQuoinInProcess(["rule", "add", "one", "--when", when, "--then", action, "--json", "--data", data]);

test("`quoin rule add` stores every condition, and refuses a wrong one", async () => {
  await using box = await startTestApi();
  const when: Record<keyof Rule["when"], readonly [string, unknown]> = {
    pagesOver: ["pages>50", 50],
    colorPagesOver: ["color>0", 0],
    costOver: ["cost>4.00", 40_000],
    pagesLeftUnder: ["left<20", 20],
    colorPagesLeftUnder: ["color-left<5", 5],
    amountLeftUnder: ["amount-left<2.00", 20_000],
    sources: ["source=Mail,portal", ["mail", "portal"]],
    label: ["label=None", "none"],
    color: ["color=yes", true],
    twoSided: ["DUPLEX=no", false],
    groups: ['group="a, b"', ["a", "b"]],
    departments: ["department=maths", ["maths"]],
    logins: ["user=amelie", ["amelie"]],
    queues: ["queue=exam", ["exam"]],
    printers: ["printer=hall", ["hall"]],
    size: ["size=A3", "a3"],
    format: ["format=image/png", "image/png"],
    title: ['title="*a bill*"', "*a bill*"],
    hours: ["hour=22:00-07:00", { from: "22:00", to: "07:00" }],
  };
  const typed = Object.values(when).map(([text]) => text);
  const { json } = await addRule(box.data, typed.join(" "), "black");
  const stored = Object.entries(when).map(([name, [, value]]) => [name, value]);
  assert.deepEqual(json.rules[0].when, Object.fromEntries(stored));
  for (const wrong of ["pages>x", "pages<5", "source=fax", "label=secret", "hour=9-17", "colour"]) {
    const { stdout, stderr } = await addRule(box.data, wrong, "black");
    assert.match(stdout + stderr, /isn.t a condition/, wrong);
  }
});

test("`quoin rule add` stores an action with its terms, and refuses one without them", async () => {
  await using box = await startTestApi();
  const actions = {
    "two-sided": { do: "two-sided" },
    refuse: { do: "refuse" },
    "ask=Sure?": { do: "ask", message: "Sure?" },
    "watermark-diagonal=Draft": { do: "watermark", message: "Draft", diagonal: true },
    "redirect=hall": { do: "redirect", printer: "hall" },
    "approve=class-head": { do: "approve", approver: { kind: "class-head" } },
    "price=0%": { do: "price", permille: 0 },
    "price=50%": { do: "price", permille: 500 },
  };
  for (const [text, action] of Object.entries(actions))
    assert.deepEqual((await addRule(box.data, "pages>1", text)).json.rules[0].action, action);
  for (const wrong of ["black=yes", "suggest", "mail=", "price=50", "approve=anybody", "constructor"]) {
    const { stdout, stderr } = await addRule(box.data, "pages>1", wrong);
    assert.match(stdout + stderr, /isn.t an action/, wrong);
  }
});
