// Opens a real box to printing from outside, and sends it every IPP operation at every kind of path from there.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import {
  boolean,
  group,
  groupOf,
  keyword,
  numberOf,
  numbersOf,
  plainText,
  uri,
} from "#ipp-protocol/build.ts";
import { decode, encode } from "#ipp-protocol/codec.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { cookieOf, password, requestApi } from "#test/daemon/http/api-fixture.ts";
import {
  buildIppRequest,
  type IppRequest,
  integerValue,
  jobIdOf,
  post,
  sendIpp,
} from "#test/daemon/ipp/ipp-client.ts";
import { addPerson, hallConfig, until } from "../support/box-process.ts";
import {
  releaseWithCard,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

const [office, proxy, banned, home] = ["127.0.1.1", "127.0.1.9", "127.0.3.1", "127.0.4.1"];
const host = "print.example.org";
const document = buildCalibrationPdf("Essay");
const { box, printer } = await startHallInOwnProcess(
  { after },
  { box: { args: ["--ipps", "127.0.0.1:0"], config: `${hallConfig}spool: { maxJobsPerPerson: 3 }\n` } },
);
const { client, ready } = box;
const port = Number(new URL(ready.ipp).port);
await addPerson(box, { login: "karim", name: "Karim", card: "BEEF01" });
await client.call("PUT /api/v1/queues/{queue}", {
  params: { queue: "desk" },
  body: { mode: "direct", printers: ["hall"] },
});
await client.call("PATCH /api/v1/settings", {
  body: { values: { "network.reverseProxies": proxy } },
});

async function addAddress(login: string, queue = "school"): Promise<string> {
  const made = await client.call("POST /api/v1/users/{login}/queue-tokens", {
    params: { login },
    body: { queue },
  });
  return new URL(made.uri).pathname;
}
const [amelies, karims, direct] = [
  await addAddress("amelie"),
  await addAddress("karim"),
  await addAddress("amelie", "desk"),
];
const tokenOf = (path: string): string => path.replace(/.*\//, "");

const fromHome = { from: home, secure: true, headers: { host } };
const send = (code: number, path = amelies, more: Partial<IppRequest> = {}) =>
  sendIpp(port, { code, path, printer: path, ...fromHome, ...more });
const forwarded = (from: string, scheme = "https") => ({
  from,
  secure: false,
  headers: { host, "x-forwarded-for": home, "x-forwarded-proto": scheme },
});
const switchTo = (to: string) => box.quoin("establishment", "--outside-print-port", to);
const permitted =
  "cancelJob closeJob createJob getJobAttributes getJobs getPrinterAttributes printJob sendDocument validateJob".split(
    " ",
  );

test("printing from outside is off until a place with a public address and its own networks turns it on", async () => {
  await assert.rejects(switchTo("443"), /public.address/);
  await box.quoin("establishment", "--public-address", host);
  await assert.rejects(switchTo("443"), /Anybody could print|network-open-to-all/);
  await box.quoin("network", "set", "Office", "--ranges", "127.0.0.0/23", "--allows", "console");
  await box.quoin("network", "set", "Banned", "--ranges", banned, "--allows", "nothing");
  await box.quoin("network", "elsewhere", "--allows", "portal");
  assert.equal((await send(operations.validateJob)).http, 403);
  await assert.rejects(switchTo("70000"));
  await switchTo("443");
  assert.equal((await send(operations.validateJob)).status, statuses.ok);
});

test("at home, the portal hands out the public address, whose document waits for the card", async () => {
  await client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password },
  });
  const anonymous = { url: ready.http, from: home };
  const session = await requestApi(anonymous, "POST", "/api/v1/session", {
    body: { login: "amelie", password },
  });
  const page = {
    ...anonymous,
    headers: { cookie: cookieOf(session), "quoin-csrf": session.json.csrf },
  };
  const { queues, network } = (await requestApi(page, "GET", "/api/v1/me/addresses")).json;
  assert.deepEqual([queues.length, queues[0].name, network], [1, "school", undefined]);
  const { json: made } = await requestApi(page, "POST", "/api/v1/me/addresses", {
    body: { queue: "school", device: "Laptop" },
  });
  assert.equal(made.uri, `ipps://${host}:443/ipp/print/school/${tokenOf(made.uri)}`);
  assert.ok((await requestApi(page, "GET", made.scripts.shell)).text.includes(made.uri));

  await send(operations.printJob, new URL(made.uri).pathname, { document, user: "karim" });
  const [job] = await waitForPricedJobs(box, 1);
  assert.deepEqual([job?.login, job?.strength, printer.paper.length], ["amelie", "proven", 0]);
  await releaseWithCard(box);
  assert.equal((await waitForEndedJobs(box))[0]?.charged, 3_000);
});

test("of all operations, a personal address has only those that send, follow and cancel a job", async () => {
  const { message } = await send(operations.getPrinterAttributes);
  const announced = numbersOf(groupOf(message, tags.printer), "operations-supported");
  for (const [name, code] of Object.entries({ ...operations, unknown: 0x7777 })) {
    const { http, status } = await send(code, amelies, forwarded(proxy));
    const isPermitted = permitted.includes(name);
    assert.deepEqual(
      [http, status !== statuses.operationNotSupported, announced.includes(code)],
      [200, isPermitted, isPermitted],
      name,
    );
  }
});

