// Tests a user's own jobs: page ranges, missing credit, and the price of several together.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PriceName, PrinterName, UserId } from "#domain/ids.ts";
import { packFacts, plainTicket } from "#domain/jobs/document.ts";
import { money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import {
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";
import { setQuota } from "#test/daemon/state/limits/counted-jobs.ts";

const userOf = ({ box }: ServedBox, login: string): UserId =>
  (box.deps.accounting.query({ name: "user-by-login", login }) as User).id;

test("a user can type page ranges freely, and pages outside the document are refused", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const job = it.box.hold("Essay", userOf(it, "ann"));
  const capabilities = {
    makeModel: "Test",
    formats: ["application/pdf"],
    color: true,
    duplex: true,
    copies: 99,
    pageRanges: true,
    media: ["iso_a4_210x297mm"],
    askedAt: 1,
  };
  it.box.world.must({
    name: "report-printer",
    by: { kind: "box", name: "test" },
    printer: "hall" as PrinterName,
    capabilities,
  });
  const change = (body: object) => requestApi(ann, "PATCH", `/api/v1/me/jobs/${job.id}`, { body });
  const second = (await change({ pages: "2-" })).json;
  assert.deepEqual([second.pages, second.impressions, second.price, second.documentPages], ["2-", 1, 500, 2]);
  assert.equal((await change({ copies: 3 })).json.price, 1500, "what is not named stays");
  for (const [pages, expected] of [
    ["7-9", /2 or less/],
    ["two", /a list of pages like 1-3, 5/],
  ] as const) {
    const refused = await change({ pages });
    assert.deepEqual([refused.status, refused.json.code], [400, "bad-input"]);
    assert.match(refused.json.detail, expected);
  }
  assert.equal((await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs[0].pages, "2-");
  assert.deepEqual((await change({ pages: "" })).json.impressions, 6, "all of them again");
});

test("the user is warned before release that a monochrome printer prints colour pages in black", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const facts = packFacts({ pages: [{ color: true, size: "a4" }], copiesInside: 1, engine: "test" });
  it.box.hold("Poster", userOf(it, "ann"), {
    document: { format: "application/pdf", bytes: 4321, hash: "00", facts },
  });
  const places = async () => (await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs[0].places;
  const able = (color: boolean) => ({
    name: "report-printer" as const,
    by: { kind: "box" as const, name: "test" },
    printer: "hall" as PrinterName,
    capabilities: {
      makeModel: "Test",
      formats: ["application/pdf"],
      color,
      duplex: true,
      copies: 99,
      pageRanges: true,
      media: [],
      askedAt: 1,
    },
  });
  it.box.world.must(able(false));
  assert.deepEqual(await places(), [
    { printer: "hall", state: "unknown", price: 500, otherwise: ["hall prints in black only."] },
  ]);
  it.box.world.must(able(true));
  assert.deepEqual(await places(), [{ printer: "hall", state: "unknown", price: 2000 }]);
});

test("the first printer proposed is the cheapest that works, keeps colour and fits the user's credit", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const { world, conditions, hold } = it.box;
  const put = (path: string, body: object) => requestApi(it.socket, "PUT", `/api/v1/${path}`, { body });
  await put("prices/cheap", { mono: 100, color: 100 });
  await put("prices/gold", { mono: 60_000, color: 60_000 });
  const formats = ["application/pdf"];
  for (const [printer, price, color] of [
    ["grey", "cheap", false],
    ["hall", "default", true],
    ["gold", "gold", true],
  ] as const) {
    assert.equal((await put(`printers/${printer}`, { uri: `folder:/srv/${printer}`, price })).status, 200);
    const capabilities = {
      makeModel: "Test",
      formats,
      color,
      duplex: true,
      copies: 99,
      media: [],
      askedAt: 1,
    };
    world.must({
      name: "report-printer",
      by: { kind: "box", name: "test" },
      printer: printer as PrinterName,
      capabilities,
    });
  }
  await put("queues/main", { mode: "pull", printers: ["gold", "grey", "hall"], makeDefault: true });
  const facts = packFacts({ pages: [{ color: true, size: "a4" }], copiesInside: 1, engine: "test" });
  const job = hold("Poster", userOf(it, "ann"), {
    document: { format: "application/pdf", bytes: 4321, hash: "00", facts },
  });
  const proposed = async (path: string) => {
    const { jobs, places } = (await requestApi(ann, "GET", `/api/v1/me/${path}`)).json;
    return (places ?? jobs[0].places).map(({ printer }: { printer: string }) => printer);
  };
  assert.deepEqual(await proposed("jobs"), ["hall", "grey", "gold"]);
  conditions.set("hall", { name: "hall", state: "stopped", reasons: ["media-jam"] });
  assert.deepEqual(await proposed("jobs"), ["grey", "gold", "hall"]);
  conditions.set("grey", { name: "grey", state: "unreachable", reasons: [] });
  assert.deepEqual(
    await proposed(`quote?jobs=${job.id}`),
    ["gold", "grey", "hall"],
    "nor are several sent to one that stands still",
  );
});

test("a price quote for several jobs totals only the user's own jobs, and shows how much credit they lack", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const ben = await signInBrowser(it, "ben");
  const held = it.box.hold("One", userOf(it, "ann"));
  // A job from another box can have the same number. Within one millisecond, either job may sort first.
  const other = it.box.hold("Two", userOf(it, "ann"), { number: held.number });
  const [one, two] = held.id < other.id ? [held, other] : [other, held];
  const bens = it.box.hold("Bens", userOf(it, "ben"));
  const mine = (await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs;
  assert.deepEqual(
    mine.map(({ id }: { id: string }) => id),
    [two.id, one.id],
    "what was just sent stands first",
  );
  const jobList = [two.id, one.id, bens.number].join();
  const quote = async (endpoint: typeof ann) =>
    (await requestApi(endpoint, "GET", `/api/v1/me/quote?jobs=${jobList}`)).json.places;
  // Jobs that are printed together come out in the order in which they were sent.
  const jobs = [one, two].map(({ id, number }) => ({ id, number, price: 1000 }));
  assert.deepEqual(await quote(ann), [
    { printer: "hall", state: "unknown", total: 2000, jobs, printable: { total: 2000 } },
  ]);
  // A price request for a single job also returns its price lines.
  const lines = [{ color: false, size: "a4", impressions: 2, unitPrice: 500, permille: 1000, amount: 1000 }];
  assert.deepEqual(await quote(ben), [
    {
      printer: "hall",
      state: "unknown",
      total: 1000,
      missing: 1000,
      jobs: [{ id: bens.id, number: bens.number, price: 1000, lines }],
      printable: { total: 1000, missing: 1000, covered: [] },
    },
  ]);
  assert.equal((await requestApi(ben, "GET", "/api/v1/me/jobs")).json.jobs[0].places[0].missing, 1000);
  assert.equal((await requestApi(ann, "GET", "/api/v1/me/quote?jobs=1;2")).json.code, "bad-input");
});

test("a joint price names the job that waits for its activity, and leaves it out", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const [user, by] = [userOf(it, "ann"), { kind: "operator", name: "cli" } as const];
  const change = { activities: ["2401", "2402"], asksActivity: true };
  it.box.world.must({ name: "change-user", by, user, change });
  const [answered, open] = [it.box.hold("Plans", user), it.box.hold("Sections", user)];
  await it.box.deps.accounting.execute({ name: "change-job", by, job: answered.id, activity: "2401" });
  const [place] = (await requestApi(ann, "GET", `/api/v1/me/quote?jobs=${answered.id},${open.id}`)).json
    .places;
  assert.partialDeepStrictEqual(place, {
    total: 2000,
    refused: [{ id: open.id }],
    printable: { total: 1000 },
  });
  assert.equal(place.refused.length, 1);
});

