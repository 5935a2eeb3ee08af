// Tests how patrons sign in, with the real decisions and a library system on a socket.
import assert from "node:assert/strict";
import dns from "node:dns";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { type TestContext, test } from "node:test";
import type { Config } from "#config/index.ts";
import type { Core } from "#core.ts";
import { type FakeLibrary, type FakePatron, sipAccount, startLibrarySystem } from "#demo/library-system.ts";
import { attemptsPerReader } from "#domain/access/sign-in-lockout.ts";
import type { User } from "#domain/people/user.ts";
import { librarySilenceMs } from "#features/library/library-system.ts";
import { describeLibrary } from "#features/library/service-card.ts";
import { libraryTimeoutMs } from "#features/library/sip-connection.ts";
import { setSiteAuthorities } from "#runtime/outgoing/site-authorities.ts";
import { priceRelease } from "#state/decide/jobs/payer-and-print-checks.ts";
import { keys } from "#state/storage/keys.ts";
import { amelie, buildDocumentFacts, hall, jobOf, operator } from "#test/daemon/state/school.ts";
import { createSelfSigned } from "#test/fakes/clouds/self-signed.ts";
import { partial } from "#test/fakes/partial.ts";
import { barcode, nameOf, startSignIn } from "./library-sign-in.ts";

async function setUp(t: TestContext, dialect: FakeLibrary["dialect"] = "sipserver") {
  const zoe: FakePatron = { barcode, name: "Zoé Lang", pin: "4711", category: "Adult", internalId: "77" };
  const server = await startLibrarySystem({ dialect, patrons: [zoe] });
  t.after(() => server.close());
  return { zoe, server, ...(await startSignIn(t, { ...sipAccount, url: server.url })) };
}

for (const dialect of ["sipserver", "koha"] as const)
  test(`${dialect}: only the right PIN makes an account, which keeps no more than it needs`, async (t) => {
    const { enter, account, world, zoe, server } = await setUp(t, dialect);
    assert.equal(await enter(barcode, "0000"), "sign-in-failed");
    assert.equal(await enter("29999"), "sign-in-failed");
    assert.throws(() => account());
    assert.deepEqual(await Promise.all([enter(), enter("2 1234 00001 2345")]), ["Zoé Lang", "Zoé Lang"]);
    assert.deepEqual([account().groups, account().limited], [["Adult"], true]);
    assert.doesNotMatch(
      JSON.stringify([...world.records, world.rows]),
      /Mill Lane|19640925|home\.example|4711/,
    );
    const [revision, requests] = [world.revision, server.requests.length];
    await enter();
    assert.deepEqual([world.revision, server.requests.length], [revision, requests + 3]);
    world.must({
      name: "change-user",
      by: operator,
      user: account().id,
      change: { groups: ["Adult", "Club"] },
    });
    zoe.category = "Senior";
    await enter();
    assert.deepEqual(account().groups, ["Club", "Senior"]);
    assert.deepEqual(world.breaches(), []);
  });

test("an empty PIN, a bar or a line's end is never sent, and failed attempts lock the barcode", async (t) => {
  const { enter, server } = await setUp(t, "koha");
  for (const login of [`${barcode}|AD4711`, `${barcode}\r99`])
    assert.equal(await enter(login), "sign-in-failed");
  for (const pin of ["", " ", "4711|", "4711\r", "47\n11"])
    assert.equal(await enter(barcode, pin), "sign-in-failed");
  assert.equal(await enter("2 1234000012345"), "locked");
  assert.deepEqual(server.requests, []);
});

test("the password of a mistyped staff login is not sent to the library system", async (t) => {
  const { enter, server } = await setUp(t);
  for (const login of ["admn", "pmartn2"])
    assert.equal(await enter(login, "a long password"), "sign-in-failed");
  assert.deepEqual(server.requests, []);
});

test("a system that begins to call any PIN right lets no stranger in", async (t) => {
  const { enter, zoe } = await setUp(t);
  await enter();
  delete zoe.pin;
  assert.equal(await enter(barcode, "0000"), "patron-without-pin");
});

