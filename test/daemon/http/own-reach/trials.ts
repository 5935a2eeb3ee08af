// A valid request for each route that admits the administrator of one site or department. They are sent in this
// order, so a request may use what an earlier one made.
import { voucherIndex } from "#features/vouchers/index.ts";
import { testStart } from "#test/fakes/clock.ts";
import { removalTrials, setUpTrials } from "./set-up-trials.ts";
import { stagedTrials } from "./staged-trials.ts";
import type { ShortName, Side, Trial, Trials } from "./trial.ts";

const all = (names: readonly ShortName[], trial: (side: Side) => Trial): Trials =>
  Object.fromEntries(names.map((name) => [name, trial]));
const plain = (): Trial => ({});
const send = (body: object) => (): Trial => ({ body });
const reason = "agreed";
const sum = { amount: 100, reason };
const endsAt = testStart + 7 * 86_400_000;
const until = new Date(endsAt).toISOString().slice(0, 10);
const ofPerson = ({ login }: Side): Trial => ({ params: { kind: "user", name: login } });
const ofBudget = ({ department }: Side): Trial => ({
  params: { kind: "department", name: department },
  only: "departments",
});
const ofPrinter = (): Trial => ({ only: "sites" });
const ofNewJob = (side: Side): Trial => ({ params: { job: side.holdJob() } });
const listOf = ({ login, site, department }: Side): string =>
  `login,site,department,comment\n${login},,,listed\n${login}-new,${site},${department},\n`;

const peopleTrials: Trials = {
  "POST /users": ({ login, site, department }) => ({ body: { login: `${login}-2`, site, department } }),
  "POST /guests": ({ site, department }) => ({ body: { endsAt, site, department } }),
  "POST /search": () => ({ body: { search: "o" }, isOwn: true }),
  "PATCH /users/{login}": send({ comment: "changed", groups: ["pupils"], activities: ["choir"] }),
  "POST /undo": async ({ asAdministrator, login }) => {
    await asAdministrator(`PATCH users/${login}`, { comment: "a mistake" });
    return { body: {}, isOwn: true };
  },
  ...all(["POST /slips/preview", "POST /slips"], ({ login }) => ({ body: { logins: [`${login}-2`] } })),
  ...all(["POST /users/{login}/cards", "POST /users/{login}/cards/remove"], ({ digits }) => ({
    body: { number: `FE${digits}` },
  })),
  "POST /users/{login}/join": async ({ asAdministrator, login, site, department }) => {
    await asAdministrator("POST users", { login: `${login}-twin`, site, department });
    return { params: { login: `${login}-twin` }, body: { into: login } };
  },
  "GET /users/{login}/cards": plain,
  "DELETE /users/{login}/cards/{card}": (side) => ({
    params: { card: side.answerOf("GET /users/{login}/cards").cards[0].id },
  }),
  "PUT /users/{login}/code": ({ digits }) => ({ body: { code: digits } }),
  "PUT /users/{login}/pin": send({ pin: "407192" }),
  "PUT /users/{login}/password": send({ password: "another long phrase" }),
  "POST /users/{login}/queue-tokens": send({ queue: "main" }),
  "DELETE /queue-tokens/{token}": (side) => ({
    params: { token: side.answerOf("POST /users/{login}/queue-tokens").token },
  }),
  "PUT /users/{login}/delegations/{to}": ({ colleague }) => ({ params: { to: colleague }, body: { until } }),
  "DELETE /users/{login}/delegations/{to}": ({ colleague }) => ({ params: { to: colleague } }),
  ...all(["POST /users/acts/preview", "POST /users/acts"], (side) => ({
    body: { users: [side.answerOf("POST /users").id], what: { act: "close" } },
  })),
  ...all(["POST /imports/preview", "POST /imports"], (side) => ({ raw: listOf(side) })),
  "DELETE /imports/{import}": (side) => ({ params: { import: side.answerOf("POST /imports").id } }),
  ...all(["POST /school-year/preview", "POST /school-year"], (side) => ({
    query: "group=pupils",
    raw: listOf(side),
  })),
  "DELETE /users/{login}": ({ login }) => ({ params: { login: `${login}-new` } }),
  "DELETE /users/{login}/data": (side) => ({ params: { login: side.answerOf("POST /guests").user.login } }),
  ...all(
    [
      "POST /users/{login}/confirmation",
      "DELETE /users/{login}/second-factor",
      "DELETE /users/{login}/locks",
      "DELETE /users/{login}/browsers",
      "DELETE /users/{login}/sign-in-services",
    ],
    plain,
  ),
  "PUT /sites/{name}": ({ site, login }) => ({
    params: { name: site },
    body: { manager: login },
    only: "sites",
  }),
  "PUT /departments/{name}": (side) => ({ ...ofBudget(side), body: { manager: side.login } }),
  "GET /sites/{name}": ({ site }) => ({ params: { name: site } }),
  "GET /departments/{name}": ({ department }) => ({ params: { name: department } }),
  "GET /groups/{name}": () => ({ params: { name: "pupils" } }),
  "GET /activities/{name}": () => ({ params: { name: "choir" } }),
  "GET /activities/{name}/statement": () => ({ params: { name: "choir" } }),
  "GET /activity-statements/file": () => ({ query: "as=csv&of=jobs" }),
};

