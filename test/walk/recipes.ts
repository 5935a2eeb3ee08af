// Prepares the requests that would seldom succeed from their schema alone. A recipe takes the steps that a person
// would take first, and returns a part of the request. The walker draws the rest.

import { dayMs } from "#domain/time-units.ts";
import { dateOf, systemClock } from "#runtime/clock.ts";
import { writeMoneyFile } from "#test/fixtures/money-file.ts";
import type { Chance } from "#test/sim/random.ts";
import { password } from "./callers.ts";
import type { Life } from "./life.ts";
import type { Kind } from "./names.ts";
import type { Answer, Json, Request } from "./steps.ts";
import { cards } from "./values.ts";

/** What a recipe needs of the walker. */
export interface Walking {
  readonly life: Life;
  readonly chance: Chance;
  name(kind: Kind, existing?: number): string;
  send(route: string, input?: Partial<Request>): Promise<Answer>;
  request(route: string, given?: Partial<Request>): Promise<Answer>;
  pickRow(route: string, input?: Partial<Request>, fits?: (row: Json) => boolean): Promise<Json>;
}

/** The values of `row` fill the fields of the same names. */
type Prepared = Partial<Request> & { readonly row?: Json };
type Recipe = (walk: Walking, as: string) => Promise<Prepared> | Prepared;

const reason = "Walk";
const noJob = "01900000-0000-7000-8000-000000000000";

/**
 * Sets up a school as on its first day. These are ordinary steps, so shrinking drops those that a fault does not need.
 */
export async function furnish(walk: Walking): Promise<void> {
  const { send, life } = walk;
  const { folder } = life.site;
  await send("PUT /prices/{price}", { params: { price: "default" }, body: { mono: 500, color: 2_000 } });
  await send("PUT /sites/{name}", { params: { name: "north" } });
  for (const [printer, way] of [
    ["hall", "simulated"],
    ["laser", "folder"],
  ])
    await send("PUT /printers/{printer}", {
      params: { printer },
      body: { uri: `${way}:${folder}/${printer}` },
    });
  const queue = { mode: "pull", printers: ["hall", "laser"], makeDefault: true };
  await send("PUT /queues/{queue}", { params: { queue: "school" }, body: queue });
  await send("PUT /groups/{name}", { params: { name: "pupils" } });
  await send("PUT /departments/{name}", { params: { name: "maths" } });
  for (const [n, login] of ["amelie", "karim", "zoe"].entries()) {
    const units = { groups: ["pupils"], department: "maths", ...(n === 0 && { site: "north" }) };
    await send("POST /users", { body: { login, limited: n < 2, ...units } });
    await send("POST /users/{login}/cards", { params: { login }, body: { number: cards[n] } });
    if (n < 2)
      await send("POST /users/{login}/top-ups", { params: { login }, body: { amount: 50_000, reason } });
  }
  await send("PUT /tills/{till}", { params: { till: "desk" }, body: { paysOut: true, here: true } });
  await send("PATCH /settings", { body: { values: { "visits.open": "true" } } });
}

export async function sendDocument(walk: Walking, sender = walk.name("user", 0.95)): Promise<Json> {
  const pdf = { pages: 1 + walk.chance.below(4), color: walk.chance.is(0.3) };
  const upload = { as: sender, query: { title: "Essay" }, document: pdf };
  // A visitor has no name that a computer could send.
  const sent =
    sender !== "visitor" && walk.chance.is(0.5)
      ? walk.life.take({ sender, pdf })
      : walk.send("POST /me/documents", upload);
  return (await sent).json;
}

const isPersonal = (as: string, walk: Walking): boolean =>
  as === "visitor" ||
  walk.life.site.box.scan("/q/user/").some(({ login, roles }) => login === as && !roles?.length);

/** Returns a waiting job: one of the caller's own, or anybody's for an operator. */
async function findWaitingJob(walk: Walking, as: string): Promise<Json> {
  const isOwn = isPersonal(as, walk);
  const list = () =>
    isOwn ? walk.pickRow("GET /me/jobs", { as }) : walk.pickRow("GET /jobs", { query: { held: "true" } });
  return (walk.chance.is(0.6) && (await list())) || sendDocument(walk, isOwn ? as : undefined);
}

const waitingJob: Recipe = async (walk, as) => ({
  params: { job: (await findWaitingJob(walk, as)).id ?? noJob },
});

