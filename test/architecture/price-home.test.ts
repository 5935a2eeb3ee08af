// Keeps the calculation of prices in one place. Code that holds a price profile asks `price.ts` what pages cost, and
// does not combine the profile's fields itself.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { neutralPrices } from "#domain/jobs/charges/price.ts";

const home = ["domain/jobs/charges/price.ts", "domain/jobs/charges/size-price.ts"];

/** The files that store or show a profile's fields as they were typed. */
const editors = [
  "state/decide/jobs/price-profiles.ts",
  "state/fields/money.ts",
  "features/who-may-what/overview.ts",
];

/** Printers, people and ledger rows have fields of these names too. No price can be made of them alone. */
const commonNames = ["duplex", "copier", "groups", "vat"];
const fields = ["mono", "tariff", "largeFormat", "coin", ...Object.keys(neutralPrices)]
  .filter((name) => !commonNames.includes(name))
  .join("|");

const holdsProfile =
  /\b(UserPrices|PriceProfile|prices(At|For|AtMachine)|findPricesOfQueue)\b|keys\.price\(|"\/q\/price\/"|name: "prices?(-at)?"|\.profiles?\b/;
const readsField = new RegExp(
  String.raw`\b(prices?|profiles?|own|listed)(\[.*?\])?\??\.(${fields})\b|\)\??\.(${fields})\b|const \{[^}]*\b(${fields})\b[^}]*\} = [^;]*\b(prices|profile)`,
);

const pricesItself = (source: string): boolean => holdsProfile.test(source) && readsField.test(source);

test("only the home of prices computes with the fields of a price profile", () => {
  const daemon = join(import.meta.dirname, "../../daemon");
  const found = globSync("**/*.ts", { cwd: daemon, exclude: ["demo"] }).filter((file) =>
    pricesItself(readFileSync(join(daemon, file), "utf8")),
  );
  assert.deepEqual(found.filter((file) => !home.includes(file)).sort(), editors.toSorted());
});

test("a planted second calculation is found, and a call of the home is not", () => {
  assert.ok(pricesItself("const cost = pages * pricesAtMachine(view, user, printer).mono;"));
  assert.ok(pricesItself("const { mono = 0, sheet = 0 } = pricesAt(profile, now);"));
  assert.ok(pricesItself("const paper = (prices: UserPrices) => sheets * prices.sheet;"));
  assert.ok(!pricesItself("const cost = pricePlainPages(pricesFor(profile, now), sides.mono, 0);"));
});
