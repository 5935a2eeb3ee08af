// Tests on a real box that the preview of every kind of list changes nothing, and says what its import then does.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { type Endpoint, requestApi } from "#test/daemon/http/api-fixture.ts";
import { fc } from "#test/runner/properties.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { startHall } from "../support/hall.ts";

/** Few values, so that rows collide with each other and with earlier lists. */
const oneOf = (values: string) => fc.constantFrom(...values.split("|"));
const login = oneOf("ann|bob|cleo|dan|eve|boss|no one");
const amount = oneOf("2|2|7.50|9|-3||much|20000");
const listOf = (head: string, ...cells: fc.Arbitrary<string>[]) =>
  fc
    .array(fc.tuple(...cells), { minLength: 2, maxLength: 6 })
    .map((rows) => [head, ...rows.map((row) => row.join(";"))].join("\n"));

const people = listOf(
  "login;alias;card;code;limited;groups;department;credit",
  login,
  oneOf("||a1|a2|a1,a2|bob"),
  oneOf("|||04A1B2C3|04A1B2C4"),
  oneOf("|||73914628|1234"),
  oneOf("||yes|no"),
  oneOf("|pupils"),
  oneOf("|Arts|Music"),
  oneOf("|2|-3|9"),
);
const payments = listOf("login;amount", login, amount);
const accounts = listOf("account;balance;users", oneOf("Arts|arts|Music|Chess|a/b"), amount, login);
const prices = listOf(
  "name;black;A4 colour;VAT",
  oneOf("hall|default|Hall|lab"),
  amount,
  amount,
  oneOf("|20"),
);
const vouchers = listOf(
  "code;amount",
  fc.nat(9).map((n) => `ABCD-1234-EFG${n}`),
  amount,
);

const until = "until=2999-07-31";
const kinds: Record<
  string,
  readonly [route: string, query: fc.Arbitrary<string>, list: fc.Arbitrary<string>]
> = {
  people: ["imports", oneOf("|creditAs=carried-over|from=papercut|group=staff|replaceCards=true"), people],
  payments: ["imports", oneOf("creditAs=taken|creditAs=offered|creditAs=taken&again=May"), payments],
  "named payments": ["imports", oneOf("creditAs=taken&name=May|creditAs=offered&name=Prizes"), payments],
  "school years": [
    "school-year",
    oneOf(`group=pupils&leave=32503680000000|group=pupils&amount=10000&${until}`),
    people,
  ],
  "shared accounts": ["imports/accounts", oneOf("kind=activity|kind=department&span=year"), accounts],
  vouchers: ["vouchers", oneOf("creditAs=taken|creditAs=offered"), vouchers],
  prices: ["prices", fc.constant(""), prices],
};
const compared =
  "added changed unchanged members refused problems credit credited corrected granted before after unused credentials";

const post = (who: Endpoint, path: string, raw: string) =>
  requestApi(who, "POST", `/api/v1/${path}`, {
    raw,
    headers: { "content-type": "application/octet-stream" },
  });

test("a preview changes nothing and says what the import does, for each kind of list and sender", async (t) => {
  const { box } = await startHall(t);
  const socket = { socketPath: join(box.data, "quoin.sock") };
  const senders = new Map<string, Endpoint>([["socket", socket]]);
  for (const scope of ["people", "operator"] as const) {
    const { token } = await box.client.call("POST /api/v1/api-keys", {
      body: { name: scope, scopes: [scope] },
    });
    senders.set(scope, { url: box.ready.http, token });
  }
  await post(socket, "imports", "login;groups\nboss;pupils");
  await requestApi(socket, "PATCH", "/api/v1/users/boss", { body: { roles: ["administrator"] } });
  const countRows = async (): Promise<number> =>
    (await box.rows()).filter((row) => !("act" in row) || !/refused|used/.test(row.act)).length;
  for (const [kind, [route, queries, lists]] of Object.entries(kinds)) {
    let imported = 0;
    const property = fc.property(
      oneOf("socket|socket|socket|people|operator"),
      queries,
      lists,
      async (sender, query, list) => {
        const who = senders.get(sender) as Endpoint;
        const rows = await countRows();
        const { json: shown, status } = await post(who, `${route}/preview?${query}`, list);
        assert.equal(await countRows(), rows);
        assert.ok(status < 500);
        if (kind === "prices") {
          for (const { name, a3: _, ...body } of shown.prices ?? []) {
            const saved = await requestApi(who, "PUT", `/api/v1/prices/${name}`, { body });
            assert.deepEqual([saved.json.mono, saved.json.color], [body.mono, body.color], saved.text);
            imported++;
          }
          return;
        }
        if (kind === "vouchers" && shown.count === 0) return;
        const { json: done } = await post(
          who,
          `${route}${kind === "vouchers" ? "/file" : ""}?${query}`,
          list,
        );
        assert.equal(shown.code, done.code);
        if (status !== 200) return;
        imported++;
        if (done.batch) assert.deepEqual([shown.count, shown.total], [done.batch.count, done.batch.open]);
        for (const field of compared.split(" "))
          if (field in shown) assert.deepEqual(shown[field], done[field], field);
        assert.equal(shown.leavers, done.left);
      },
    );
    // The box keeps what each list did, so a failing list cannot be shrunk.
    await fc.assert(property, { numRuns: isSweep ? 40 : 6, endOnFailure: true });
    assert.ok(imported > 0, kind);
  }
});
