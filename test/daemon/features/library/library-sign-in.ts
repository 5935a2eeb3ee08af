// A box's sign-in with the real decisions, which asks a library system on a socket.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { Accounting } from "#accounting.ts";
import { type Config, defaultConfig } from "#config/index.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { LibrarySystem } from "#features/library/library-system.ts";
import { createPatronPins } from "#features/library/patron-pins.ts";
import { createSignIn } from "#features/sign-in/credential-check.ts";
import { DirectoryPasswords } from "#features/sign-in/directory-passwords.ts";
import { tokenHash } from "#runtime/crypto/secrets.ts";
import { createLog } from "#runtime/logs/log.ts";
import { Guard } from "#runtime/outgoing/address-guard.ts";
import { systemRandom } from "#runtime/random.ts";
import { People } from "#state/people/people.ts";
import { answerQuery } from "#state/queries.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { createSchool } from "#test/daemon/state/school.ts";
import { box, type World } from "#test/daemon/state/world.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { partial } from "#test/fakes/partial.ts";

export const barcode = "21234000012345";
const secrets = {
  hashSecret: async (text: string) => tokenHash(text),
  verifySecret: async (text: string, hash: string | undefined) => hash === tokenHash(text),
  tokenHash,
  mac: tokenHash,
  cardIndexes: (number: string) => [number],
  codeIndexes: () => [],
  bucket: () => "00",
};
export const nameOf = (outcome: User | Refusal): string =>
  isRefusal(outcome) ? outcome.refused : outcome.name;

const readerOf = ({ reader }: World): StateReader =>
  partial<StateReader>({ ...reader, domains: "any", people: new People(reader).index });

export async function startSignIn(t: TestContext, settings: Partial<Config["library"]>) {
  const data = await mkdtemp(join(tmpdir(), "quoin-library-"));
  const world = createSchool();
  const clock = new ManualClock(world.now);
  const accounting: Pick<Accounting, "query" | "execute"> = {
    query: (query) => answerQuery(query, readerOf(world)),
    execute: async (command) => world.execute(command),
  };
  const config: { library: Config["library"] } = {
    library: { ...defaultConfig.library, ...settings },
  };
  const guard = new Guard();
  const parts = { accounting, secrets, clock, config, guard, data, box, random: systemRandom };
  const passwords = await DirectoryPasswords.open({ ...parts, directories: { check: async () => "none" } });
  t.after(async () => {
    await passwords.written;
    await rm(data, { recursive: true });
  });
  const log = createLog({ level: "error" });
  const library = new LibrarySystem({ ...parts, log, zone: "UTC", newId: () => `u-${world.revision}` });
  const patrons = createPatronPins(config, library, passwords);
  const signIn = createSignIn({ ...parts, patrons, recordSecurityEvent: () => undefined });
  return {
    ...{ world, accounting, clock, library, signIn, guard },
    set: (change: Partial<Config["library"]>) => Object.assign(config.library, change),
    enter: async (login = barcode, pin = "4711") =>
      nameOf(await signIn.byPassword(login, pin, { at: "sign-in-page", address: "192.0.2.1" })),
    account: (login = barcode) =>
      accounting.query({ name: "user-by-login", login }) ?? assert.fail("no account"),
  };
}
