// Tests the first-run routes: printer discovery, network settings and tests, and the clock.
import assert from "node:assert/strict";
import { test } from "node:test";
import { refuse } from "#domain/refusal.ts";
import { suggestUnusedName } from "#domain/unused-name.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";

const nearbyPrinters = [
  {
    name: "HP LaserJet (Salle 12)",
    uri: "ipps://192.0.2.7/ipp/print",
    model: "HP LaserJet",
    place: "Salle des profs",
  },
  {
    name: "HP LaserJet (2)",
    uri: "ipp://192.0.2.8/ipp/print",
    model: "HP LaserJet",
    place: "Salle des profs",
  },
  { name: "Quoin", uri: "ipp://192.0.2.1:8631/ipp/print" },
  { name: "Desk 2", uri: "usb:/dev/usb/lp0?serial=A1", model: "Desk 2" },
  { name: "Desk 2", uri: "usb:/dev/usb/lp1?serial=B2", model: "Desk 2" },
  { name: "Desk 2", uri: "ipp://192.0.2.9/ipp/print", model: "Desk 2", place: " " },
  { name: "socket://192.0.2.10:9100", uri: "socket://192.0.2.10:9100", model: "" },
];

test("printer discovery suggests unused URL-safe names, and omits the box's own queues", async () => {
  await using it = await startTestApi();
  Object.assign(it.box.deps, {
    discovery: {
      pluggedIn: async () => nearbyPrinters.slice(3, 5),
      announced: async () => nearbyPrinters.slice(0, 1),
      searchNetwork: async () => nearbyPrinters,
      at: async () => undefined,
    },
    printers: {
      ...it.box.deps.printers,
      refuses: (uri: string) => (uri.includes(":8631") ? refuse("bad-input") : undefined),
    },
  });
  await requestApi(it.web, "PUT", "/api/v1/printers/hall", {
    body: { uri: "ipp://192.0.2.8:631/ipp/print" },
  });
  await requestApi(it.web, "PUT", "/api/v1/printers/office", { body: { uri: "usb:/dev/usb/lp0?serial=B2" } });
  const response = await requestApi(it.web, "GET", "/api/v1/discovery/printers");
  assert.deepEqual(
    response.json.printers.map(({ suggested, added }: { suggested: string; added?: string }) => [
      suggested,
      added,
    ]),
    [
      ["salle-des-profs", undefined],
      ["hall", "hall"],
      ["desk-2", undefined],
      ["office", "office"],
      ["desk-2-2", undefined],
      ["printer", undefined],
    ],
  );
  assert.deepEqual(
    response.json.printers.map(({ suggestedTitle }: { suggestedTitle?: string }) => suggestedTitle),
    ["Salle des profs", undefined, "Desk 2", undefined, "Desk 2 (2)", undefined],
  );
  const announced = (await requestApi(it.web, "GET", "/api/v1/discovery/printers?announced=true")).json
    .printers;
  assert.deepEqual([announced.length, announced[0].suggested], [1, "salle-des-profs"]);
  const pluggedIn = (await requestApi(it.web, "GET", "/api/v1/discovery/printers?pluggedIn=true")).json
    .printers;
  assert.deepEqual([pluggedIn.length, pluggedIn[1].added], [2, "office"]);
  const wrong = await requestApi(it.web, "POST", "/api/v1/discovery/printers", { body: { address: "a b" } });
  assert.equal(wrong.status, 400);
  assert.match(wrong.json.detail, /neither a machine's name nor its address/);
});

test("probing an address that is not a printer describes what answered", async () => {
  await using it = await startTestApi();
  const probeWith = (troubles: readonly string[]) =>
    Object.assign(it.box.deps, {
      discovery: {
        searchNetwork: async () => [],
        at: async () => troubles.map((trouble) => ({ uri: "ipp://a/", trouble })),
      },
    });
  const probe = async (): Promise<string> =>
    (await requestApi(it.web, "POST", "/api/v1/discovery/printers", { body: { address: "printer.example" } }))
      .json.sentence;
  probeWith(["printer-unreachable", "printer-unreachable"]);
  assert.match(await probe(), /^No answer at this address/);
  probeWith(["printer-unreachable", "printer-refuses"]);
  assert.match(
    await probe(),
    /^The box can't use this printer yet: it refuses the job\. Try another address/,
  );
  probeWith(["printer-not-there", "printer-tls-failed"]);
  assert.match(await probe(), /the secure connection to it failed/);
  probeWith(["printer-unreachable", "printer-not-there"]);
  assert.match(await probe(), /no printer at this address\. Try another address/);
  const needsDriver = refuse("bad-input", { field: "uri", detail: "needs-driver" });
  Object.assign(it.box.deps, { printers: { ...it.box.deps.printers, refuses: () => needsDriver } });
  probeWith(["printer-needs-driver"]);
  const refused = await requestApi(it.web, "POST", "/api/v1/discovery/printers", {
    body: { address: "usb:/dev/usb/lp0" },
  });
  assert.match(refused.json.detail, /it needs its maker's driver\. Add it to CUPS/);
});

test("free text is turned into a valid printer name", () => {
  assert.equal(suggestUnusedName("Salle des Profs, 1er étage", new Set()), "salle-des-profs-1er-etage");
  assert.equal(suggestUnusedName("Hall", new Set(["hall", "hall-2"])), "hall-3");
  assert.equal(suggestUnusedName("打印机", new Set()), "printer");
  assert.match(suggestUnusedName(`a${"-".repeat(80)}b`, new Set()), /^a-b$/);
});

test("testing a time server through the API says by how many seconds the box's clock is slow", async () => {
  await using it = await startTestApi();
  const network = (await requestApi(it.web, "GET", "/api/v1/network")).json;
  assert.deepEqual(
    [network.mayChange, network.zone, network.clock],
    [false, "Europe/Paris", { trusted: true, by: "network" }],
  );
  const trial = await requestApi(it.web, "POST", "/api/v1/network/trial", {
    body: { try: "time", what: "ntp.example" },
  });
  assert.deepEqual(trial.json, { ok: true, sentence: "The box is 90 seconds slow, says ntp.example." });
  const change = await requestApi(it.web, "PUT", "/api/v1/network", {
    body: { nameServers: [], timeServers: [] },
  });
  assert.equal(change.status, 409);
  assert.match(change.json.detail, /in this machine's own system/);
});

test("an unverified clock raises a warning, and every response gives the site's time zone", async () => {
  await using it = await startTestApi();
  it.box.status = { clock: { trusted: false, why: "stepped", byMs: 86_400_000 } };
  const findings = await requestApi(it.web, "GET", "/api/v1/findings");
  const found = findings.json.findings.find(({ code }: { code: string }) => code === "time-stepped");
  assert.equal(found?.level, "needs");
  assert.match(found.sentence, /jumped by more than five minutes/);
  assert.equal(findings.headers["quoin-zone"], "Europe/Paris");
  assert.deepEqual((await requestApi(it.web, "GET", "/api/v1/status")).json.clock, {
    trusted: false,
    why: "stepped",
  });
});
