// Gives a real box networks and a public address, and connects to each of its listeners from each network.
import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { join } from "node:path";
import { after, test } from "node:test";
import { operations } from "#ipp-protocol/codes.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { cookieOf, type Endpoint, password, requestApi } from "#test/daemon/http/api-fixture.ts";
import { sendIpp } from "#test/daemon/ipp/ipp-client.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { readOperatorToken } from "../support/box-pair.ts";
import {
  fetchEndedJobs,
  furnishBox,
  hallConfig,
  newDirectory,
  removeDirectory,
  startBoxProcess,
  until,
} from "../support/box-process.ts";

const [office, lab, router, wifi, outside] = [
  "127.0.1.1",
  "127.0.2.1",
  "127.0.2.9",
  "127.0.3.1",
  "127.0.4.1",
];
const document = buildCalibrationPdf("Essay");

/** Sends bytes to a port of the box, and returns its answer. A refused connection has none. */
const sendBytes = (port: number, localAddress: string, bytes: Uint8Array | string): Promise<string> =>
  new Promise((resolve) => {
    const chunks: unknown[] = [];
    connect({ host: "127.0.0.1", port, localAddress })
      .on("data", (chunk) => chunks.push(chunk))
      .on("error", () => undefined)
      .on("close", () => resolve(chunks.join("")))
      .end(bytes);
  });

async function startPlace() {
  const [lpd, raw, tray] = [await freePort(), await freePort(), await newDirectory()];
  const box = await startBoxProcess({
    config: `${hallConfig}visits: { open: true }\nlisten: { lpd: "127.0.0.1:${lpd}", raw: "127.0.0.1:${raw}" }\n`,
  });
  const { client, ready } = box;
  await furnishBox(box, `folder:${tray}`);
  await client.call("PATCH /api/v1/settings", {
    body: { values: { "network.reverseProxies": "127.0.0.1" } },
  });
  await client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password },
  });
  await box.quoin("network", "set", "Office", "--ranges", "127.0.1.0/24", "--allows", "console");
  await box.quoin("network", "set", "Lab", "--ranges", "127.0.2.0/24", "--allows", "print");
  await box.quoin("network", "set", "Router", "--ranges", router, "--allows", "print", "--shared");
  await box.quoin("network", "set", "Wi-Fi", "--ranges", "127.0.3.0/24", "--allows", "portal");
  await box.quoin("network", "elsewhere", "--allows", "nothing");
  const token = readOperatorToken(box);
  const from = (address: string, headers: Record<string, string> = {}) => ({
    url: ready.http,
    headers: { "x-forwarded-for": address, ...headers },
  });
  return {
    box,
    lpd,
    raw,
    from,
    operatorAt: (address: string): Endpoint => ({ ...from(address), token }),
    async signInAt(address: string): Promise<Endpoint> {
      const answer = await requestApi(from(address), "POST", "/api/v1/session", {
        body: { login: "amelie", password },
      });
      const browser = from(address, { cookie: cookieOf(answer), "quoin-csrf": answer.json.csrf });
      await requestApi(browser, "GET", "/api/v1/session");
      return browser;
    },
    ipp: (address: string, code: number) =>
      sendIpp(Number(new URL(ready.ipp).port), { code, from: address, user: "phone", document }),
    async jobsFrom(address: string) {
      const owned = await client.call("GET /api/v1/jobs", {});
      const unowned = await client.call("GET /api/v1/jobs", { query: { unclaimed: "true" } });
      return [...owned.jobs, ...unowned.jobs].filter((job) => job.address === address);
    },
    async stop() {
      await box.stop();
      await Promise.all([box.data, tray].map(removeDirectory));
    },
  };
}

const { box, lpd, raw, from, operatorAt, signInAt, ipp, jobsFrom, stop } = await startPlace();
after(stop);

test("each network reaches only the services that it allows", async () => {
  const expected = {
    [office]: "health portal visit ipp lpd raw console metrics",
    [lab]: "health portal visit ipp lpd raw",
    [wifi]: "health portal visit",
    [outside]: "health",
  };
  for (const [address, open] of Object.entries(expected)) {
    const answers = async (path: string) =>
      (await requestApi(operatorAt(address), "GET", path)).status === 200;
    await sendBytes(raw, address, document);
    const doors = {
      health: await answers("/healthz"),
      portal: await answers("/api/v1/establishment"),
      visit: (await requestApi(from(address), "POST", "/api/v1/visits", { body: {} })).status === 200,
      ipp: (await ipp(address, operations.getPrinterAttributes)).http === 200,
      lpd: (await sendBytes(lpd, address, "\x03school\n")) !== "",
      raw: (await jobsFrom(address)).length === 1,
      console: await answers("/api/v1/users/amelie"),
      metrics: await answers("/metrics"),
    };
    assert.equal(
      Object.entries(doors)
        .flatMap(([door, isOpen]) => (isOpen ? door : []))
        .join(" "),
      open,
    );
  }
  assert.notEqual((await requestApi(from(outside), "GET", "/payments/bank/notification")).status, 403);
  assert.doesNotMatch((await requestApi(from(wifi), "GET", "/api/v1/establishment")).text, /Office/);
});

