// Tests the audit of what the boxes say: a truthful day passes, and each planted lie is reported.
import assert from "node:assert/strict";
import { test } from "node:test";
import { say } from "#words/say.ts";
import { findFalseStatements } from "./audit.ts";
import { type Cause, listLinkCauses, type Members } from "./causes.ts";
import { toClaims, toMail } from "./claims.ts";
import { type Claim, Observations } from "./observations.ts";

const three: Members = { boxes: ["box1", "box2", "box3"], voters: ["box1", "box2", "box3"] };
const two: Members = { boxes: ["box1", "box2"], voters: ["box1"] };
const claim = (code: string, ...boxes: string[]): Claim => ({ code, boxes, sentence: `${code} of ${boxes}` });
const silent = claim("box-silent", "box2");

/** A day at a site, with times in seconds. */
class Day {
  readonly observed = new Observations();
  readonly #members: Members;

  constructor(members = three) {
    this.#members = members;
  }

  /** Plants a lasting fault from second 100 to second `to`. */
  plant(causes: readonly Cause[], sides = 1, to = 200): this {
    const span = { from: 100_000, to: to * 1_000 };
    this.observed.faults.push({ name: "the fault", causes, sides, ...span, held: span });
    return this;
  }

  lose(loss: "off" | "cut", box: string): this {
    return this.plant(listLinkCauses(loss, box, this.#members), loss === "cut" ? 2 : 1);
  }

  stall(from: number, to: number, box?: string): this {
    this.observed.stalls.push({ from: from * 1_000, to: to * 1_000, ...(box && { box }) });
    return this;
  }

  /** The box lists these findings, as its own. */
  read(at: number, box: string, ...found: Claim[]): this {
    const claims = found.map((each) => ({ ...each, boxes: [...each.boxes, box] }));
    this.observed.readings.push({ box, from: at * 1_000, to: at * 1_000, claims });
    return this;
  }

  mail(at: number, about: Claim, isSolved = false): this {
    this.observed.mails.push({ ...about, at: at * 1_000, isSolved });
    return this;
  }

  mailBothEnds(about: Claim): this {
    return this.mail(140, about).mail(240, about, true);
  }

  refuse(of: "documents" | "money", ...times: number[]): this {
    for (const at of times)
      this.observed.intakes.push({ box: "box1", of, at: at * 1_000, refusal: "no room" });
    return this;
  }

  promise(at: number, box: string, promised: number, spendable: number): this {
    this.observed.promises.push({ box, from: at * 1_000, to: at * 1_000, promised, spendable });
    return this;
  }

  audit(): string[] {
    return findFalseStatements(this.observed, this.#members, 600_000);
  }
}

const boxOff = (members = three): Day => new Day(members).lose("off", "box2").mailBothEnds(silent);
const boxCut = (members = three): Day => new Day(members).lose("cut", "box2").mailBothEnds(silent);

const truths: Readonly<Record<string, Day>> = {
  "a box that is off is listed, mailed and solved": boxOff()
    .read(105, "box1")
    .read(150, "box1", silent, claim("cluster-fragile"))
    .read(210, "box3", silent)
    .read(300, "box1"),
  "the others are cut off for a moment when a voter goes": boxOff().read(103, "box1", claim("box-cut-off")),
  "each side of a cut sends a mail": boxCut(two)
    .mailBothEnds(claim("box-cut-off", "box2"))
    .read(150, "box2", claim("box-cut-off"), claim("box-silent", "box1"))
    .promise(150, "box2", 100, 100),
  "a starved box is silent": new Day().stall(50, 53, "box2").read(55, "box1", silent),
  "a box that starves for long is mailed": new Day().stall(100, 130, "box2").mailBothEnds(silent),
  "a machine that hangs notices late": boxOff().stall(101, 140).read(150, "box1"),
  "a box that refuses documents says why": new Day()
    .plant([{ kind: "full disk", box: "box1" }])
    .mailBothEnds(claim("disk-low", "box1"))
    .refuse("documents", 110, 190)
    .read(150, "box1", claim("disk-low")),
  "a single refusal is no state": new Day().refuse("money", 10).read(50, "box1"),
};

for (const [name, day] of Object.entries(truths))
  test(`the audit of statements accepts that ${name}`, () => assert.deepEqual(day.audit(), []));

const noCause = /^an urgent finding should have a cause/;
const lies: Readonly<Record<string, readonly [Day, RegExp]>> = {
  "an outage reads as a broken ledger": [boxCut().read(110, "box2", claim("books-unsound")), noCause],
  "a box is called silent on a quiet day": [new Day().read(50, "box1", silent), noCause],
  "the wrong box is called silent": [boxOff().read(110, "box1", claim("box-silent", "box3")), noCause],
  "a finding outlives its cause": [boxOff().read(230, "box1", silent), noCause],
  "the terminal of a cut-off box is called unserved": [
    boxCut().read(150, "box1", silent, claim("terminal-unserved", "box2")),
    noCause,
  ],
  "the majority calls itself cut off": [boxOff().read(150, "box1", silent, claim("box-cut-off")), noCause],
  "the only main box calls itself cut off": [boxCut(two).read(105, "box1", claim("box-cut-off")), noCause],
  "a stall is blamed for a broken ledger": [
    new Day().stall(50, 53).read(55, "box1", claim("books-unsound")),
    noCause,
  ],
  "one box's stall is blamed for another's silence": [
    new Day().stall(50, 53, "box3").read(55, "box1", silent),
    noCause,
  ],
  "a moment's stall is blamed for a box's silence": [
    new Day().stall(50, 50.3).read(55, "box1", silent),
    noCause,
  ],
  "a box that is off is not listed": [boxOff().read(150, "box1"), /should be listed as box-silent/],
  "a paused box is not listed, and its pings hang": [
    boxOff().stall(100, 200, "box2").read(150, "box1"),
    /should be listed as box-silent/,
  ],
  "a cut-off box does not say so": [boxCut().read(150, "box2"), /should be listed as box-cut-off/],
  ...Object.fromEntries(
    (
      [
        ["full disk", "disk-low"],
        ["wrong clock", "clocks-differ"],
        ["changed ledger", "books-unsound"],
        ["printer off", "printer-unreachable"],
      ] as const
    ).map(([kind, code]) => [
      `the cause "${kind}" is not listed`,
      [
        new Day()
          .plant([{ kind, box: "box2" }])
          .mailBothEnds(claim(code, "box2"))
          .read(190, "box1"),
        new RegExp(`should be listed as ${code}`),
      ],
    ]),
  ),
  "documents are refused without a finding": [
    new Day().refuse("documents", 10, 90).read(50, "box1"),
    /^box1 refused all documents/,
  ],
  "money is refused without a finding": [
    new Day().refuse("money", 10, 90).read(50, "box1"),
    /^box1 refused all money/,
  ],
  "a cut-off box promises the whole credit": [
    boxCut().promise(150, "box2", 5_000, 100),
    /should say that 100 can be spent/,
  ],
  "a lasting fault is not mailed": [
    new Day().plant([{ kind: "printer off" }], 1, 400),
    /should be mailed; no mail came/,
  ],
  "a mail has no cause": [new Day().mailBothEnds(silent), /^a mail should have a cause/],
  "a short stall is blamed for a mail": [
    new Day().stall(130, 131).mailBothEnds(silent),
    /^a mail should have a cause/,
  ],
  "one dead box sends two mails": [boxOff().mailBothEnds(claim("cluster-fragile")), /should send one mail/],
  "a mail is repeated": [
    new Day().lose("cut", "box2").mail(130, silent).mailBothEnds(silent),
    /should be mailed once/,
  ],
  "the end is mailed twice": [boxOff().mail(250, silent, true), /^"Solved" should follow/],
  "the end is mailed before the beginning": [
    new Day().lose("off", "box2").mail(190, silent, true).mailBothEnds(silent),
    /^"Solved" should follow/,
  ],
  "a box that is still off is called solved": [
    new Day().lose("off", "box2").mail(140, silent).mail(170, silent, true),
    /^only what is solved/,
  ],
  "only one side of a cut mails its end": [
    boxCut(two).mail(130, claim("box-cut-off", "box2")),
    /end should be mailed/,
  ],
  "the end is never mailed": [new Day().lose("off", "box2").mail(140, silent), /end should be mailed/],
};

for (const [name, [day, says]] of Object.entries(lies))
  test(`the audit of statements reports that ${name}`, () => {
    const [violation = "nothing", ...others] = day.audit();
    assert.match(violation, says);
    assert.deepEqual(others, []);
  });

test("a mail's subject tells its finding, its boxes and whether it is solved", () => {
  const sentence = say("en", "doctor.box-silent", { name: "box2" });
  const began = { at: 1, isSolved: false, code: "box-silent", boxes: ["box2"], sentence };
  assert.deepEqual(toMail(sentence, 1), began);
  assert.deepEqual(toMail(say("en", "mail.incident.over", { sentence }), 1), { ...began, isSolved: true });
  assert.equal(
    toMail(say("en", "doctor.printer-unreachable", { name: "hall" }), 1).code,
    "printer-unreachable",
  );
  assert.equal(toMail("Greetings", 1).code, "unknown");
});

test("a finding of two boxes is a claim of each, and advice is none", () => {
  const sentence = say("en", "findings.at", { names: "box1, box3", sentence: "Gone." });
  const finding = { code: "box-silent" as const, subject: "box2", sentence, remedy: "", boxes: ["a", "c"] };
  const names = new Map([
    ["a", "box1"],
    ["c", "box3"],
  ]);
  const found = (["needs", "advice"] as const).map((level) => ({ ...finding, level }));
  assert.deepEqual(
    toClaims(found, "box1", names).map(({ boxes }) => boxes),
    [
      ["box1", "box2"],
      ["box2", "box3"],
    ],
  );
});