test("a job over quota is marked as refused, but still shows its price and missing credit", async () => {
  await using it = await startFurnishedApi();
  const ben = await signInBrowser(it, "ben");
  setQuota(it.box.world, { kind: "user", name: userOf(it, "ben") }, { pages: 1 });
  const { id } = it.box.hold("Essay", userOf(it, "ben"));
  const [place] = (await requestApi(ben, "GET", `/api/v1/me/quote?jobs=${id}`)).json.places;
  assert.deepEqual([place.total, place.missing, place.jobs[0].price], [1000, 1000, 1000]);
  assert.deepEqual([place.refused[0].id, place.printable], [id, { total: 0 }]);
  const [own] = (await requestApi(ben, "GET", "/api/v1/me/jobs")).json.jobs[0].places;
  assert.deepEqual([own.price, own.missing, own.lacks.code], [1000, 1000, "quota-reached"]);
});

test("only the owner can undo a job's deletion, and only within the requested delay", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const ben = await signInBrowser(it, "ben");
  const one = it.box.hold("One", userOf(it, "ann"));
  const two = it.box.hold("Two", userOf(it, "ann"));
  const waiting = async () => {
    const jobs: { title: string; deleting?: true }[] = (await requestApi(ann, "GET", "/api/v1/me/jobs")).json
      .jobs;
    // Sort, because both jobs arrived within one millisecond and their order is undefined.
    return jobs.map(({ title, deleting }) => [title, deleting]).sort();
  };
  assert.equal((await requestApi(ann, "DELETE", `/api/v1/me/jobs/${one.id}?undo=60`)).status, 200);
  assert.deepEqual(await waiting(), [
    ["One", true],
    ["Two", undefined],
  ]);
  assert.equal((await requestApi(ben, "POST", `/api/v1/me/jobs/${one.id}/keep`)).json.code, "no-such-thing");
  assert.equal((await requestApi(ann, "POST", `/api/v1/me/jobs/${one.id}/keep`)).json.deleting, undefined);
  assert.equal((await requestApi(ann, "DELETE", `/api/v1/me/jobs/${two.id}`)).status, 200);
  assert.deepEqual(await waiting(), [["One", undefined]]);
  assert.equal((await requestApi(ann, "DELETE", `/api/v1/me/jobs/${one.id}?undo=61`)).json.code, "bad-input");
});