test("an administrator cannot close the console to themselves", async () => {
  const networks = { named: [{ name: "Lab", ranges: [lab], allows: "console" }], elsewhere: "print" };
  const moved = await requestApi(operatorAt(office), "PUT", "/api/v1/establishment", { body: { networks } });
  assert.equal(moved.json.code, "network-locks-out");
  const values = { "network.reverseProxies": `127.0.0.1, ${office}` };
  const hidden = await requestApi(operatorAt(office), "PATCH", "/api/v1/settings", { body: { values } });
  assert.equal(hidden.json.code, "network-locks-out");
  await assert.rejects(box.quoin("network", "remove", "Office"));
});

test("where sticks are allowed, one opens the console to one computer, which must still sign in", async () => {
  const plug = async (address: string) => {
    await writeFile(join(box.data, "stick/quoin.yaml"), `console: ${address}`);
    await box.quoin("stick", join(box.data, "stick"));
  };
  const statusAt = async (caller: Endpoint) =>
    (await requestApi(caller, "GET", "/api/v1/users/amelie")).status;
  const { link = "" } = await box.client.call("GET /api/v1/setup/notice", {});
  const code = link.split("#code=")[1] ?? "";
  await box.client.call("POST /api/v1/setup", { body: { code, login: "ada", name: "Ada", password } });
  await mkdir(join(box.data, "stick"));
  await plug(outside);
  assert.equal(await statusAt(operatorAt(outside)), 403);
  await box.quoin("settings", "set", "people.recoveryByStick=true");
  await plug(outside);
  assert.deepEqual([await statusAt(operatorAt(outside)), await statusAt(from(outside))], [200, 401]);
  await plug("127.0.4.2");
  await plug("127.0.4.0/24");
  assert.equal(await statusAt(operatorAt(outside)), 403);
  await box.quoin("network", "remove", "USB");
});

test("a shared address offers no claim, and is not limited as one computer", async () => {
  for (const [address, offers] of [
    ["127.0.2.2", 1],
    [router, 0],
  ] as const) {
    const browser = await signInAt(address);
    await ipp(address, operations.printJob);
    assert.equal((await jobsFrom(address))[0]?.strength, "named");
    assert.equal((await requestApi(browser, "GET", "/api/v1/me/unclaimed")).json.jobs.length, offers);
  }
  for (let visitor = 0; visitor < 41; visitor++)
    assert.equal((await requestApi(from(router), "POST", "/api/v1/visits", { body: {} })).status, 200);
});

test("a document from a network that may only send waits, even on a direct queue", async () => {
  await box.quoin("queue", "add", "now", "--printer", "hall", "--direct");
  const upload = (browser: Endpoint, title: string) =>
    requestApi(browser, "POST", `/api/v1/me/documents?title=${title}&queue=now`, {
      raw: Buffer.from(document),
      headers: { "content-type": "application/pdf" },
    });
  const phone = await signInAt(wifi);
  const { id } = (await upload(phone, "Far")).json;
  const shown = await until("its price", async () => (await jobsFrom(wifi))[0]?.price);
  await upload(await signInAt(lab), "Near");
  await until("the near one", async () => (await fetchEndedJobs(box))[0]);
  assert.deepEqual(
    (await jobsFrom(wifi)).map(({ state }) => state),
    ["pending-held"],
  );
  const release = { body: { printer: "hall", shown }, headers: { "idempotency-key": "from-the-wifi" } };
  assert.equal(
    (await requestApi(phone, "POST", `/api/v1/me/jobs/${id}/release`, release)).json.code,
    "not-at-printer",
  );
});

test("links name the public address, whatever the request's host", async () => {
  const origin = "https://print.school.example";
  const proxied = from(wifi, { host: "print.school.example", "x-forwarded-proto": "https", origin });
  const isServed = async (browser: Endpoint) =>
    (await requestApi(browser, "GET", "/api/v1/visits")).status === 200;
  await box.quoin("establishment", "--public-address", "print.school.example");
  assert.ok(await isServed(proxied));
  assert.ok(await isServed(from(wifi, { origin })));
  for (const path of [
    "/api/v1/establishment/networks",
    "/sign-in/school/metadata",
    "/.well-known/security.txt",
  ])
    assert.match(
      (await requestApi(operatorAt(office), "GET", path)).text,
      /https:\/\/print\.school\.example["/]/,
      path,
    );
  const screen = await bindScreenAt(office);
  // The operator's loopback address would not lead a tablet to the box.
  assert.equal(screen.address.split("#")[0], `${origin}/kiosk`);
  assert.ok(screen.portal.startsWith(`${origin}/?printer=hall`));
  await assert.rejects(box.quoin("establishment", "--public-address", `${origin}/print`));
  await box.quoin("establishment", "--public-address", "");
  assert.equal(await isServed(proxied), false);
});

/** Returns the link that pairs a new screen, and the one in that screen's QR code. */
async function bindScreenAt(client: string): Promise<{ address: string; portal: string }> {
  const { token, address } = (
    await requestApi(operatorAt(client), "POST", "/api/v1/terminals/hall/screens", { body: {} })
  ).json;
  const cookie = cookieOf(await requestApi(from(client), "POST", "/api/v1/kiosk", { body: { token } }));
  return {
    address,
    portal: (await requestApi(from(client, { cookie }), "GET", "/api/v1/kiosk")).json.portal,
  };
}
