// Tests set-ups in which a setting and its effect differ: the card, the person's page, the portal and the home page
// must tell the effect.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { z } from "zod";
import type { UserId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { TaskView } from "#features/home/service.ts";
import type { MeView } from "#features/people/routes/me.ts";
import type { UserView } from "#features/people/routes/users.ts";
import type { routes } from "#features/who-may-what/routes.ts";
import { type ServedBox, signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { must } from "#test/daemon/http/safeguards-fixture.ts";
import { addPerson, printAs } from "#test/daemon/state/limits/peopled-sites.ts";
import { createWording } from "#test/daemon/words/wording.ts";
import {
  describeException,
  describeNextPages,
  describePayer,
  describeWinner,
  quotaSentence,
} from "#words/printing/print-terms.ts";

type Answer<Route extends keyof typeof routes> = z.output<(typeof routes)[Route]["answer"]>;
type Step = readonly [route: string, body: object] | ((it: ServedBox) => unknown);

const words = createWording("en");
const person =
  (login: string, change: object = {}, credit = 10_000): Step =>
  ({ box }) =>
    addPerson(box.world, login, { groups: ["G"], ...change }, credit);
const [eve, poorEve, eveInD] = [person("eve"), person("eve", {}, 0), person("eve", { department: "D" })];
const quota = (owner: string, body: object): Step => [`PUT /quotas/${owner}`, body];
const payer = (group: string, pays: string, allowsCredit = true): Step => [
  `PUT /payers/group/${group}`,
  { pays, allowsCredit },
];
const right = (group: string, ticks: object): Step => [`PUT /rights/${group}`, { ticks }];
const rule = (when: object, action: object): Step => ["PUT /rules", { rules: [{ id: "r", when, action }] }];
const budget = (owner: string, unlimited = true): Step => [
  `PATCH /budgets/${owner}`,
  { pays: true, unlimited },
];
const classOfD: Step = ["PUT /groups/G", { department: "D" }];
const insideP: Step = ["PUT /groups/G", { parents: ["P"] }];
const till: Step = ["PUT /tills/desk", {}];
const closedExceptTo = (...whenClosed: string[]): Step => [
  "PUT /establishment",
  { hours: [{ days: [1], from: "08:00", to: "18:00" }], whenClosed },
];
const free = { do: "price", permille: 0 };
const printTwo: Step = ({ box }) => assert.ok(!isRefusal(printAs(box.world, "eve" as UserId, { black: 2 })));

/** Each set-up, with what the pages about the group G and about Eve must say. */
const cases: Readonly<Record<string, readonly [readonly Step[], ...RegExp[]]>> = {
  "a class's card names its department's quota": [
    [budget("department/D"), quota("department/D", { pages: 5 }), classOfD, eveInD],
    /prints on the budget “D”/,
    /Quota shared in “D”: 5 pages a month, at most/,
  ],
  "an empty class's card says what its first member would get": [
    [budget("department/D"), quota("department/D", { pages: 5 }), classOfD, person("eve", { groups: [] })],
    /prints on the budget “D”/,
    /Quota shared in “D”: 5 pages/,
  ],
  "an empty group's card keeps the payer that waits for a department": [
    [payer("G", "department"), person("eve", { groups: [] })],
    /prints on their department's budget/,
    /losses: $/m,
  ],
  "the right to colour has no effect while a rule prints everything in black": [
    [right("G", { "print-color": true }), rule({ groups: ["G"] }, { do: "black" }), eve],
    /losses: right for 1: a rule wins/,
  ],
  "an offer has no effect while a budget pays": [
    [budget("department/D"), quota("group/G", { pages: 5, offered: true }), payer("G", "department"), eveInD],
    /losses: quota for 1: a budget or the establishment already pays/,
    /quotas: $/m,
    /"isIdle":true/,
    /page: D$/m,
  ],
  "offered pages are the way out of an empty budget": [
    [
      budget("department/D", false),
      quota("group/G", { pages: 50, offered: true }),
      person("eve", { department: "D" }, 0),
    ],
    /Can choose to print on their free pages/,
    /You still have free pages. Possible with their free pages/,
    /portal: .*"pages":50/,
  ],
  "a member without a budget is said to pay from credit": [
    [payer("G", "department", false), eve],
    /prints on their own credit/,
    /payer for 1: there is no budget, so credit pays/,
  ],
  "a card names the share that its members may spend of their budget": [
    [
      budget("department/D"),
      ["PATCH /budgets/department/D", { share: { amount: 20_000, span: "month" } }],
      eveInD,
    ],
    /details: share 20000 month$/m,
  ],
  "a card names the gift that its members get, also from another group": [
    [
      ["PUT /grants/G", { amount: 10_000 }],
      ["PUT /grants/P", { amount: 50_000 }],
      person("eve", { groups: ["G", "P"] }),
      person("max"),
    ],
    /details: gift 50000 month 1,gift 10000 month 1$|details: gift 10000 month 1,gift 50000 month 1$/m,
  ],
  "a card says that people who pay from credit may choose their department's budget": [
    [budget("department/D"), payer("G", "credit"), eveInD, person("max")],
    /prints on their own credit/,
    /details: department 1$/m,
  ],
  "a card offers no budget that is kept for other groups": [
    [["PATCH /budgets/department/D", { pays: true, groups: ["P"] }], eveInD],
    /prints on their own credit/,
    /details: $/m,
  ],
  "a member with a payer of their own is an exception, even if they are the only member": [
    [eve, ["PUT /payers/user/eve", { pays: "establishment" }]],
    /prints on their own credit/,
    /except eve: at the establishment's expense/,
  ],
  "a member whose activity pays is counted and named": [
    [payer("G", "establishment"), budget("activity/A"), person("max"), person("eve", { activities: ["A"] })],
    /prints at the establishment's expense/,
    /except eve: on the budget “A”/,
  ],
  "a raised quota says when it begins": [
    [quota("group/G", { pages: 2 }), eve, printTwo, quota("group/G", { pages: 50 })],
    /except eve: the new quota applies from 1 \w+ 20/,
    /"limit":2,"nextLimit":50/,
    /saved: .*"laterFrom":"20\d\d-\d\d-01"/,
    /stopped by: quota/,
  ],
  "a card names the quota that its members have from another group": [
    [quota("group/P", { pages: 5 }), person("eve", { groups: ["G", "P"] })],
    /Quota of “P”: 5 pages a month/,
  ],
  "a small offer is said to win over a large cap": [
    [
      quota("group/G", { pages: 500 }),
      quota("group/P", { pages: 2, offered: true }),
      person("eve", { groups: ["G", "P"] }),
    ],
    /Quota of “P”: 2 pages a month, free/,
    /"offers":true/,
  ],
  "a class inside a group names its own budget": [
    [
      budget("department/D"),
      ["PUT /groups/G", { department: "D", parents: ["P"] }],
      eveInD,
      person("max", { groups: ["P"] }),
    ],
    /prints on the budget “D”/,
    /inherits: quotas,printers$/m,
  ],
  "a card names a department's offer": [
    [quota("department/D", { pages: 3, offered: true }), person("eve", { department: "D" }, 0)],
    /Quota shared in “D”: 3 pages a month, free/,
    /stopped by: nothing/,
  ],
  "the right to print for free is said everywhere": [
    [right("G", { free: true }), eve],
    /prints free of charge/,
    /page: Free$/m,
    /portal: .*"isFree":true/,
  ],
  "an offer of colour alone leaves black pages to credit": [
    [quota("group/G", { color: 2, offered: true }), eve],
    /prints on their own credit/,
    /page: This person.*In colour: on their free pages/,
  ],
  "a person whom a rule lets print for free needs no credit": [
    [rule({ groups: ["G"] }, free), poorEve],
    /stopped by: nothing/,
    /warning: none/,
    /home: $/m,
  ],
  "a rule that refuses everything is an obstacle": [
    [rule({ departments: ["D"] }, { do: "refuse" }), classOfD, eveInD],
    /stopped by: rule, at 0 printers/,
    /warning: rule/,
    /rules: r/,
    /home: 1 rule/,
  ],
  "a rule that refuses one-sided pages is no obstacle": [
    [rule({ twoSided: false }, { do: "refuse" }), eve],
    /stopped by: nothing/,
    /home: $/m,
  ],
  "a free rule for another group silences no warning": [
    [rule({ groups: ["P"] }, free), budget("department/D", false), person("eve", { department: "D" }, 0)],
    /warning: budget/,
    /home: 1 budget/,
  ],
  "a quota below the price of a page is not called zero": [
    [quota("group/G", { amount: 300 }), eve],
    /home: 1 quota, the quota is too small for one page/,
  ],
  "settings that a parent overrules have no effect": [
    [
      insideP,
      eve,
      quota("group/G", { pages: 5 }),
      quota("group/P", { pages: 100 }),
      payer("G", "credit"),
      payer("P", "establishment"),
      right("G", { "print-color": true }),
      right("P", { "print-color": "never" }),
      ["PUT /prices/default", { groups: { G: 2000, P: 500 } }],
    ],
    ...["right", "quota", "payer", "price"].map((about) => new RegExp(`${about} for 1: “P” wins`)),
    /prints at the establishment's expense/,
  ],
  "a rule on titles that names another of a member's groups is announced on all pages": [
    [person("eve", { groups: ["G", "H"] }), rule({ groups: ["h"], title: "*exam*" }, { do: "refuse" })],
    /caveats: limit; limit; limit$/m,
  ],
  "a rule on long documents that names one person is announced on all pages": [
    [eve, rule({ logins: ["eve"], pagesOver: 10 }, { do: "black" })],
    /caveats: limit; limit; limit$/m,
  ],
  "the home page says that a rule may let people without credit print": [
    [poorEve, rule({ format: "image/jpeg" }, free)],
    /caveats: price; price; price$/m,
    /excepted: true/,
  ],
  "a rule for other people is not announced": [
    [eveInD, rule({ departments: ["D"], groups: ["H"], title: "*exam*" }, free)],
    /caveats: ; ; $/m,
  ],
  "a rule that the sentences already follow is not announced": [
    [eve, rule({ groups: ["G"], color: true }, { do: "refuse" })],
    /caveats: ; ; $/m,
  ],
  "opening hours are announced to people who may not print outside them": [
    [eve, closedExceptTo()],
    /caveats: hours; hours; hours$/m,
  ],
  "opening hours are not announced to people who may print outside them": [
    [eve, closedExceptTo("G")],
    /caveats: ; ; $/m,
  ],
  "people who prepay and have no credit raise no alarm": [
    [till, payer("G", "credit"), poorEve],
    /warning: unpaid/,
    /home: $/m,
  ],
  "people who are to prepay but cannot pay in anywhere raise an alarm": [
    [payer("G", "credit"), poorEve],
    /warning: credit/,
    /home: 1 credit/,
  ],
};

async function readPages(it: ServedBox): Promise<string[]> {
  const read = async <T>(route: string, caller = it.socket): Promise<T> => (await must(caller, route)) as T;
  const [card] = (await read<Answer<"GET /api/v1/limits/overview">>("GET /limits/overview?limit=0&include=G"))
    .cards;
  const { nextPages, printers, caveats } =
    await read<Answer<"GET /api/v1/users/{login}/rights">>("GET /users/eve/rights");
  const { standing } = await read<UserView>("GET /users/eve");
  const { offered, isFree, caveats: own } = await read<MeView>("GET /me", await signInBrowser(it, "eve"));
  const { tasks } = await read<{ tasks: TaskView[] }>(
    "GET /inbox",
    await signInBrowser(it, "odile", ["administrator"]),
  );
  const trial = await must(it.socket, "POST /limits/trial", { login: "eve", printer: "hall" });
  assert.ok(card);
  return [
    `prints ${describePayer(words, card.terms.payer)}`,
    `quotas: ${card.terms.quotas.map((each) => quotaSentence(words, each))}`,
    `losses: ${card.losses.map((each) => `${each.about} for ${each.people}: ${describeWinner(words, each)}`)}`,
    ...card.exceptions.map(
      (each) => `except ${each.members?.map(({ name }) => name)}: ${describeException(words, each, 1)}`,
    ),
    `caveats: ${card.caveats}; ${caveats}; ${own}`,
    `excepted: ${tasks.some((task) => task.kind === "blocked" && task.hasExceptions)}`,
    `details: ${card.details.map((each) => Object.values(each).join(" "))}`,
    `inherits: ${card.inherits}`,
    `rules: ${card.rules}`,
    `warning: ${card.obstacle ?? (card.isUnpaid ? "unpaid" : "none")} ${JSON.stringify(card.disagreements)}`,
    `page: ${describeNextPages(words, nextPages).join(" · ")}`,
    `stopped by: ${standing?.obstacle ?? "nothing"}, at ${printers.print} printers`,
    JSON.stringify(await read("GET /quotas/user/eve")),
    `portal: ${JSON.stringify({ offered, isFree })}`,
    `home: ${tasks.flatMap((task) => (task.kind === "blocked" ? `${task.people} ${task.obstacle}, ${words.say(`home.blocked.${task.obstacle}`)}` : []))}`,
    `trial: ${trial["sentence"]} ${trial["summary"]}`,
  ];
}

for (const [name, [steps, ...expected]] of Object.entries(cases))
  test(name, async () => {
    await using it = await startFurnishedApi();
    await must(it.socket, "PUT /departments/D", {});
    let saved = await must(it.socket, "PUT /queues/pages", { mode: "pull", printers: ["hall"] });
    for (const step of steps)
      if (typeof step === "function") step(it);
      else saved = await must(it.socket, ...step);
    const pages = [...(await readPages(it)), `saved: ${JSON.stringify(saved)}`].join("\n");
    for (const pattern of expected) assert.match(pages, pattern);
  });
