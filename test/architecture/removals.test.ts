// Demands that an operator's DELETE route can say beforehand what it changes, or gives the reason why it need not.
import assert from "node:assert/strict";
import { test } from "node:test";
import { contract } from "#contract.ts";
import type { Route } from "#http/route.ts";

/** The paths after `/api/v1/`, by the reason why no right, payer, price or waiting document depends on them. */
const withoutPreview: Readonly<Record<string, readonly string[]>> = {
  "It is one document, which no record names.": ["jobs/{job}", "scans/{scan}", "print-offers/{job}"],
  "It is a notice, or a name that stands for nothing already.": [
    "inbox/changes/{change}",
    "overruns/{job}",
    "dangling-names",
  ],
  "It is one person's way in, and ending it is the very purpose.": [
    "users/{login}/cards/{card}",
    "users/{login}/delegations/{to}",
    "users/{login}/taught-names/{id}",
    "users/{login}/browsers",
    "users/{login}/sign-in-services",
    "users/{login}/second-factor",
    "queue-tokens/{token}",
  ],
  "It is a secret or a device's access, which no other record names.": [
    "api-keys/{key}",
    "sources/{source}/token",
    "cluster/invitations/{name}",
    "terminals/{terminal}/screens/{screen}",
    "terminals/{terminal}/devices/{device}",
    "reader-profiles/{profile}",
    "plain-printing/devices/{address}",
    "copiers/{copier}/panel",
    "scanning/scanners/{scanner}",
  ],
  "It lifts a lock, which only lets people in again.": ["users/{login}/locks", "locks/{kind}/{name}"],
  "It is a way to pay in. What was paid stays, and it is refused while a payment or a drawer is open.": [
    "tills/{till}",
    "payment-contracts/{contract}",
  ],
  "It cancels the vouchers that nobody has redeemed, which are in no account.": ["vouchers/{batch}"],
  "It stops something that the box sends out.": [
    "webhooks/{hook}",
    "report-mails/{mail}",
    "mail/oauth",
    "nightly-backup",
  ],
  "It acts on files or boxes, which no rehearsal can do, and its page says itself what is lost.": [
    "users/{login}/data",
    "certificate",
    "box/disk/recovery-key",
    "restore",
    "cluster/membership",
    "cluster/boxes/{box}",
    "cluster/boxes/{box}/vote",
    "cluster/boxes/{box}/holdings",
  ],
};

const prefix = "DELETE /api/v1/";

test("an operator's DELETE route is rehearsable, or is listed with the reason why nothing depends on it", () => {
  const found = Object.entries<Route>(contract).flatMap(([name, { who, rehearsable }]) =>
    name.startsWith(prefix) && who === "operator" && !rehearsable ? name.slice(prefix.length) : [],
  );
  assert.deepEqual(found.sort(), Object.values(withoutPreview).flat().sort());
});