/** Releases at the price that the job's page shows. */
const release: Recipe = async (walk, as) => {
  if (walk.life.site.box.scan("/q/reservation/").length > 0 && walk.chance.is(0.5))
    await setTrouble(walk, {});
  const { id: job = noJob } = await findWaitingJob(walk, as);
  const { places = [] } = (await walk.send("GET /jobs/{job}", { params: { job } })).json;
  const {
    printer = "hall",
    price: shown = 0,
    effect,
  }: Json = places.length > 0 ? walk.chance.pick(places) : {};
  return { params: { job }, body: { printer, shown, effect, instead: undefined, code: undefined } };
};

const printedJob: Recipe = async (walk, as) => {
  const query = { ended: "true", printed: "true", ...(isPersonal(as, walk) && { user: as }) };
  const job = (await walk.pickRow("GET /jobs", { query }))?.id ?? noJob;
  return { params: { job }, row: { job } };
};

const setTrouble = (walk: Walking, body: object): Promise<Answer> =>
  walk.send("PUT /kiosk/simulation/printers/{printer}", { as: "kiosk", params: { printer: "hall" }, body });

/** Releases a job at a printer that has just run out of paper. */
const stuckJob: Recipe = async (walk, as) => {
  const params = { job: (await findWaitingJob(walk, as)).id ?? noJob };
  await setTrouble(walk, { trouble: "empty" });
  await walk.send("POST /jobs/{job}/release", { params, body: { printer: "hall" } });
  return { params };
};

const unclaimedJob: Recipe = async (walk) => ({
  params: { job: (await walk.life.take({ sender: "mobile", pdf: { pages: 1 } })).json.id ?? noJob },
});

const jobToApprove = async (walk: Walking, as = walk.name("user", 1)): Promise<Prepared> => {
  const action = { do: "approve", approver: { kind: "person", name: "deputy" } };
  await walk.send("GET /me", { as: "deputy" });
  await walk.send("PUT /rules", { body: { rules: [{ id: "long", when: { pagesOver: 4 }, action }] } });
  const { id: job = noJob } = (await walk.life.take({ sender: as, pdf: { pages: 5 } })).json;
  return { as, params: { job }, body: { printer: "hall" } };
};

const askedApproval: Recipe = async (walk) => {
  await walk.send("POST /me/jobs/{job}/approval", await jobToApprove(walk));
  const { job = noJob, number } = (await walk.pickRow("GET /print-approvals")) ?? {};
  return { as: "deputy", params: { job }, body: { number } };
};

/** Takes a row of a list, and first tries to add one if there is none that fits. */
const fromList =
  (
    list: string,
    add: string | undefined,
    toRequest: (row: Json) => Prepared,
    fits?: (row: Json) => boolean,
  ): Recipe =>
  async (walk, as) => {
    const caller = list.includes("/me/") ? { as } : {};
    let row = await walk.pickRow(list, caller, fits);
    if (!row && add) {
      await walk.request(add, add.includes("/me/") ? caller : {});
      row = await walk.pickRow(list, caller, fits);
    }
    return row ? { row, ...toRequest(row) } : {};
  };

/** Sends another request first, with the same parameters. */
const after =
  (route: string, body?: object): Recipe =>
  async (walk, as) => {
    if (walk.chance.is(0.3)) return {};
    await walk.request(route, { ...(route.includes("/me/") && { as }), body });
    const { params } = walk.life.lastRequest ?? {};
    return { params };
  };

/** Half of the time, adds a thing that nothing uses, so that its removal can succeed. */
const unused =
  (route: string, parameter: string, kind: Kind): Recipe =>
  async (walk) => {
    if (walk.chance.is(0.5)) return {};
    const params = { [parameter]: walk.name(kind, 0) };
    await walk.request(route, { params });
    return { params };
  };

const addCopier = async (walk: Walking, body: object): Promise<{ params: Json }> => {
  const params = { copier: walk.name("copier", 0.5) };
  await walk.send("PUT /copiers/{copier}", {
    params,
    body: { address: `simulated:${walk.chance.below(1_000)}`, ...body },
  });
  return { params };
};

const openTill = async (walk: Walking): Promise<{ params: Json }> => {
  const params = { till: walk.name("till", 0.95) };
  const till = await walk.pickRow("GET /tills", {}, ({ name }) => name === params.till);
  if (till && !till.open)
    await walk.send("POST /tills/{till}/opening", { params, body: { float: till.held.cash || 100_000 } });
  return { params };
};

const tillLine =
  (act: string, toRequest: (line: Json) => Prepared): Recipe =>
  async (walk) => {
    const input = await openTill(walk);
    await walk.request(
      act === "difference" ? "POST /tills/{till}/count" : "POST /tills/{till}/payments",
      input,
    );
    const line = await walk.pickRow("GET /tills/{till}/lines", input, (each) =>
      act === "difference" ? each.act === act : each.receipt,
    );
    return { ...input, ...(line && toRequest(line)) };
  };