test("a job deleted by an administrator leaves its owner's list, and the owner cannot undo that", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const { id } = it.box.hold("One", userOf(it, "ann"));
  await requestApi(ann, "DELETE", `/api/v1/me/jobs/${id}?undo=60`);
  await requestApi(it.socket, "DELETE", `/api/v1/jobs/${id}?undo=60&reason=double`);
  assert.deepEqual((await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs, []);
  assert.equal((await requestApi(ann, "POST", `/api/v1/me/jobs/${id}/keep`)).json.code, "job-not-possible");
  assert.equal((await requestApi(it.socket, "POST", `/api/v1/jobs/${id}/keep`)).status, 200);
  assert.equal((await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs.length, 1);
});

test("a document sent twice is marked as a duplicate while it is held", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const one = it.box.hold("Essay", userOf(it, "ann"));
  const two = it.box.hold("Essay", userOf(it, "ann"));
  assert.ok(two.document);
  const document = { ...two.document, sentTwice: true } as const;
  await it.box.deps.accounting.execute({
    name: "describe-document",
    by: { kind: "box", name: "test" },
    job: two.id,
    document,
  });
  const jobs: { id: string; sentTwice?: true }[] = (await requestApi(ann, "GET", "/api/v1/me/jobs")).json
    .jobs;
  const sentTwiceById = new Map(jobs.map(({ id, sentTwice }) => [id, sentTwice]));
  assert.deepEqual([sentTwiceById.get(one.id), sentTwiceById.get(two.id)], [undefined, true]);
  const body = { printer: "hall", shown: 1000 };
  const released = await requestApi(ann, "POST", `/api/v1/me/jobs/${two.id}/release`, {
    body,
    headers: { "idempotency-key": "wanted-twice" },
  });
  assert.equal(released.status, 200, "whoever wants it twice gets it");
});

test("a scheduled job shows its automatic print time only if its sender was authenticated", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const sent = it.box.hold("Poster", userOf(it, "ann"));
  const queue = { name: sent.queue, mode: "direct", printers: ["hall" as PrinterName] } as const;
  it.box.world.must({ name: "set-queue", by: { kind: "operator", name: "cli" }, makeDefault: true, queue });
  const change = {
    name: "change-job",
    by: { kind: "box", name: "test" },
    job: sent.id,
    heldByClient: false,
    holdUntil: "night",
  } as const;
  const job = it.box.world.must(change);
  const named = {
    ...job,
    id: `${job.id.slice(0, -4)}0000` as typeof job.id,
    number: 4711,
    sender: { ...job.sender, strength: "named" },
  } as const;
  await it.box.deps.accounting.execute({ name: "accept-job", by: change.by, job: named });
  const jobs: { number: number; later?: string }[] = (await requestApi(ann, "GET", "/api/v1/me/jobs")).json
    .jobs;
  assert.deepEqual(
    new Map(jobs.map(({ number, later }) => [number, later])),
    new Map([
      [job.number, "night"],
      [4711, undefined],
    ]),
  );
});

