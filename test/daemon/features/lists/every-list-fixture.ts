// A box that takes every kind of list, and a small sound list of each kind.
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { stripeKey, stripeWebhookSecret } from "#demo/payments/stripe-server.ts";
import type { PrinterName } from "#domain/ids.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { startCopierBox } from "../copiers/copier-fixture.ts";

interface ListKind {
  readonly route: string;
  /** The words of `quoin` that come before the file. */
  readonly command?: string;
  /** The header and a row. The first column identifies. */
  readonly lines: readonly [string, string];
}

export const listKinds: Readonly<Record<string, ListKind>> = {
  people: { route: "imports/preview", command: "import --dry-run", lines: ["Login;Name", "zoe;Zoé Roy"] },
  cards: { route: "imports", command: "import", lines: ["Card;Login", "04A1B2C3;ann"] },
  accounts: {
    route: "imports/accounts/preview",
    command: "import --accounts activity",
    lines: ["Account;Balance", "Chess;12.50"],
  },
  prices: { route: "prices/preview", command: "price import", lines: ["Name;Mono", "Hall;0.05"] },
  vouchers: {
    route: "vouchers/preview",
    command: "voucher import",
    lines: ["Code;Value", "ABCD-1234-EFGH;5.00"],
  },
  counters: {
    route: "copiers/library/codes",
    command: "copier codes library --read",
    lines: ["Account Name;Copy Black", "ann;12"],
  },
  statements: {
    route: "payment-contracts/cards/statement",
    command: "payment compare cards",
    lines: ["Reference;Amount", `QN${"1".repeat(26)};5.00`],
  },
  invoices: {
    route: "leases/hall/invoices/preview",
    lines: ["Matricule;Désignation;Ancien index;Nouvel index", "W512K700123;Copies N&B;1100;1500"],
  },
  boxes: { route: "cluster/invitations", command: "cluster invite", lines: ["Name;Place", "port;Harbour"] },
  queues: { route: "print-servers/windows/preview", lines: ["Name;PortName", "Office;IP_10.0.0.5"] },
};

export async function startListBox(t: TestContext) {
  const { it } = await startCopierBox(t, {
    interface: "codes",
    profile: "konica-minolta",
    printer: "hall" as PrinterName,
  });
  const quoin = (words: string) => runQuoinInProcess([...words.split(" "), "--data", it.data]);
  Object.assign(it.box.deps.cluster, { invite: async () => ({ until: 1, tokens: [] }) });
  await requestApi(it.web, "GET", "/api/v1/copiers/library/codes");
  const lease = await quoin(
    "lease set hall --starts 2024-01-01 --ends 2028-12-31 --rent 450 --black 0,00385 --color 0,0385 --a3 1",
  );
  assert.equal(lease.code, 0, lease.stderr);
  const contract = await requestApi(it.socket, "PUT", "/api/v1/payment-contracts/cards", {
    body: {
      provider: "stripe",
      fields: { key: stripeKey, endpoint: stripeWebhookSecret, address: it.api.addresses.http },
      amounts: [50_000],
    },
  });
  assert.equal(contract.status, 200, contract.text);
  const send = (route: string, raw: string | Buffer) =>
    requestApi(it.socket, "POST", `/api/v1/${route}`, {
      raw,
      headers: { "content-type": route.endsWith("statement") ? "text/csv" : "application/octet-stream" },
    });
  return { it, quoin, send };
}
