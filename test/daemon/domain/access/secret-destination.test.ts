// Tests whether a saved secret survives a change of its server's address.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  isSamePrinterHost,
  maySendJobSecrets,
  maySendSecret,
  maySendSourceSecret,
  webDestination,
} from "#domain/access/secret-destination.ts";

test("a web secret stays with its host and path, and never loses its encryption", () => {
  for (const [before, after, isKept] of [
    ["http://a.test/x", "https://a.test/x/", true],
    ["http://a.test", "http://a.test", true],
    ["https://a.test", "HTTP://a.test", false],
    ["https://a.test/x", "https://a.test/y", false],
  ] as const)
    assert.equal(maySendSecret(webDestination(before), webDestination(after)), isKept, after);
});

test("a directory's password goes only to the servers that it was typed for", () => {
  const saved = { address: "ldaps://a.test:636", fallbacks: [{ address: "ldaps://b.test" }] };
  for (const [settings, isKept] of [
    [{ address: "ldap://A.test" }, true],
    [{ address: "ldaps://b.test", startTls: false }, true],
    [{ address: "ldap://a.test", startTls: false }, false],
    [{ address: "ldaps://a.test:637" }, false],
    [{ ...saved, fallbacks: [{ address: "ldaps://c.test" }] }, false],
    [{}, false],
  ] as const)
    assert.equal(maySendSourceSecret(saved, settings), isKept, JSON.stringify(settings));
});

test("a cloud's secret stays with its tenant and client", () => {
  const saved = { preset: "entra", tenant: "school", clientId: "1" };
  assert.deepEqual(
    [{ tenant: "SCHOOL" }, { tenant: "other" }, { clientId: "2" }].map((change) =>
      maySendSourceSecret(saved, { ...saved, ...change }),
    ),
    [true, false, false],
  );
});

test("a printer's accounting code needs the same host, a usual port and no less encryption", () => {
  for (const [uri, isSameHost, isKept] of [
    ["https://A.test:443/x", true, true],
    ["ipp://a.test", true, false],
    ["ipps://a.test:8631", true, false],
    ["ipps://b.test", false, false],
  ] as const)
    assert.deepEqual(
      [isSamePrinterHost("ipps://a.test", uri), maySendJobSecrets("ipps://a.test", uri)],
      [isSameHost, isKept],
    );
});
