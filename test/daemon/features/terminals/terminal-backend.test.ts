// Tests the terminal service: whose documents it lists, and which may be printed with a card alone.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName, TerminalName, UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import type { Printer, Terminal } from "#domain/printers/printing.ts";
import { createTerminalService } from "#features/terminals/terminal-backend.ts";
import { signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

const by = { kind: "operator", name: "cli" } as const;

test("an operator needs a PIN or password, and any required second factor, to see others' jobs at a terminal", async () => {
  await using it = await startFurnishedApi();
  await signInBrowser(it, "odile", ["operator"]);
  const { accounting, clock } = it.box.deps;
  const [ann, odile] = ["ann", "odile"].map(
    (login) => accounting.query({ name: "user-by-login", login }) as User,
  ) as [User, User];
  it.box.hold("letter", ann.id);
  const parts = {
    accounting,
    clock,
    signIn: { byCard: async () => odile, byPasswordOrPin: async () => odile },
    binding: { signedIn: () => undefined, forget: () => undefined },
    locks: { of: () => undefined },
  };
  const hall = { name: "hall" as TerminalName, printers: ["hall"] } as unknown as Terminal;
  const deskWith = (asksSecondFactor: boolean) =>
    createTerminalService({ ...parts, asksSecondFactor: () => asksSecondFactor } as unknown as Parameters<
      typeof createTerminalService
    >[0]);
  const seen = (service: ReturnType<typeof deskWith>, user: UserId): number =>
    service.jobs(user, hall).length;
  const service = deskWith(false);
  await service.signInByCard("04A1", hall.name);
  assert.equal(seen(service, odile.id), 0);
  await service.signInByLogin("odile", "a long enough secret", hall.name);
  assert.equal(seen(service, odile.id), 1);
  await service.signInByCard("04A1", hall.name);
  assert.equal(seen(service, odile.id), 0);
  it.box.world.must({ name: "change-user", by, user: odile.id, change: { roles: [], groups: ["staff"] } });
  await service.signInByLogin("odile", "a long enough secret", hall.name);
  assert.equal(seen(service, odile.id), 0, "no role any more");
  it.box.world.must({
    name: "set-right",
    by,
    group: "staff",
    printer: "hall" as PrinterName,
    ticks: { admin: true },
  });
  assert.equal(seen(service, odile.id), 1, "the right Admin of her group at this printer");
  await service.signInByCard("04A1", hall.name);
  assert.equal(seen(service, odile.id), 0);
  it.box.world.must({ name: "change-user", by, user: odile.id, change: { roles: ["operator"] } });
  const strict = deskWith(true);
  await strict.signInByLogin("odile", "a long enough secret", hall.name);
  assert.equal(seen(strict, odile.id), 0);
});

test("at a printer that needs a PIN, a card that was copied prints nothing; with the PIN it does", async () => {
  await using it = await startFurnishedApi();
  const { accounting, clock } = it.box.deps;
  const ann = accounting.query({ name: "user-by-login", login: "ann" }) as User;
  const by = { kind: "operator", name: "cli" } as const;
  const hall = "hall" as TerminalName;
  const printer = accounting.query({ name: "printers" })[0]?.name as PrinterName;
  const released: string[] = [];
  const service = createTerminalService({
    accounting,
    clock,
    asksSecondFactor: () => false,
    signIn: { byCard: async () => ann, checkPin: async () => ann },
    binding: { signedIn: () => undefined, forget: () => undefined },
    releases: { release: async ({ job }: { job: string }) => void released.push(job) },
  } as unknown as Parameters<typeof createTerminalService>[0]);
  const print = () =>
    service.release({
      job: "letter",
      printer,
      ticket: {},
      by,
      at: { terminal: hall, user: ann.id },
    } as unknown as Parameters<typeof service.release>[0]);
  const { uri } = accounting.query({ name: "printer", printer }) as Printer;
  await service.signInByCard("04A1", hall);
  await print();
  assert.deepEqual(released, ["letter"], "a card is enough at first");
  await accounting.execute({ name: "set-printer", by, printer, uri, pinNeeded: true });
  assert.deepEqual(await print(), { refused: "pin-needed", with: { name: printer } });
  await service.checkPin(ann.id, "1234", hall);
  await print();
  assert.equal(released.length, 2);
  await service.signInByCard("04A1", hall);
  assert.deepEqual(
    await print(),
    { refused: "pin-needed", with: { name: printer } },
    "the PIN of the visit before counts no more",
  );
});

test("a terminal asks about an optional activity only if it can show the question and take the answer", async () => {
  await using it = await startFurnishedApi();
  const { accounting, clock } = it.box.deps;
  const { id: user } = accounting.query({ name: "user-by-login", login: "ann" }) as User;
  const change = { activities: ["grant"], optionalActivities: ["grant"], asksActivity: true };
  it.box.world.must({ name: "change-user", by, user, change });
  const { id: job, ticket } = it.box.hold("Essay", user);
  const service = createTerminalService({
    accounting,
    clock,
    canAsk: (place: string) => place === "screen",
    releases: { release: async () => "released" },
  } as unknown as Parameters<typeof createTerminalService>[0]);
  const request = { job, printer: "hall" as PrinterName, ticket, by };
  const at = (terminal: string) => ({ terminal: terminal as TerminalName, user });
  assert.equal(await service.release({ ...request, at: at("lone-reader") }), "released");
  assert.partialDeepStrictEqual(await service.release({ ...request, at: at("screen") }), {
    refused: "activity-needed",
  });
  assert.equal(
    await service.release({ ...request, at: at("screen"), jobAnswer: { activity: "-" } }),
    "released",
  );
});

test("only one's own documents have a preview, and where a printer needs a PIN, a card alone shows none", async () => {
  await using it = await startFurnishedApi();
  await signInBrowser(it, "odile", ["operator"]);
  const { accounting, clock } = it.box.deps;
  const [ann, odile] = ["ann", "odile"].map(
    (login) => accounting.query({ name: "user-by-login", login }) as User,
  ) as [User, User];
  it.box.hold("letter", ann.id);
  it.box.hold("notes", odile.id);
  const service = createTerminalService({
    accounting,
    clock,
    signIn: { byCard: async () => odile, byPasswordOrPin: async () => odile },
    binding: { signedIn: () => undefined, forget: () => undefined },
    locks: { of: () => undefined },
    asksSecondFactor: () => false,
    canPreview: () => true,
  } as unknown as Parameters<typeof createTerminalService>[0]);
  const hall = { name: "hall" as TerminalName, printers: ["hall"] } as unknown as Terminal;
  const listPreviews = (): boolean[] =>
    service.jobs(odile.id, hall).map(({ hasPreview }) => hasPreview === true);
  await service.signInByCard("04A1", hall.name);
  assert.deepEqual(listPreviews(), [true]);
  const printer = accounting.query({ name: "printer", printer: "hall" as PrinterName }) as Printer;
  await accounting.execute({
    name: "set-printer",
    by,
    printer: printer.name,
    uri: printer.uri,
    pinNeeded: true,
  });
  assert.deepEqual(listPreviews(), [false]);
  await service.signInByLogin("odile", "a long enough secret", hall.name);
  assert.deepEqual(listPreviews(), [true, false]);
});