test("a job that needs a card or its owner's confirmation shows no automatic print time", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const job = it.box.hold("Essay", userOf(it, "ann"));
  const by = { kind: "operator", name: "cli" } as const;
  const { execute: propose } = it.box.deps.accounting;
  const later = async () => (await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs[0].later;
  const printing = (mode: "direct" | "pull") =>
    propose({
      name: "set-queue",
      by,
      makeDefault: true,
      queue: { name: job.queue, mode, printers: ["hall" as PrinterName] },
    });
  await propose({ name: "change-job", by, job: job.id, heldByClient: false, holdUntil: "night" });
  await printing("direct");
  assert.equal(await later(), "night");
  await printing("pull");
  assert.equal(await later(), undefined, "here a card prints");
  await printing("direct");
  assert.ok(job.document);
  await propose({
    name: "describe-document",
    by,
    job: job.id,
    document: { ...job.document, sentTwice: true },
  });
  assert.equal(await later(), undefined, "it waits for its owner's word");
});

test("stapling is offered if a printer of the queue can staple, is priced per copy and can be removed", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const job = it.box.hold("Essay", userOf(it, "ann"));
  const { world } = it.box;
  const by = { kind: "box", name: "test" } as const;
  const waiting = async () => (await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs[0];
  assert.deepEqual(
    [(await waiting()).finishing, (await waiting()).finishings],
    ["none", ["none"]],
    "there is nothing to choose",
  );
  const able = {
    makeModel: "Test",
    formats: ["application/pdf"],
    color: true,
    duplex: true,
    copies: 99,
    media: [],
    askedAt: 1,
  };
  world.must({
    name: "report-printer",
    by,
    printer: "hall" as PrinterName,
    capabilities: { ...able, finishings: { staple: 4 } },
  });
  world.must({ name: "set-price", by, profile: { name: "default" as PriceName, finishing: money(200) } });
  const { price, finishings } = await waiting();
  assert.deepEqual(finishings, ["none", "staple"]);
  const change = async (body: object) =>
    (await requestApi(ann, "PATCH", `/api/v1/me/jobs/${job.id}`, { body })).json;
  const stapled = await change({ finishing: "staple", copies: 2 });
  assert.deepEqual([stapled.finishing, stapled.price], ["staple", 2 * (price + 200)]);
  assert.equal((await change({ finishing: "none" })).price, 2 * price);

  await change({ finishing: "staple" });
  world.must({ name: "report-printer", by, printer: "hall" as PrinterName, capabilities: able });
  const stuck = await waiting();
  assert.deepEqual(
    [stuck.finishings, stuck.places[0].price],
    [["none", "staple"], undefined],
    "what can no longer be had can be taken back",
  );
  assert.equal((await change({ finishing: "none" })).places[0].price, 2 * price);
});

test("choosing folding for a held job raises its price, and an option that its queue's printers lack is refused", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const job = it.box.hold("Essay", userOf(it, "ann"));
  const by = { kind: "box", name: "test" } as const;
  const capabilities = {
    ...defaultCapabilities,
    trays: ["main"],
    paperTypes: ["stationery", "cardstock"],
    finishes: ["fold-half"] as const,
  };
  it.box.world.must({ name: "report-printer", by, printer: "hall" as PrinterName, capabilities });
  it.box.world.must({
    name: "set-price",
    by,
    profile: { name: "default" as PriceName, finishes: { fold: money(300) } },
  });
  const change = (options: object) =>
    requestApi(ann, "PATCH", `/api/v1/me/jobs/${job.id}`, { body: { options } });
  const plain = (await change({})).json;
  assert.deepEqual(plain.options, [
    { name: "paperType", value: "auto", values: ["auto", "cardstock"] },
    { name: "fold", value: "none", values: ["none", "fold-half"] },
  ]);
  assert.equal((await change({ fold: "fold-half" })).json.price, plain.price + 300);
  for (const wrong of [
    { fold: "fold-z" },
    { tray: "tray-2" },
    { glitter: "gold" },
    { paperType: "a\r\n@PJL" },
  ])
    assert.equal((await change(wrong)).status, 400, JSON.stringify(wrong));
  assert.equal((await change({ paperType: "cardstock" })).json.price, plain.price + 300, "the fold stays");
  assert.equal((await change({ fold: "none" })).json.price, plain.price);
});

test("a job unlocked by PIN in the portal stays unlocked until the user signs out", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const job = it.box.hold("Contract", userOf(it, "ann"));
  let isSignedIn = (): boolean => assert.fail("nothing was typed");
  Object.assign(it.box.deps.locks, {
    unlock: async (_job: unknown, _secret: unknown, _by: unknown, until: () => boolean) => {
      isSignedIn = until;
      return { done: true };
    },
  });
  assert.equal(
    (await requestApi(ann, "POST", `/api/v1/me/jobs/${job.id}/unlock`, { body: { secret: "2468" } })).status,
    200,
  );
  assert.equal(isSignedIn(), true);
  assert.equal((await requestApi(ann, "DELETE", "/api/v1/session")).status, 200);
  assert.equal(isSignedIn(), false);
});

