// Tests releasing jobs by scanning a printer's QR code. The release is allowed if the request comes from the
// site's network, or if it includes the code that is currently shown on the screen at the printer.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { defined } from "#domain/defined.ts";
import type { CommandId, PriceName, PrinterName, QueueName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { handlers } from "#features/jobs/handlers.ts";
import { currentPresenceCode, isValidPresenceCode } from "#features/terminals/rotating-qr-code.ts";
import { isOnSite } from "#http/on-site.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { partial } from "#test/fakes/partial.ts";

const own = [
  { address: "::1", family: "IPv6", internal: true },
  { address: "134.157.12.9", family: "IPv4" },
  { address: "2001:660:3305:7::9", family: "IPv6" },
];

test("private IP addresses and the box's own public subnet count as on site, and all other addresses do not", () => {
  for (const address of [
    "",
    "127.0.0.1",
    "10.4.0.9",
    "192.168.1.20",
    "172.20.0.1",
    "fe80::1%eth0",
    "fd00::5",
    "134.157.200.3",
    "2001:660:3305:99::1",
  ])
    assert.equal(isOnSite(address, own), true, address);
  for (const address of ["90.12.33.4", "172.40.0.1", "134.158.0.1", "2a01:cb00::1"])
    assert.equal(isOnSite(address, own), false, address);
});

test("releasing a job from outside the site's network requires the code on the printer's screen", async () => {
  const { deps, world, hold } = fakeBox();
  const by = { kind: "operator", name: "cli" } as const;
  const ann = "u-ann" as UserId;
  const hall = "hall" as PrinterName;
  world.must({
    name: "set-price",
    by,
    profile: { name: "default" as PriceName, mono: money(500), color: money(500), sizes: {} },
  });
  world.must({ name: "set-printer", by, printer: hall, uri: "folder:/paper", title: "Hall, ground floor" });
  world.must({
    name: "set-queue",
    by,
    makeDefault: true,
    queue: { name: "main" as QueueName, mode: "pull", printers: [hall] },
  });
  const me = world.must({
    name: "add-user",
    by,
    user: ann,
    login: "ann",
    displayName: "Ann",
    limited: false,
  });
  const release = async (address: string, code?: string): Promise<unknown> => {
    const { id } = hold("letter", ann);
    const body = { printer: hall, shown: money(1000), ...defined({ code }) };
    const call = {
      me,
      params: { job: { id } },
      body,
      by: { kind: "user", name: "ann" },
      id: `c-${id}` as CommandId,
    } as const;
    const answer = await handlers["POST /api/v1/me/jobs/{job}/release"](
      deps,
      partial({ ...call, browser: partial({ address }) }),
    );
    return isRefusal(answer) ? answer : "printed";
  };
  const refused = refuse("not-at-printer", { name: "Hall, ground floor" });
  assert.deepEqual(await release("90.12.33.4"), refused, "chosen from the list");
  assert.deepEqual(await release("90.12.33.4", ""), refused, "chosen by a printed code");
  assert.equal(await release("90.12.33.4", currentPresenceCode(deps, hall)), "printed");
  assert.equal(await release("192.168.1.20"), "printed");
  const config = {
    ...deps.settings.config,
    people: { ...deps.settings.config.people, printFromAnywhere: true },
  };
  Object.assign(deps, { settings: { config } });
  assert.equal(await release("90.12.33.4"), "printed");
});

test("a printer's on-screen code is valid for 15 minutes at most, and only at that printer", () => {
  let now = Date.UTC(2026, 0, 1);
  const parts = {
    clock: { now: () => now },
    secrets: { codeIndex: (text: string) => `1.${createHash("sha256").update(text).digest("base64url")}` },
  } as unknown as Parameters<typeof currentPresenceCode>[0];
  const [hall, attic] = ["hall", "attic"] as PrinterName[] as [PrinterName, PrinterName];
  const code = currentPresenceCode(parts, hall);
  now += 9 * 60_000;
  assert.equal(isValidPresenceCode(parts, hall, code), true);
  assert.equal(isValidPresenceCode(parts, hall, ""), false, "printed on paper");
  assert.equal(isValidPresenceCode(parts, attic, code), false);
  now += 6 * 60_000;
  assert.equal(isValidPresenceCode(parts, hall, code), false);
});