test("a wrong answer signs nobody in, and is named", async (t) => {
  const { enter, server, library } = await setUp(t);
  const changes = [
    [barcode, "21234000099999", "other-patron"],
    ["CQY|", "", "pin-unchecked"],
    ["CQY|", "CQY|CQN|", "garbled"],
    [/^.*$/, "96", "garbled"],
    ["Mill", "x".repeat(100_000), "garbled"],
  ] as const;
  for (const [from, to, problem] of changes) {
    server.rewrite = (answer) => answer.replace(from, to);
    assert.deepEqual([await enter(), library.lastProblem()], ["library-away", problem]);
  }
  server.rewrite = undefined;
  server.send = (socket, bytes) => socket.end(bytes.subarray(0, -12));
  assert.equal(await enter(), "library-away");
  server.send = (socket, bytes) => socket.write(String(bytes).replace(/AY.AZ..../, ""));
  assert.deepEqual([await enter(), library.lastProblem()], ["Zoé Lang", undefined]);
});

test("a right checksum, a sequence number and the field BL are not demanded", async (t) => {
  const { enter, server } = await setUp(t);
  server.send = (socket, bytes) => socket.write(String(bytes).replace(/AY.AZ..../, "AY0AZ0000"));
  server.rewrite = (answer) => answer.replace("BLY|", "");
  assert.deepEqual([await enter(barcode, "0000"), await enter()], ["sign-in-failed", "Zoé Lang"]);
});

test("the number alone is not enough unless the system says that it knows the card", async (t) => {
  const { enter, server, set } = await setUp(t);
  set({ cardAlone: true });
  server.rewrite = (answer) => answer.replace("BLN|", "");
  assert.equal(await enter("29999"), "library-away");
});

test("the service's card and its test say what holds when the number alone is accepted", async (t) => {
  const { library, server, set, zoe } = await setUp(t);
  const config = partial<Config>({ library: set({ cardAlone: true }) });
  const context = partial<Core>({ config });
  const libraryService = describeLibrary(library);
  assert.match(String(await libraryService.listFacts(context, "en")), /number may be enough/);
  server.rewrite = (answer) => answer.replace(/CQ.\|/, "");
  zoe.flags = "    Y";
  const outcome = await libraryService.planTest(context)?.run(operator, { barcode, pin: "0000" });
  assert.equal(outcome?.describe("en"), "A block stops the test card from printing.");
});

test("a request is sent again when the system asks for that", async (t) => {
  const { enter, server } = await setUp(t);
  server.send = (socket) => {
    server.send = undefined;
    socket.write("96AZFEF6\r");
  };
  assert.equal(await enter(), "Zoé Lang");
  assert.deepEqual(
    server.requests.map((line) => line.slice(0, 2)),
    ["93", "99", "63", "63", "63"],
  );
  assert.equal(server.requests[2], server.requests[3]);
});

test("a system that ends its lines with LF is understood", async (t) => {
  const { enter, server, set } = await setUp(t);
  const relay = createServer((client) => {
    const upstream = connect(Number(new URL(server.url).port), "127.0.0.1");
    client.on("error", () => client.destroy()).pipe(upstream);
    upstream.on("error", () => client.destroy());
    upstream.on("data", (bytes) => client.write(String(bytes).replaceAll("\r", "\n")));
  });
  await once(relay.listen(0, "127.0.0.1"), "listening");
  t.after(() => relay.close());
  set({ url: `sip2://127.0.0.1:${(relay.address() as AddressInfo).port}` });
  assert.deepEqual([await enter(barcode, "0000"), await enter()], ["sign-in-failed", "Zoé Lang"]);
});

test("a name in Latin-1 is read, and Koha's user name is no barcode", async (t) => {
  const { enter, server, zoe, library } = await setUp(t, "koha");
  server.encoding = "latin1";
  zoe.userId = "zlang";
  assert.equal(await enter(), "Zoé Lang");
  assert.deepEqual([await enter("zlang"), library.lastProblem()], ["sign-in-failed", undefined]);
});

test("while the system is silent, a patron who was here goes on for a while", async (t) => {
  const { enter, server, clock, set } = await setUp(t);
  set({ graceHours: 1 });
  await enter();
  await enter(barcode, "4712");
  server.send = () => clock.advance(libraryTimeoutMs);
  assert.equal(await enter(), "Zoé Lang");
  const requests = server.requests.length;
  assert.equal(await enter(barcode, "0000"), "sign-in-failed");
  assert.equal(await enter("29999"), "library-away");
  assert.equal(server.requests.length, requests);
  clock.advance(3_600_000);
  assert.equal(await enter(), "library-away");
  server.send = undefined;
  clock.advance(librarySilenceMs);
  assert.equal(await enter(), "Zoé Lang");
});