test("only the owner sees a job's preview, and nobody does while the job is locked", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const eve = await signInBrowser(it, "eve");
  const job = it.box.hold("Contract", userOf(it, "ann"));
  Object.assign(it.box.deps.pictures, { has: () => true, read: async () => Buffer.from("a picture") });
  const path = `/api/v1/me/jobs/${job.id}/picture`;
  const seen = await requestApi(ann, "GET", path);
  assert.deepEqual([seen.status, seen.headers["content-type"], seen.text], [200, "image/png", "a picture"]);
  assert.equal((await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs[0].picture, true);
  assert.equal((await requestApi(eve, "GET", path)).status, 404);
  Object.assign(it.box.deps.locks, { of: () => "pin" });
  assert.equal((await requestApi(ann, "GET", path)).status, 404);
  assert.equal((await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs[0].picture, undefined);
});

test("changing a job's paper size reprices it and can be undone", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const job = it.box.hold("Essay", userOf(it, "ann"));
  const capabilities = {
    makeModel: "Test",
    formats: ["application/pdf"],
    color: true,
    duplex: true,
    copies: 99,
    pageRanges: true,
    askedAt: 1,
    media: ["iso_a4_210x297mm", "iso_a3_297x420mm", "iso_c5_162x229mm"],
  };
  it.box.world.must({
    name: "report-printer",
    by: { kind: "box", name: "test" },
    printer: "hall" as PrinterName,
    capabilities,
  });
  const change = async (paper: string) =>
    (await requestApi(ann, "PATCH", `/api/v1/me/jobs/${job.id}`, { body: { paper } })).json;
  const own = await change("own");
  assert.deepEqual([own.paper, own.papers], ["own", ["own", "a4", "a3"]]);
  const large = await change("a3");
  assert.deepEqual([large.paper, large.price], ["a3", 2 * own.price]);
  assert.equal((await change("own")).price, own.price);
});

test("the rest of a print is in colour only if a page that is still to come is", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const facts = packFacts({
    pages: [true, true, false].map((color) => ({ color, size: "a4" })),
    copiesInside: 1,
    engine: "test",
  });
  const document = { format: "application/pdf", bytes: 1, hash: "00", facts } as const;
  const rests = [2, 3].map((page) =>
    it.box.hold("Essay", userOf(it, "ann"), {
      document,
      ticket: { ...plainTicket, resumeAt: { copy: 1, page } },
    }),
  );
  const jobs: MyJobView[] = (await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs;
  assert.deepEqual(
    rests.map((rest) => jobs.find(({ id }) => id === rest.id)?.colored),
    [true, false],
  );
});

test("a box proposes the printer of its own building first", async () => {
  await using it = await startFurnishedApi();
  const send = async (path: string, body: object): Promise<void> => {
    const { status, text } = await requestApi(it.socket, "PUT", `/api/v1/${path}`, { body });
    assert.equal(status, 200, text);
  };
  await send("printers/hall", { uri: "folder:/srv/hall", site: "north" });
  await send("printers/lab", { uri: "folder:/srv/lab", site: "south" });
  await send("queues/main", { mode: "pull", printers: ["hall", "lab"] });
  const ann = await signInBrowser(it, "ann");
  it.box.hold("Essay", userOf(it, "ann"));
  const proposed = async () =>
    (await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs[0].places[0].printer;
  assert.equal(await proposed(), "hall");
  const unit = { kind: "site", name: "south", boxes: [it.box.deps.box] } as const;
  it.box.world.must({ name: "set-unit", by: { kind: "operator", name: "cli" }, unit });
  assert.equal(await proposed(), "lab");
});

test("a user's list names the page sizes of a document, unless they are the usual one", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  for (const sizes of [["a4"], ["a1", "a1"], ["a4", "a3"], ["other"]] as const) {
    const pages = sizes.map((size, n) => ({ color: n === 0, size }));
    const facts = packFacts({ pages, copiesInside: 1, engine: "test" });
    it.box.hold(sizes.join(), userOf(it, "ann"), {
      document: { format: "application/pdf", bytes: 4321, hash: "00", facts },
    });
  }
  const jobs: MyJobView[] = (await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs;
  assert.deepEqual(Object.fromEntries(jobs.map(({ title, pageSizes }) => [title, pageSizes])), {
    a4: undefined,
    "a1,a1": "A1",
    "a4,a3": "A4, A3",
    other: undefined,
  });
});