const voucherCode: Recipe = async (walk) => {
  const { codes = [] } = (await walk.request("POST /vouchers", { body: { count: 2 } })).json;
  return { body: { code: codes[0] } };
};

const people =
  (prepare: (walk: Walking, params: Json) => Promise<unknown>, list: string): Recipe =>
  async (walk) => {
    if (walk.chance.is(0.5)) await prepare(walk, { login: walk.name("user", 1) });
    const row = await walk.pickRow(list);
    return row ? { body: { people: [{ id: row.id, amount: row.amount }] } } : {};
  };

const closeAccount = (walk: Walking, params: Json) => walk.send("DELETE /users/{login}", { params });

function listPeople({ chance, name }: Walking): Prepared {
  const cells: Readonly<Record<string, () => string>> = {
    name: () => chance.pick(["Amélie Roy", "Karim Ben", "Zoé Lu"]),
    department: () => name("department", 0.6),
    groups: () => name("group", 0.6),
    activities: () => name("activity", 0.6),
    site: () => name("site"),
    card: () => chance.pick(cards),
    pin: () => "4071",
    credit: () => chance.pick(["2.50", "0", "-1.00"]),
  };
  const columns = Object.keys(cells).filter(() => chance.is(0.35));
  const logins = [...new Set([name("user", 0.5), name("user", 0.5), name("user", 0.5)])];
  const rows = logins.map((login) => [login, ...columns.map((column) => cells[column]?.())]);
  const query = { creditAs: "carried-over", sheet: undefined, headerRow: undefined, from: undefined };
  return { query, document: [["login", ...columns], ...rows].map((row) => row.join(";")).join("\n") };
}

const listAccounts: Recipe = ({ name }) => ({
  document: `account;balance;users\n${name("activity", 0.5)};10.00;${name("user")}`,
});
const listVouchers: Recipe = ({ chance }) => ({ document: `code;amount\nOLD${chance.below(9)}X100007919;5` });

/** `GET /budgets` lists the quotas first, so this reads the state. */
const existingBudget: Recipe = async (walk) => {
  const read = (): Json[] => walk.life.site.box.scan("/q/budget/").map(({ owner }) => owner);
  if (read().length === 0) await walk.request("PATCH /budgets/{kind}/{name}", { body: { pays: true } });
  const { kind = "department", name = "maths" } = read().length > 0 ? walk.chance.pick(read()) : {};
  return walk.chance.is(0.9) ? { params: { kind, name } } : {};
};

const ownBudget: Recipe = async (walk, as) => {
  const { params = { kind: "department", name: "maths" } } = await existingBudget(walk, as);
  const folder = params.kind === "activity" ? "activities" : "departments";
  await walk.send(`PUT /${folder}/{name}`, { params: { name: params.name }, body: { manager: as } });
  return { params };
};

const closedMonth: Recipe = async (walk) => {
  const { closable, month } = (await walk.send("GET /budget-statements")).json;
  if (closable && !month) await walk.send("PUT /closed-months/{month}", { params: { month: closable } });
  return (month ?? closable) ? { params: { month: month ?? closable } } : {};
};

const statement: Recipe = async (walk, as) => {
  await closedMonth(walk, as);
  const row = await walk.pickRow("GET /budget-statements");
  if (row && isPersonal(as, walk))
    await walk.send(`PUT /${row.kind === "activity" ? "activities" : "departments"}/{name}`, {
      params: { name: row.name },
      body: { manager: as },
    });
  return row ? { params: { number: row.number } } : {};
};

const order =
  (list: string, ...states: string[]): Recipe =>
  async (walk, as) => {
    const customer = list.includes("/me/") ? { as } : {};
    const find = () => walk.pickRow(list, customer, ({ state }) => states.includes(state));
    let row = await find();
    if (!row) {
      await (states.includes("asked")
        ? walk.request("POST /me/orders", customer)
        : walk.request(states.includes("quoted") ? "PUT /orders/{order}/quote" : "PUT /me/orders/{order}"));
      row = await find();
    }
    return row ? { params: { order: row.id }, row } : {};
  };

const acceptQuote: Recipe = async (walk, as) => {
  const { params } = await order("GET /me/orders", "asked", "quoted")(walk, as);
  if (!params) return {};
  const price = walk.chance.pick([500, 2_500]);
  await walk.send("PUT /orders/{order}/quote", { params, body: { price } });
  return walk.chance.is(0.8) ? { params, body: { price } } : { params };
};