test("a PIN that the library has refused does not come back in an outage", async (t) => {
  const { enter, server, zoe } = await setUp(t);
  await enter();
  zoe.pin = "9999";
  assert.equal(await enter(), "sign-in-failed");
  await server.close();
  assert.equal(await enter(), "library-away");
});

test("each block stops a patron only if the library says so", async (t) => {
  const { enter, zoe, set } = await setUp(t);
  const blocks = [
    ["stopBarred", { flags: "YYYY" }],
    ["stopLost", { flags: "    Y" }],
    ["stopOverdue", { flags: "      Y" }],
    ["stopOwing", { flags: "           Y" }],
    ["stopExpired", { expires: "19691231" }],
  ] as const;
  for (const [setting, state] of blocks) {
    Object.assign(zoe, state);
    set({ [setting]: true });
    assert.equal(await enter(), "patron-blocked", setting);
    set({ [setting]: false });
    assert.equal(await enter(), "Zoé Lang", setting);
  }
});

test("a block also stops a badge and a waiting document, and holds in an outage", async (t) => {
  const { enter, zoe, world, account, signIn, server } = await setUp(t);
  await enter();
  const user = account().id;
  world.must({ name: "add-card", by: operator, user, index: "C0FFEE" });
  const job = jobOf("j1", buildDocumentFacts(1));
  assert.equal(nameOf(await signIn.byCard("C0FFEE", "hall")), "Zoé Lang");
  zoe.flags = "    Y";
  assert.equal(nameOf(await signIn.byCard("C0FFEE", "hall")), "patron-blocked");
  assert.partialDeepStrictEqual(
    priceRelease(world.reader, { ...job, sender: { ...job.sender, user } }, hall, job.ticket),
    {
      refused: "patron-blocked",
    },
  );
  await server.close();
  assert.equal(await enter(), "patron-blocked");
});

test("a class of new patrons does not lock the terminal, and clears nobody's wrong codes", async (t) => {
  const { server, signIn } = await setUp(t);
  for (let guess = 1; guess < attemptsPerReader.most; guess++) await signIn.byCode(`9000${guess}`, "hall");
  for (const [i, present] of (["byCode", "byCard", "byCode"] as const).entries()) {
    const pupil = { barcode: `2100000000010${i}`, name: `Pupil ${i}`, pin: "1234" };
    server.patrons.push(pupil);
    assert.equal(nameOf(await signIn[present](pupil.barcode, "hall")), "sign-in-failed");
    assert.equal(nameOf(await signIn.byCardAndSecret(pupil.barcode, pupil.pin, "hall")), pupil.name);
    assert.equal(signIn.refuseIfCodesLocked("hall"), undefined);
  }
  await signIn.byCode(barcode, "hall");
  assert.equal(nameOf(await signIn.byCardAndSecret(barcode, "0000", "hall")), "sign-in-failed");
  assert.equal(signIn.refuseIfCodesLocked("hall")?.refused, "locked");
});

test("the library opens no account of somebody else, and none with a role", async (t) => {
  const { enter, server, world, account, signIn } = await setUp(t);
  server.patrons.push({ barcode: "amelie", name: account("amelie").name, pin: "4711" });
  assert.equal(await enter("amelie"), "sign-in-failed");
  assert.deepEqual(server.requests, []);
  await enter();
  world.must({ name: "add-card", by: operator, user: amelie, index: barcode });
  assert.equal(nameOf(await signIn.byCard(barcode, "hall")), account("amelie").name);
  world.must({ name: "change-user", by: operator, user: account().id, change: { roles: ["administrator"] } });
  assert.equal(await enter(), "sign-in-failed");
});

