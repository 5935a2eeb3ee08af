// A box's sign-in with the real decisions, which asks a library system on a socket.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { type Config, defaultConfig } from "../../../../config/index.ts";
import type { Accounting } from "../../../../daemon/accounting.ts";
import type { User } from "../../../../daemon/domain/people/user.ts";
import { isRefusal, type Refusal } from "../../../../daemon/domain/refusal.ts";
import { deriveUserId } from "../../../../daemon/features/directories/sources/person-id.ts";
import { createSignIn } from "../../../../daemon/features/sign-in/credential-check.ts";
import { DirectoryPasswords } from "../../../../daemon/features/sign-in/directory-passwords.ts";
import { LibrarySystem } from "../../../../daemon/features/sign-in/library/library-system.ts";
import { createPatronPins } from "../../../../daemon/features/sign-in/library/patron-pins.ts";
import { createLog } from "../../../../daemon/runtime/log.ts";
import { Guard } from "../../../../daemon/runtime/outgoing/address-guard.ts";
import { systemRandom } from "../../../../daemon/runtime/random.ts";
import { tokenHash } from "../../../../daemon/runtime/secrets.ts";
import { People } from "../../../../daemon/state/people.ts";
import { answerQuery } from "../../../../daemon/state/queries.ts";
import type { StateReader } from "../../../../daemon/state/reader.ts";
import { ManualClock } from "../../../fakes/clock.ts";
import { partial } from "../../../fakes/partial.ts";
import { createSchool } from "../../state/school.ts";
import { box, type World } from "../../state/world.ts";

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
  const parts = { accounting, secrets, clock, config, guard, data, box, deriveUserId, random: systemRandom };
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
    ...{ world, clock, library, signIn, guard },
    set: (change: Partial<Config["library"]>) => Object.assign(config.library, change),
    enter: async (login = barcode, pin = "4711") =>
      nameOf(await signIn.byPassword(login, pin, { at: "sign-in-page", address: "192.0.2.1" })),
    account: (login = barcode) =>
      accounting.query({ name: "user-by-login", login }) ?? assert.fail("no account"),
  };
}