test("every operation is refused at every other path", async () => {
  const others = [
    "/",
    "/ipp/print",
    "/ipp/print/school",
    "/printers",
    "/printers/school",
    "/jobs/1",
    "/admin",
    direct,
    `${amelies}/..`,
    amelies.replace("ipp/print", "printers"),
    amelies.replace("school", "none"),
  ];
  for (const path of others)
    for (const [name, code] of Object.entries(operations))
      assert.equal(
        (await send(code, path, { ...forwarded(proxy), printer: amelies })).http,
        403,
        `${name} at ${path}`,
      );
  for (const printer of [karims, direct, "/ipp/print/desk"])
    assert.equal((await send(operations.printJob, amelies, { printer, document })).status, statuses.notFound);
  const { headers } = forwarded(proxy);
  for (const method of ["GET", "HEAD", "PUT", "OPTIONS"])
    for (const path of ["/", amelies])
      assert.equal(
        (await requestApi({ url: `http://127.0.0.1:${port}`, from: proxy, headers }, method, path)).status,
        403,
      );
});

test("a right address is refused when it comes in any other way", async () => {
  const ways = {
    "without TLS": { secure: false },
    "without TLS to the proxy": forwarded(proxy, "http"),
    "with a mere claim of TLS": forwarded(home),
    "through an unlisted proxy on the site": forwarded(office),
    "at another name": { headers: { host: "box.example.org" } },
    "with a password": { headers: { host, authorization: `Basic ${btoa(`amelie:${password}`)}` } },
    "from a network that allows nothing": { from: banned },
  };
  for (const [way, request] of Object.entries(ways))
    assert.equal((await send(operations.validateJob, amelies, request)).http, 403, way);
});

test("a job from outside cannot bring a subscription along", async () => {
  const request = buildIppRequest({ code: operations.printJob, printer: amelies });
  const groups = [...request.groups, group(tags.subscription, [keyword("notify-pull-method", "ippget")])];
  const { body } = await post(port, { ...fromHome, path: amelies }, [
    encode({ ...request, groups }),
    document,
  ]);
  assert.equal(
    numberOf(groupOf(decode(body).message, tags.subscription), "notify-status-code"),
    statuses.forbidden,
  );
});

test("other people's jobs do not exist, and a person's limit follows them to every address", async () => {
  const print = (from: string) => send(operations.printJob, karims, { document, from });
  const his = [jobIdOf(await print(office)), jobIdOf(await print(home)), jobIdOf(await print("127.0.4.2"))];
  assert.equal(jobIdOf(await print("127.0.4.3")), 0);
  await waitForPricedJobs(box, 4);
  const { jobs } = await send(operations.getJobs, karims, { operation: [keyword("which-jobs", "all")] });
  assert.deepEqual(
    jobs.map((job) => numberOf(job, "job-id")),
    his,
  );
  const { message } = await send(operations.getPrinterAttributes, karims);
  assert.equal(numberOf(groupOf(message, tags.printer), "queued-job-count"), 3);
  const last = boolean("last-document", true);
  const byNumber = { operation: [integerValue("job-id", his[1] ?? 0), last] };
  const byUri = { printer: "", operation: [uri("job-uri", `ipps://${host}/jobs/${his[1]}`), last] };
  for (const name of ["getJobAttributes", "cancelJob", "sendDocument", "closeJob"] as const)
    for (const request of [byNumber, byUri])
      assert.equal((await send(operations[name], amelies, request)).status, statuses.notFound, name);
  assert.equal((await send(operations.cancelJob, karims, byNumber)).status, statuses.ok);
});

test("answers at the public name lead only there, from outside and from the site", async () => {
  const operation = [keyword("requested-attributes", "all")];
  for (const from of [home, office])
    for (const code of [operations.getPrinterAttributes, operations.getJobs]) {
      const { message } = await send(code, karims, { from, operation });
      const said = message.groups
        .flatMap(({ attributes }) => attributes)
        .flatMap(({ values }) => values.map((value) => plainText(value)))
        .join(" ");
      const origins = new Set(said.match(/\w+:\/\/[^/]+/g)).add(`https://${host}`);
      assert.deepEqual([...origins].sort(), [`https://${host}`, `ipps://${host}:443`]);
      assert.doesNotMatch(said, /127\.0\.|localhost|amelie/);
    }
});

test("the log has a mistyped address's sender, and no part of any address", async () => {
  const mistyped = `${amelies}x`;
  const [printed, fetched] = await Promise.all([
    send(operations.printJob, mistyped),
    requestApi({ url: ready.http }, "GET", `/add/school/${tokenOf(mistyped)}/quoin.sh`),
  ]);
  assert.deepEqual([printed.http, fetched.status], [404, 404]);
  const line = await until("the log line", async () => /"wrong-try","way":"ipp".*/.exec(box.log())?.[0]);
  assert.ok(line.includes(home), line);
  for (const path of [amelies, karims, direct]) assert.ok(!box.log().includes(tokenOf(path).slice(0, 12)));
});

test("while it is on, every other address cannot be allowed to print", async () => {
  for (const access of ["print", "console"])
    await assert.rejects(
      box.quoin("network", "elsewhere", "--allows", access),
      /close the printing port|network-outside-printing/,
    );
  assert.equal((await send(operations.validateJob, "/ipp/print/school")).http, 403);
});

test("once it is switched off, the address prints only on the site", async () => {
  await switchTo("0");
  assert.equal((await send(operations.validateJob)).http, 403);
  assert.equal((await send(operations.validateJob, amelies, { from: office })).status, statuses.ok);
});