for (const dialect of ["sipserver", "koha"] as const)
  test(`${dialect}: an account follows its patron to a new card, and not the card to a new patron`, async (t) => {
    const { enter, zoe, world, account } = await setUp(t, dialect);
    await enter();
    const { id: user } = account();
    zoe.barcode = "B200";
    if (dialect === "koha")
      world.must({ name: "change-user", by: operator, user, change: { logins: ["B200"] } });
    assert.deepEqual(
      [await enter("B200"), await enter("b200"), account("b200").id],
      ["Zoé Lang", "Zoé Lang", user],
    );
    assert.throws(() => account());
    const holder = { ...zoe };
    Object.assign(zoe, { name: "Hugo Roy", internalId: "78" });
    assert.equal(await enter("B200"), "patron-taken");
    world.must({ name: "close-user", by: operator, user, jobs: [], reason: "left" });
    Object.assign(zoe, holder);
    assert.equal(await enter("B200"), "account-closed");
    Object.assign(zoe, { name: "Hugo Roy", internalId: "78" });
    assert.equal(await enter("B200"), "Hugo Roy");
    assert.notEqual(account("b200").id, user);
  });

test("the test names a wrong account, a port of the box and a certificate that is not trusted", async (t) => {
  const { library, set, enter, guard, server } = await setUp(t);
  assert.deepEqual(await library.test(), {});
  set({ password: "other" });
  assert.deepEqual(await library.test(), { problem: "account" });
  guard.addOwnPorts([Number(new URL(server.url).port)]);
  assert.partialDeepStrictEqual((await library.test()).problem, { problem: "address-blocked" });
  const identity = createSelfSigned("ec", ["localhost"]);
  const secure = await startLibrarySystem(server, identity);
  t.after(() => secure.close());
  set({ ...sipAccount, url: secure.url });
  assert.partialDeepStrictEqual((await library.test()).problem, { problem: "authority-unknown" });
  setSiteAuthorities([identity.cert]);
  t.after(() => setSiteAuthorities([]));
  set({ url: secure.url.replace("localhost", "127.0.0.1") });
  assert.partialDeepStrictEqual((await library.test()).problem, { problem: "certificate-name" });
  assert.deepEqual(secure.requests, []);
  set({ url: secure.url });
  assert.equal(await enter(), "Zoé Lang");
  await secure.close();
  assert.partialDeepStrictEqual((await library.test()).problem, { problem: "refused" });
});

test("a library system whose name has two addresses is reached by TLS at the second, or is refused at both", async (t) => {
  const { library, set, enter, server } = await setUp(t);
  const identity = createSelfSigned("ec", ["localhost"]);
  const secure = await startLibrarySystem(server, identity);
  t.after(() => secure.close());
  setSiteAuthorities([identity.cert]);
  t.after(() => setSiteAuthorities([]));
  const addresses = ["127.0.0.2", "127.0.0.1"].map((address) => ({ address, family: 4 }));
  t.mock.method(dns, "lookup", (_host: string, _options: object, found: (...all: unknown[]) => void) =>
    process.nextTick(found, null, addresses),
  );
  set({ ...sipAccount, url: secure.url });
  assert.equal(await enter(), "Zoé Lang");
  await secure.close();
  assert.partialDeepStrictEqual((await library.test()).problem, { problem: "refused" });
});

test("without a number, a longer name is the same patron, and a shared first name is not", async (t) => {
  const { enter, zoe } = await setUp(t, "koha");
  await enter();
  Object.assign(zoe, { name: "Zoé Martin" });
  assert.equal(await enter(), "patron-taken");
  Object.assign(zoe, { name: "Zoé Lang-Martin" });
  assert.equal(await enter(), "Zoé Lang-Martin");
});

test("neither a former number nor that of an erased patron leads to the account", async (t) => {
  const { enter, world, account } = await setUp(t);
  await enter();
  const { id: user, name: displayName, patron } = account();
  const former = patron?.number ?? assert.fail("no number");
  const number = { issuer: "another system", subject: "new-number" as User["id"] };
  const readLinks = () => [former, number].map(({ subject }) => world.get(keys.linked(subject)));
  world.must({ name: "record-patron", by: operator, user, displayName, patron: { barcode, number } });
  assert.deepEqual(readLinks(), [undefined, user]);
  world.must({ name: "close-user", by: operator, user, jobs: [], reason: "left" });
  world.must({
    name: "erase-user",
    by: operator,
    user,
    marks: { salt: "", hashes: [] },
    tokens: [],
    sessions: [],
  });
  assert.deepEqual(readLinks(), [undefined, undefined]);
});
