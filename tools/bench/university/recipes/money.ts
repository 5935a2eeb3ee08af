// Recipes for the routes that move money, and for quotas, budgets, rights and rules.
import { deliverNotification } from "#demo/payments/provider-server.ts";
import { maxVouchersPerBatch } from "#domain/money/voucher.ts";
import { until } from "#test/e2e/support/box-process.ts";
import { type Campus, signIn } from "../campus.ts";
import { dayOf, listRules } from "../furnish.ts";
import type { Recipe, Recipes } from "../recipe.ts";
import {
  activityOf,
  administrator,
  countTo,
  groupOf,
  loginOf,
  printerOf,
  siteAdministrator,
} from "../size.ts";
import { after, putAndDelete } from "./paired.ts";
import {
  addContract,
  addPerson,
  listUserIds,
  newName,
  onceFor,
  payAtTill,
  payOnline,
  printJob,
} from "./props.ts";
import { closeMonth } from "./reads.ts";

const reason = "Benchmark";
const giftToClass: Recipe = () => ({ body: { to: { kind: "group", name: groupOf(2) } } });
const member: Recipe = () => ({ params: { kind: "activity", name: activityOf(0), login: loginOf(4) } });
const largestGroup = { kind: "group", name: groupOf(0) };

async function addActivity(campus: Campus): Promise<{ params: { kind: string; name: string } }> {
  const params = { kind: "activity", name: newName(campus) };
  await campus.owner.call("PUT /activities/{name}", { params, body: {} });
  return { params };
}

const makeVouchers = ({ owner }: Campus, count: number) =>
  owner.call("POST /vouchers", { body: { title: "More", amount: 100, count } });
const voucherCode: Recipe = async (campus) => ({ body: { code: (await makeVouchers(campus, 1)).codes[0] } });
const voucherList: Recipe = (campus) => {
  const batch = campus.nextNumber();
  const rows = countTo(campus.size.vouchers / 10).map((n) => `OLD${batch}X${100_000_000 + n * 7919};5`);
  return { document: ["code;amount", ...rows].join("\n"), query: {} };
};

async function addTill(campus: Campus): Promise<{ params: { till: string }; body: object }> {
  const input = { params: { till: newName(campus) }, body: {} };
  await campus.owner.call("PUT /tills/{till}", input);
  return input;
}

async function openTill(campus: Campus): Promise<{ params: { till: string } }> {
  const { params } = await addTill(campus);
  await campus.owner.call("POST /tills/{till}/opening", { params, body: { float: 10_000 } });
  return { params };
}

async function requestRefund(campus: Campus): Promise<{ body: { job: string; reason: string } }> {
  return { body: { job: await printJob(campus), reason } };
}

/** Has the provider announce a payment that the box never began. */
const reportUnknownPayment: Recipe = async (campus) => {
  const { stripe } = await addContract(campus);
  const order = `QN019B${String(campus.nextNumber()).padStart(22, "0")}`;
  const payment = { reference: `cs_${order}`, order, cents: 1_000, currency: "eur", back: "" };
  await deliverNotification(
    new URL("/payments/cards/notification", campus.box.ready.http).href,
    stripe.event({ ...payment, asked: { client_reference_id: order }, end: "paid" }),
  );
  const { id } = await until("a finding", async () => {
    const { findings } = await campus.owner.call("GET /payment-findings");
    return findings.find((each: { payment: string }) => each.payment === order);
  });
  return { params: { finding: id }, body: { login: loginOf(2) } };
};

/** Has an administrator ask for a top-up that needs approval, and switches approvals off again. */
const requestLargeTopUp: Recipe = async ({ box, owner }) => {
  await owner.call("PUT /approvals", { body: { amount: 200_000, people: 20 } });
  const author = await signIn(box, siteAdministrator);
  await author.send("POST /users/{login}/top-ups", {
    params: { login: loginOf(2) },
    body: { amount: 300_000, reason },
  });
  const { acts } = await owner.call("GET /approvals");
  return {
    caller: await signIn(box, administrator),
    params: { act: acts.find(({ state }: { state: string }) => state === "waiting").id },
    finish: () => owner.call("PUT /approvals", { body: { amount: 0, people: 0 } }),
  };
};