const limitTrials: Trials = {
  "PUT /quotas/{kind}/{name}": (side) => ({ ...ofPerson(side), body: { pages: 100 } }),
  "PUT /payers/{kind}/{name}": (side) => ({ ...ofPerson(side), body: { pays: "credit" } }),
  ...all(["GET /quotas", "GET /payers", "GET /limits/exceptions"], plain),
  ...all(
    [
      "GET /quotas/{kind}/{name}",
      "POST /quotas/{kind}/{name}/reset",
      "DELETE /quotas/{kind}/{name}",
      "DELETE /payers/{kind}/{name}",
    ],
    ofPerson,
  ),
  "POST /limits/trial": ({ login, printer }) => ({ body: { login, printer } }),
  "PATCH /budgets/{kind}/{name}": (side) => ({ ...ofBudget(side), body: { code: side.digits } }),
  ...all(
    [
      "DELETE /budgets/{kind}/{name}",
      "POST /budgets/{kind}/{name}/from-quota",
      "DELETE /budgets/{kind}/{name}/members/{login}",
      "PUT /budgets/{kind}/{name}/members/{login}",
      "GET /budgets/{kind}/{name}",
      "GET /budgets/{kind}/{name}/use",
    ],
    ofBudget,
  ),
  "POST /budgets/{kind}/{name}/allocations": (side) => ({ ...ofBudget(side), body: sum }),
};

const ofPayment = (side: Side): Trial => ({
  body: { payment: side.lastPayment() },
});

const moneyTrials: Trials = {
  ...all(
    ["POST /users/{login}/top-ups", "POST /users/{login}/grants", "POST /users/{login}/adjustments"],
    send(sum),
  ),
  "POST /gifts/preview": ({ id }) => ({ body: { to: { users: [id] }, amount: 100 } }),
  "POST /gifts": ({ site }) => ({ body: { to: { kind: "site", name: site }, ...sum, until } }),
  "POST /gifts/reversals": ({ id }) => ({ body: { users: [id], ...sum, until } }),
  "PUT /refund-requests/{reservation}": send({ reason }),
  "POST /vouchers": ({ login }) => ({ body: { title: login, amount: 10_000, count: 1 }, isOwn: true }),
  ...all(["POST /vouchers/preview", "POST /vouchers/file"], ({ digits }) => ({
    raw: `code,amount\nCARD${digits},5\n`,
    isOwn: true,
  })),
  "POST /users/{login}/vouchers": (side) => ({ body: { code: side.answerOf("POST /vouchers").codes[0] } }),
  ...all(["GET /vouchers/{batch}/sheets", "DELETE /vouchers/{batch}"], (side) => ({
    params: { batch: side.answerOf("POST /vouchers").batch.id },
  })),
  "POST /tills/{till}/opening": () => ({ body: { float: 100_000 }, isOwn: true }),
  "GET /tills/{till}/people": () => ({ query: "search=sou" }),
  "POST /tills/{till}/payments": ({ login }) => ({ body: { login, amount: 10_000 } }),
  "GET /tills/{till}/receipts": (side) => ({
    query: `receipt=${side.answerOf("POST /tills/{till}/payments").receipt}`,
  }),
  ...all(["POST /tills/{till}/receipts", "POST /tills/{till}/reversals"], ofPayment),
  "POST /tills/{till}/payouts": ({ login }) => ({ body: { login, ...sum } }),
  "POST /tills/{till}/vouchers": ({ box, digits: code }) => {
    const batch = { id: "coins-hall", title: "Hall", count: 1, madeAt: 0, by: "box" };
    const voucher = { batch: batch.id, amount: 100 };
    box.world.apply(
      new Map<string, object>([
        [`/q/voucher-batch/${batch.id}`, batch],
        [`/q/voucher/${voucherIndex(box.deps.secrets, code)}`, voucher],
      ]),
    );
    return { body: { code }, isOwn: true };
  },
  "POST /tills/{till}/deposits": () => ({ body: { cash: 10_000 }, isOwn: true }),
  "POST /tills/{till}/count": () => ({ body: { cash: 0 }, isOwn: true }),
};