const leaseTerms = ({ life: { site } }: Walking) => ({
  starts: site.dayOf(site.now - 400 * dayMs),
  ends: site.dayOf(site.now + 400 * dayMs),
});
const leased = async (walk: Walking): Promise<{ params: Json }> => {
  const params = { printer: walk.name("printer", 1) };
  await walk.request("PUT /leases/{printer}", { params });
  return { params };
};
const invoiced: Recipe = async (walk) => {
  const { params } = await leased(walk);
  const { id = "none" } = (await walk.request("POST /leases/{printer}/invoices", { params })).json;
  return { params: { ...params, invoice: id } };
};

const ownTerminal: Recipe = ({ life }) => ({ params: { terminal: life.site.box.core.config.box.name } });
const secondReader: Recipe = async (walk, as) => {
  const { params } = await ownTerminal(walk, as);
  await walk.send("POST /terminals/{terminal}/devices", { params, body: { driver: "simulated-reader" } });
  return { params: { ...params, device: "simulated-reader-2" } };
};
const atTerminal: Recipe = async (walk) => {
  await walk.send("POST /kiosk/card", { as: "kiosk", body: { number: walk.chance.pick(cards) } });
  return {};
};
/** Amélie sends a document, shows her card, and opens the document's options. */
const openedAtTerminal: Recipe = async (walk) => {
  const touch = (touch: Json) => walk.send("POST /kiosk/touch", { as: "kiosk", body: { touch } });
  const { id: job = noJob } = await sendDocument(walk, "amelie");
  await touch({ on: "leave" });
  await walk.send("POST /kiosk/card", { as: "kiosk", body: { number: cards[0] } });
  await touch({ on: "options", job });
  return { params: { job } };
};
const visitor: Recipe = () => ({ as: "visitor" });

const source =
  (name: string, body: object): Recipe =>
  async (walk) => {
    await walk.send("PUT /sources/{source}", { params: { source: name }, body });
    return { params: { source: name } };
  };
const pushedSource = source("pushed", { scim: {} });
const listSource = source("registry", { list: { file: "people.csv" } });
const readList: Recipe = async (walk, as) => {
  await walk.request("POST /sources/{source}/file");
  return listSource(walk, as);
};

/** Settings that take effect at once, and neither shut callers out nor name a host. */
const settingChoices: Readonly<Record<string, readonly string[]>> = {
  "visits.open": ["true", "true", "false"],
  "visits.keepHours": ["1 h", "2 d"],
  "visits.group": ["pupils", "choir", ""],
  "visits.queue": ["school", "staff-room", ""],
  "visits.offered": ["true", "false"],
  "spool.holdHours": ["2 h", "40 d"],
  "spool.keepPrintedHours": ["0", "2 h"],
  "messages.lowCreditHundredths": ["0", "500"],
};

const undoable = [
  "PATCH /users/{login}",
  "PUT /prices/{price}",
  "PUT /rules",
  "DELETE /queues/{queue}",
  "DELETE /printers/{printer}",
];

const forRoutes = (routes: string, recipe: Recipe): Record<string, Recipe> =>
  Object.fromEntries(routes.split(/,\s+/).map((route) => [route, recipe]));