const allowTransfers = onceFor(({ owner }) => owner.call("PUT /transfers", { body: { open: true } }));

export const moneyRecipes: Recipes = {
  "POST /gifts/preview": () => ({ body: { to: largestGroup } }),
  "POST /gifts": giftToClass,
  "POST /gifts/reversals": async (campus) => {
    const users = await listUserIds(campus, 500);
    const gift = { amount: 100, until: dayOf(-30), reason };
    await campus.owner.call("POST /gifts", { body: { ...gift, to: { users } } });
    return { body: { ...gift, users } };
  },
  "POST /top-ups/reversals": async (campus) => {
    const users = await listUserIds(campus, 500);
    const key = `top-ups-${newName(campus)}`;
    await campus.owner.call("POST /users/acts", {
      key,
      body: { users, what: { act: "top-up", amount: 100, reason } },
    });
    return { body: { key, users } };
  },
  "POST /users/{login}/adjustments": () => ({ body: { amount: 100 } }),
  "POST /debts/settlements": async (campus) => {
    const { login, id } = await addPerson(campus);
    await campus.owner.call("PATCH /users/{login}", { params: { login }, body: { limited: false } });
    await campus.owner.call("POST /users/{login}/adjustments", {
      params: { login },
      body: { amount: -100, reason },
    });
    return { body: { people: [{ id, amount: 100 }] } };
  },
  "POST /pay-outs": async (campus) => {
    const { login, id } = await addPerson(campus);
    await campus.owner.call("POST /users/{login}/top-ups", {
      params: { login },
      body: { amount: 100, reason },
    });
    await campus.owner.call("DELETE /users/{login}", { params: { login } });
    return { body: { people: [{ id, amount: 100 }] } };
  },
  "POST /me/transfers/receiver": async (campus) => {
    await allowTransfers(campus);
    return { body: { to: loginOf(2) } };
  },
  "POST /me/transfers": async (campus) => {
    await allowTransfers(campus);
    return { body: { to: loginOf(2) } };
  },
  "POST /me/refund-requests": requestRefund,
  "PUT /refund-requests/{reservation}": async (campus) => ({
    params: await campus.person.call("POST /me/refund-requests", await requestRefund(campus)),
  }),
  "PUT /jobs/{job}/refund": async (campus) => ({ params: { job: await printJob(campus) } }),
  "PUT /jobs/{job}/payer": async (campus) => ({
    params: { job: await printJob(campus) },
    body: { purse: `activity:${activityOf(0)}` },
  }),
  "POST /ledger/verification": ({ owner }) => ({
    finish: () =>
      until(
        "the verification",
        async () => ((await owner.call("GET /ledger/verification/progress")).running ? undefined : true),
        900_000,
      ),
  }),
  "PUT /closed-months/{month}": async (campus) => {
    await closeMonth(campus);
    return { params: { month: (await campus.owner.call("GET /budget-statements")).closable } };
  },
  ...putAndDelete("/grants/{group}", () => ({ params: { group: groupOf(1) }, body: { amount: 100 } })),
  "POST /vouchers": ({ size }) => ({ body: { count: Math.min(maxVouchersPerBatch, size.vouchers / 10) } }),
  "POST /vouchers/preview": voucherList,
  "POST /vouchers/file": voucherList,
  "DELETE /vouchers/{batch}": async (campus) => ({
    params: { batch: (await makeVouchers(campus, campus.size.vouchers / 10)).batch.id },
  }),
  "POST /users/{login}/vouchers": voucherCode,
  "POST /me/vouchers": voucherCode,
  "DELETE /tills/{till}": addTill,
  "POST /tills/{till}/opening": addTill,
  "POST /tills/{till}/count": async (campus) => ({ ...(await openTill(campus)), body: { cash: 10_000 } }),
  "POST /tills/{till}/explanations": async (campus) => {
    const { params } = await openTill(campus);
    await campus.owner.call("POST /tills/{till}/count", { params, body: { cash: 9_000 } });
    const { lines } = await campus.owner.call("GET /tills/{till}/lines", { params });
    const { line } = lines.find(({ act }: { act: string }) => act === "difference");
    return { params, body: { line } };
  },
  "POST /payment-findings/{finding}/settlement": reportUnknownPayment,
  "POST /approvals/{act}": requestLargeTopUp,
  "POST /tills/{till}/deposits": () => ({ body: { cash: 100 } }),
  "POST /tills/{till}/reversals": async (campus) => ({
    body: { payment: (await payAtTill(campus)).payment },
  }),
  "POST /tills/{till}/receipts": async (campus) => ({ body: { payment: (await payAtTill(campus)).payment } }),
  ...putAndDelete("/payment-contracts/{contract}", async (campus) => ({
    params: { contract: "other" },
    body: (await addContract(campus)).body,
  })),
  "POST /payment-contracts/{contract}/trial": async (campus) => ({
    params: (await addContract(campus)).params,
  }),
  "POST /payment-contracts/{contract}/statement": async (campus) => ({
    params: (await addContract(campus)).params,
    document: ["reference,amount", ...countTo(campus.size.people / 10).map((n) => `pi_${n},5.00`)].join("\n"),
  }),
  "POST /me/payments": async (campus) => ({ body: (await addContract(campus)).checkout }),
  "POST /payments/{payment}/question": onceFor(payOnline),
  "POST /payments/{payment}/reversal": async (campus) => ({
    ...(await payOnline(campus)),
    body: { total: 100 },
  }),
  "PATCH /budgets/{kind}/{name}": (campus) => ({ body: { code: newName(campus) } }),
  "DELETE /budgets/{kind}/{name}": after("PATCH /budgets/{kind}/{name}", async (campus) => ({
    ...(await addActivity(campus)),
    body: { pays: true },
  })),
  "POST /budgets/{kind}/{name}/from-quota": after("PUT /quotas/{kind}/{name}", async (campus) => ({
    ...(await addActivity(campus)),
    body: { amount: 10_000 },
  })),
  ...putAndDelete("/budgets/{kind}/{name}/members/{login}", member),
  ...putAndDelete("/me/budgets/{kind}/{name}/members/{login}", member),
  ...putAndDelete("/payers/{kind}/{name}", () => ({
    params: { kind: "group", name: groupOf(1) },
    body: { pays: "credit" },
  })),
  "PUT /quotas/{kind}/{name}": ({ nextNumber }) => ({
    params: largestGroup,
    body: { pages: 100_000 + nextNumber() },
  }),
  "DELETE /quotas/{kind}/{name}": after("PUT /quotas/{kind}/{name}", (campus) => ({
    params: { kind: "group", name: newName(campus) },
    body: { pages: 100 },
  })),
  "POST /quotas/{kind}/{name}/reset": after("PUT /quotas/{kind}/{name}", () => ({
    params: { kind: "user", name: loginOf(2) },
    body: { pages: 100 },
  })),
  "PUT /rights/{group}": ({ size, nextNumber }) => ({
    body: { ticks: { fax: nextNumber() % 2 === 0 }, printers: countTo(size.printers).map(printerOf) },
  }),
  "PUT /rules": ({ size }) => ({ body: { rules: listRules(size) } }),
  "POST /rules/trial": () => ({
    body: { rule: { id: "trial", when: { pagesOver: 2 }, action: { do: "black" } } },
  }),
  "PUT /approvals": () => ({ body: { amount: 0, people: 0 } }),
};