const jobTrials: Trials = {
  // No administrator sees a document.
  ...all(["GET /orders/{order}/picture", "GET /orders/{order}/file"], () => ({ status: 403 })),
  "PUT /orders/{order}/quote": send({ price: 1_000 }),
  "PUT /jobs/{job}/refund": ({ printed }) => ({ params: { job: printed[0] }, body: sum }),
  "POST /jobs/acts": (side) => ({ body: { jobs: [side.holdJob()], what: { act: "delete" } } }),
  "POST /jobs/acts/preview": (side) => ({
    body: { jobs: [side.holdJob()], what: { act: "assign", login: side.colleague, reason } },
  }),
  "POST /jobs/{job}/release": (side) => ({ ...ofNewJob(side), body: { printer: side.printer } }),
  "POST /jobs/{job}/assignment": (side) => ({ ...ofNewJob(side), body: { login: side.colleague, reason } }),
  "POST /jobs/{job}/queue": send({ queue: "main" }),
  "POST /jobs/{job}/activity": send({ activity: "choir" }),
  "POST /jobs/{job}/keep": plain,
  "DELETE /jobs/{job}": ofNewJob,
  "PUT /jobs/{job}/payer": (side) => ({
    params: { job: side.printed[1] },
    body: { purse: `department:${side.department}`, reason },
  }),
};

const ofSpare = ({ printer }: Side): Trial => ({ params: { printer: `${printer}-2` }, only: "sites" });

const printerTrials: Trials = {
  "PUT /printers/{printer}": (side) => ({
    ...ofSpare(side),
    body: { uri: `ipp://192.0.2.9/${side.site}`, site: side.site },
  }),
  "PATCH /printers/{printer}": (side) => ({ ...ofSpare(side), body: { place: "Stairs" } }),
  "POST /printers/acts": ({ printer }) => ({
    only: "sites",
    body: { printers: [`${printer}-2`], change: { place: "Attic" } },
  }),
  "GET /printers/{printer}/rerouting": () => ({ status: 409 }),
  "DELETE /printers/{printer}": ofSpare,
  ...all(["POST /printers/{printer}/test-page", "POST /printers/{printer}/calibration"], ofPrinter),
  "POST /printers/{printer}/recording": ofPrinter,
  "PUT /leases/{printer}": () => ({
    only: "sites",
    body: { starts: "2025-01-01", ends: "2028-12-31", rent: 4_500_000, blackPerThousand: 38_500 },
  }),
  "POST /leases/{printer}/invoices": () => ({
    only: "sites",
    body: { from: "2025-01-01", to: "2025-03-31", black: { clicks: 100 } },
  }),
  "POST /leases/{printer}/invoices/preview": ({ printer }) => ({
    only: "sites",
    raw: `Printer;Black;Colour\n${printer};270;42`,
  }),
  ...all(["GET /leases", "GET /leases/{printer}", "GET /leases/{printer}/invoices"], plain),
  "GET /leases/{printer}/invoices/{invoice}/file": (side) => ({
    isSeenByDepartments: true,
    params: { invoice: side.answerOf("POST /leases/{printer}/invoices").id },
  }),
  "DELETE /leases/{printer}/invoices/{invoice}": (side) => ({
    only: "sites",
    params: { invoice: side.answerOf("POST /leases/{printer}/invoices").id },
  }),
  "DELETE /leases/{printer}": ofPrinter,
};

const ofMail = (side: Side): Trial => ({ params: { mail: side.answerOf("POST /report-mails").id } });

const reportTrials: Trials = {
  "POST /report-mails": ({ login }) => ({
    body: { report: "users", span: "day", as: "csv", to: [`${login}@school.example`] },
    isOwn: true,
  }),
  "GET /report-mails": plain,
  "POST /report-mails/{mail}/send": (side) => ({ ...ofMail(side), status: 502 }),
  "DELETE /report-mails/{mail}": ofMail,
  ...all(["GET /reports/{report}/file", "GET /audit/changes/file", "GET /audit/sign-ins/file"], () => ({
    query: "as=csv",
  })),
};

/** A GET that is not listed is sent after all of these, with the side's fields in its path. */
export const trials: Trials = {
  ...peopleTrials,
  ...limitTrials,
  ...moneyTrials,
  ...jobTrials,
  ...printerTrials,
  ...reportTrials,
  ...setUpTrials,
  ...stagedTrials,
  ...removalTrials,
};

/** Routes that `shared-things.test.ts` and `set-up.test.ts` try, since their staging would disturb other trials. */
export const triedApart: readonly ShortName[] = [
  "POST /print-approvals/{job}",
  "POST /terminals/{terminal}/coin-trial",
  "POST /terminals/{terminal}/devices",
  "PATCH /terminals/{terminal}/devices/{device}",
  "DELETE /terminals/{terminal}/devices/{device}",
  "POST /copiers/{copier}/trial",
  "POST /copiers/{copier}/codes",
];