export const recipes: Readonly<Record<string, Recipe>> = {
  ...forRoutes("POST /jobs/{job}/release, POST /me/jobs/{job}/release", release),
  ...forRoutes(
    `PATCH /me/jobs/{job}, DELETE /me/jobs/{job}, POST /me/jobs/{job}/keep, GET /me/jobs/{job}/ways,
     GET /me/jobs/{job}/picture, DELETE /jobs/{job}, POST /jobs/{job}/keep, POST /jobs/{job}/queue`,
    waitingJob,
  ),
  ...forRoutes("PUT /jobs/{job}/refund, POST /me/refund-requests", printedJob),
  // Most jobs of a life have been refunded or moved before.
  "PUT /jobs/{job}/payer": async (walk, as) => {
    if (walk.chance.is(0.5)) await walk.request("POST /jobs/{job}/release");
    const body = walk.chance.is(0.5)
      ? { activity: walk.name("activity", 0.9), purse: undefined, login: undefined }
      : { activity: undefined };
    return { ...(await printedJob(walk, as)), body };
  },
  "POST /jobs/{job}/activity": async (walk, as) => {
    const { id: job = noJob, login = "nobody" } = await findWaitingJob(walk, as);
    const activity = walk.name("activity", 0.9);
    if (walk.chance.is(0.7))
      await walk.send("PATCH /users/{login}", { params: { login }, body: { activities: [activity] } });
    return { params: { job }, body: { activity } };
  },
  ...forRoutes(
    "POST /jobs/{job}/stop, POST /me/jobs/{job}/stop, POST /jobs/{job}/rest, POST /me/jobs/{job}/rest",
    stuckJob,
  ),
  ...forRoutes("POST /jobs/{job}/assignment, POST /me/unclaimed/{job}", unclaimedJob),
  ...forRoutes("POST /me/approvals/{job}, POST /print-approvals/{job}", askedApproval),
  "POST /me/jobs/{job}/approval": jobToApprove,
  "GET /me/quote": async (walk, as) => ({ query: { jobs: (await findWaitingJob(walk, as)).id } }),
  "GET /printers/{printer}/rerouting": async (walk, as) => {
    await stuckJob(walk, as);
    await walk.life.take({ passMs: 0 });
    return { as: "administrator", params: { printer: "hall" } };
  },
  "POST /printers/acts": (walk) => ({
    body: { printers: ["hall", "laser"], copyFrom: walk.name("printer", 0.9) },
  }),
  "POST /printers/{printer}/rerouting": async (walk, as) => ({
    params: { printer: "hall" },
    body: { to: "laser", jobs: [(await stuckJob(walk, as)).params.job] },
  }),
  // These wait for the paper, so they go to a printer that cannot stop.
  ...forRoutes("POST /printers/{printer}/test-page, POST /printers/{printer}/calibration", async (walk) => {
    const printer = "tested";
    const body = { uri: `folder:${walk.life.site.folder}/pages` };
    await walk.send("PUT /printers/{printer}", { params: { printer }, body });
    return { params: { printer } };
  }),
  "GET /kiosk/jobs/{job}/preview": openedAtTerminal,
  "GET /me/jobs/{job}/preview": async (walk, as) => ({
    ...(await waitingJob(walk, as)),
    query: { printer: "hall" },
  }),
  "PUT /kiosk/simulation/printers/{printer}": () => ({ params: { printer: "hall" } }),
  "GET /kiosk/simulation/sides/{side}": async (walk, as) => ({
    params: { side: (await walk.pickRow("GET /kiosk/simulation", { as }))?.sides?.[0]?.id ?? "none" },
  }),
  ...forRoutes("POST /me/orders, GET /me/order-trial", async (walk, as) => {
    await walk.send("PUT /print-room", { body: { open: true, papers: [], bindings: [] } });
    return { row: { job: (await findWaitingJob(walk, as)).id } };
  }),
  "PUT /orders/{order}/quote": order("GET /orders", "asked", "quoted"),
  ...forRoutes("GET /orders/{order}/file, GET /orders/{order}/picture", async (walk, as) => ({
    ...(await order("GET /orders", "asked", "quoted", "accepted")(walk, as)),
    as: "print-room",
  })),
  "GET /me/orders/{order}/file": order("GET /me/orders", "asked", "quoted", "accepted"),
  "PUT /me/orders/{order}": acceptQuote,
  "PUT /orders/{order}/state": order("GET /orders", "accepted", "printed"),
  "PUT /refund-requests/{reservation}": fromList(
    "GET /refund-requests",
    "POST /me/refund-requests",
    ({ reservation }) => ({ params: { reservation } }),
  ),
  "GET /me/receipt": fromList("GET /me/statement", undefined, ({ id }) => ({ query: { of: id } })),
  "POST /print-logs": ({ name, chance, life }) => {
    const [, day, month, year, time] = dateOf(life.site.now).toUTCString().split(" ");
    const print = `${name("printer")} ${name("user")} ${chance.below(99)} [${day}/${month}/${year}:${time} +0000]`;
    return { document: `${print} total 1 - localhost Notes A4 one-sided` };
  },

  "POST /users": ({ name }) => ({ body: { login: name("user", 0.1) } }),
  "PATCH /users/{login}": ({ chance, name }) =>
    chance.is(0.1) ? { body: { login: name("user", 0.1) } } : {},
  "DELETE /users/{login}/data": after("DELETE /users/{login}"),
  "POST /users/{login}/cards/remove": after("POST /users/{login}/cards", { number: cards[3] }),
  "DELETE /queue-tokens/{token}": async (walk) => ({
    params: { token: (await walk.request("POST /users/{login}/queue-tokens")).json.token ?? "none" },
  }),
  "DELETE /me/addresses/{address}": fromList(
    "GET /me/addresses",
    "POST /me/addresses",
    ({ id = "none" }) => ({ params: { address: id } }),
  ),
  "POST /session": ({ name }) => ({ body: { login: name("user"), password, code: undefined } }),
  "PUT /me/password": () => ({ body: { before: password } }),
  "POST /session/recovery": async (walk) => ({
    body: { code: (await walk.send("POST /me/recovery-code", { as: "deputy" })).json.code },
  }),
  "POST /me/recovery-code": () => ({ as: "deputy" }),
  "POST /recovery-code": () => ({ body: { login: "administrator" } }),
  ...forRoutes(
    "POST /imports, POST /imports/preview, POST /school-year, POST /school-year/preview",
    listPeople,
  ),
  "DELETE /imports/{import}": async (walk) => {
    const { imports = [] } = (await walk.send("GET /imports", {})).json;
    if (imports.length === 0) await walk.request("POST /imports", {});
    return imports[0] ? { params: { import: imports[0].id } } : {};
  },
  ...forRoutes("POST /imports/accounts, POST /imports/accounts/preview", listAccounts),
  "POST /imports/recognition": listAccounts,
  ...forRoutes("POST /imports/money, POST /imports/money/preview", () => ({ document: writeMoneyFile() })),
  ...forRoutes("POST /sources/{source}/token, POST /sources/{source}/sample", pushedSource),
  "DELETE /sources/{source}/token": after("POST /sources/{source}/token"),
  "PUT /sources/{source}": ({ chance }) => ({
    body: chance.pick([
      { scim: {}, list: undefined },
      { list: { file: "people.csv" }, scim: undefined },
    ]),
  }),
  "POST /sources/{source}/file": async (walk, as) => ({
    ...(await listSource(walk, as)),
    document: listPeople(walk).document as string,
    query: { creditAs: "carried-over" },
  }),
  ...forRoutes("POST /sources/{source}/preview, POST /sources/{source}/runs", readList),
  // Only an OpenID Connect service keeps a secret.
  "PUT /sign-in-services/{service}": () => ({
    body: { kind: "cas", address: "https://nowhere.invalid/cas", secret: undefined },
  }),
  "DELETE /scanning/scanners/{scanner}": after("PUT /scanning/scanners/{scanner}"),
  "DELETE /sign-in-services/{service}": after("PUT /sign-in-services/{service}"),
  ...forRoutes("GET /me/visit, PATCH /me/visit, GET /me/visit/receipt", visitor),
  "POST /me/visit/voucher": async (walk) => {
    const { login = "none" } = (await walk.send("GET /me", { as: "visitor" })).json;
    await walk.send("POST /tills/{till}/payments", {
      ...(await openTill(walk)),
      body: { login, amount: 10_000 },
    });
    return { as: "visitor" };
  },
  "POST /tills/{till}/vouchers": async (walk) => ({
    body: { code: (await walk.request("POST /me/visit/voucher")).json.code, copier: undefined },
    ...(await openTill(walk)),
  }),

  ...forRoutes("POST /tills/{till}/payments, POST /tills/{till}/payouts", openTill),
  "POST /tills/{till}/deposits": async (walk) => ({ ...(await openTill(walk)), body: { cash: 500 } }),
  "POST /tills/{till}/count": async (walk) => ({
    ...(await openTill(walk)),
    body: { cash: walk.chance.pick([90_000, 100_000]) },
  }),
  ...forRoutes(
    "POST /tills/{till}/reversals, POST /tills/{till}/receipts",
    tillLine("payment", ({ id }) => ({ body: { payment: id } })),
  ),
  "GET /tills/{till}/receipts": tillLine("payment", ({ receipt }) => ({ query: { receipt } })),
  "POST /tills/{till}/explanations": tillLine("difference", ({ line }) => ({ body: { line } })),
  ...forRoutes("POST /users/{login}/vouchers, POST /me/vouchers", voucherCode),
  ...forRoutes("POST /vouchers/preview, POST /vouchers/file", listVouchers),
  ...forRoutes(
    "GET /vouchers/{batch}/sheets, DELETE /vouchers/{batch}",
    fromList("GET /vouchers", "POST /vouchers", ({ id }) => ({ params: { batch: id } })),
  ),
  "POST /pay-outs": people(closeAccount, "GET /pay-outs"),
  "POST /debts/settlements": people(async (walk, params) => {
    await walk.send("PATCH /users/{login}", { params, body: { limited: false } });
    await walk.send("POST /users/{login}/adjustments", { params, body: { amount: -60_000, reason } });
    await closeAccount(walk, params);
  }, "GET /debts"),
  "POST /me/transfers/receiver": async (walk) => {
    await walk.send("PUT /transfers", { body: { open: true } });
    return {};
  },
  "POST /me/transfers": async (walk) => {
    await walk.send("PUT /transfers", { body: { open: true } });
    return {};
  },
  "PUT /approvals": ({ chance }) => ({
    body: chance.is(0.5) ? { amount: 0, people: 0 } : { amount: 200_000, people: 20 },
  }),
  "POST /approvals/{act}": async (walk) => {
    await walk.send("GET /me", { as: "deputy" });
    await walk.send("PUT /approvals", { body: { amount: 200_000, people: 20 } });
    await walk.request("POST /users/{login}/top-ups", { as: "administrator", body: { amount: 300_000 } });
    const act = await walk.pickRow("GET /approvals", {}, ({ state }) => state === "waiting");
    return { as: "deputy", params: { act: act?.id ?? "none" } };
  },
  "POST /top-ups/reversals": async (walk) => {
    await walk.request("POST /users/acts", { body: { what: { act: "top-up", amount: 500, reason } } });
    return { body: { key: `walk-step-${walk.life.steps.length}`, users: walk.life.lastRequest?.body.users } };
  },
  "POST /prices/preview": () => ({ document: "name;black;colour\ndefault;0.05;0.20" }),
  "PUT /prices/{price}": ({ chance }) =>
    chance.is(0.7) ? { body: { mono: chance.pick([0, 300, 500]), color: 2_000 } } : {},
  ...forRoutes(
    `GET /budgets/{kind}/{name}, DELETE /budgets/{kind}/{name}, POST /budgets/{kind}/{name}/allocations,
     GET /budgets/{kind}/{name}/use, PUT /budgets/{kind}/{name}/members/{login}, DELETE /budgets/{kind}/{name}/members/{login}`,
    existingBudget,
  ),
  ...forRoutes(
    `GET /me/budgets/{kind}/{name}/use, PUT /me/budgets/{kind}/{name}/members/{login},
     DELETE /me/budgets/{kind}/{name}/members/{login}`,
    ownBudget,
  ),
  "POST /budgets/{kind}/{name}/from-quota": async (walk) => {
    const params = { kind: "activity", name: walk.name("activity", 0.5) };
    await walk.send("PUT /quotas/{kind}/{name}", { params, body: { amount: 10_000 } });
    return { params };
  },
  ...forRoutes(
    "DELETE /quotas/{kind}/{name}, POST /quotas/{kind}/{name}/reset",
    after("PUT /quotas/{kind}/{name}", { pages: 6 }),
  ),
  "PUT /closed-months/{month}": async (walk) => {
    const { closable } = (await walk.send("GET /budget-statements")).json;
    return closable ? { params: { month: closable } } : {};
  },
  ...forRoutes("GET /closed-months/{month}/journal, GET /closed-months/{month}/entries", closedMonth),
  "GET /closed-months/{month}/entries/file": async (walk, as) => {
    await walk.send("PATCH /bookkeeping", { body: { preset: "general" } });
    return closedMonth(walk, as);
  },
  ...forRoutes("GET /budget-statements/{number}/file, GET /me/budget-statements/{number}/file", statement),
  "PUT /leases/{printer}": (walk) => ({
    body: { ...leaseTerms(walk), rent: 4_500_000, blackPerThousand: 38_500 },
  }),
  ...forRoutes("GET /leases/{printer}, DELETE /leases/{printer}, GET /leases/{printer}/invoices", leased),
  "POST /leases/{printer}/invoices": async (walk) => ({
    ...(await leased(walk)),
    body: { from: leaseTerms(walk).starts, to: walk.life.site.dayOf(), black: { clicks: 1_500 } },
  }),
  "POST /leases/{printer}/invoices/preview": async (walk) => ({
    ...(await leased(walk)),
    document: "Printer;Black;Colour\nhall;27000;4210",
  }),
  ...forRoutes(
    "GET /leases/{printer}/invoices/{invoice}/file, DELETE /leases/{printer}/invoices/{invoice}",
    invoiced,
  ),

  "PUT /copiers/{copier}": ({ chance }) =>
    chance.is(0.7)
      ? { body: { address: "simulated:one", interface: chance.pick(["codes", "counters"]) } }
      : {},
  ...forRoutes(
    "POST /terminals/{terminal}/card, POST /terminals/{terminal}/keys, GET /terminals/{terminal}/screen, POST /terminals/{terminal}/coins",
    ownTerminal,
  ),
  ...forRoutes(
    "POST /kiosk/keys, POST /kiosk/touch, POST /kiosk/coins, POST /kiosk/coins/return, POST /kiosk/activity",
    atTerminal,
  ),
  ...forRoutes(
    "GET /copiers/{copier}/codes, DELETE /copiers/{copier}, POST /copiers/{copier}/codes",
    async (walk) => {
      const document = `User,Copier Black & White\n40719253,${walk.chance.below(9)}\n`;
      return { ...(await addCopier(walk, { interface: "codes" })), as: "administrator", document };
    },
  ),
  "PUT /copiers/{copier}/panel": (walk) => addCopier(walk, { interface: "counters" }),
  ...forRoutes(
    "GET /copiers/{copier}/panel, DELETE /copiers/{copier}/panel",
    after("PUT /copiers/{copier}/panel"),
  ),
  "PUT /plain-printing/devices/{address}": () => ({ params: { address: "192.0.2.9" } }),
  "DELETE /plain-printing/devices/{address}": after("PUT /plain-printing/devices/{address}"),
  "PUT /reader-profiles/{profile}": () => ({ body: { form: { reverse: true } } }),
  "DELETE /reader-profiles/{profile}": after("PUT /reader-profiles/{profile}"),
  "PATCH /terminals/{terminal}/devices/{device}": async (walk, as) => ({
    ...(await secondReader(walk, as)),
    // A reader has no address and no options, which most drawn requests name.
    ...(walk.chance.is(0.5) && { body: { profile: null, address: undefined, options: undefined } }),
  }),
  "DELETE /terminals/{terminal}/devices/{device}": secondReader,
  "DELETE /prices/{price}": unused("PUT /prices/{price}", "price", "price"),
  "DELETE /queues/{queue}": unused("PUT /queues/{queue}", "queue", "queue"),
  "DELETE /printers/{printer}": unused("PUT /printers/{printer}", "printer", "printer"),
  "DELETE /tills/{till}": unused("PUT /tills/{till}", "till", "till"),
  "DELETE /groups/{name}": unused("PUT /groups/{name}", "name", "group"),
  "DELETE /departments/{name}": unused("PUT /departments/{name}", "name", "department"),
  "DELETE /activities/{name}": unused("PUT /activities/{name}", "name", "activity"),
  "DELETE /sites/{name}": unused("PUT /sites/{name}", "name", "site"),
  "DELETE /grants/{group}": after("PUT /grants/{group}"),
  "PUT /rights/{group}": ({ chance }) => ({
    body: { printerGroup: undefined, [chance.pick(["printer", "printers"])]: undefined },
  }),
  "POST /nightly-backup/run": after("PUT /nightly-backup"),
  "GET /cluster": () => ({ query: { contents: undefined } }),
  "GET /report-files/{file}": async (walk) => {
    const body = { report: "users", as: "csv" };
    const { id: file = "none" } = (await walk.send("POST /report-files", { body })).json;
    const isReady = ({ id, isReady }: Json): boolean => id === file && isReady;
    for (let looks = 0; looks < 10 && !(await walk.pickRow("GET /report-files", {}, isReady)); looks++)
      await systemClock.sleep(200);
    return { as: "administrator", params: { file } };
  },
  "DELETE /report-mails/{mail}": fromList("GET /report-mails", "POST /report-mails", ({ id }) => ({
    params: { mail: id },
  })),
  "POST /webhooks/{hook}/send": fromList("GET /webhooks", "POST /webhooks", ({ id }) => ({
    params: { hook: id },
  })),
  "POST /undo": async (walk, as) => {
    await walk.request(walk.chance.pick(undoable), { as });
    return { body: { act: undefined } };
  },
  "DELETE /locks/{kind}/{name}": async (walk) => {
    const body = { code: "AAAA-BBBB-CCCC-DDDD" };
    for (let tries = 0; tries < 6; tries++)
      await walk.request("POST /session/recovery", { as: "stranger", body });
    const { kind, name } = (await walk.pickRow("GET /locks", {}, ({ person }) => !person)) ?? {};
    return name ? { params: { kind, name } } : {};
  },
  "DELETE /users/{login}/locks": async (walk) => {
    const body = { login: walk.name("user", 1), password: "not the password" };
    for (let tries = 0; tries < 6; tries++) await walk.send("POST /session", { as: "stranger", body });
    return { params: { login: body.login } };
  },
  "POST /kiosk": async (walk, as) => ({
    body: {
      token: (await walk.send("POST /terminals/{terminal}/screens", await ownTerminal(walk, as))).json.token,
    },
  }),
  "POST /terminals/{terminal}/devices": () => ({ body: { driver: "simulated-reader", address: undefined } }),
  "POST /print-servers/windows/preview": () => ({
    document: "Name,PortName,DriverName,Shared\nhall,LPT1:,Generic,True",
  }),
  "PUT /nightly-backup": ({ life }) => ({ body: { folder: life.site.folder, passphrase: password } }),
  "PATCH /settings": ({ chance }) => {
    const [name, values] = chance.pick(Object.entries(settingChoices));
    return { body: { values: { [name]: chance.pick(values) } } };
  },
};
