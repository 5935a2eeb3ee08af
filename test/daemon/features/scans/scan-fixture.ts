// Fixture for the scan service: a real scan store, two users, and a mail server that records what it
// receives.
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { BoxId, ScannerName, TerminalName, UserId } from "#domain/ids.ts";
import { noScanning, type Scanning } from "#domain/jobs/scans/scan.ts";
import type { Rights } from "#domain/limits/access-right.ts";
import type { Membership } from "#domain/people/group-nesting.ts";
import type { User } from "#domain/people/user.ts";
import type { Copier } from "#domain/printers/copier.ts";
import { refuse } from "#domain/refusal.ts";
import { MailedScans } from "#features/scans/mailed-scans.ts";
import { joinScanFiles } from "#features/scans/recognition/recognition-process.ts";
import { ScanEvidenceLog } from "#features/scans/scan-evidence.ts";
import { ScanStore } from "#features/scans/scan-store.ts";
import { Scans, type ScansParts } from "#features/scans/scans.ts";
import { HoldTimes } from "#printing/jobs/held-time-counter.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import type { MailFailure } from "#runtime/mail/mail-failure.ts";
import { parseReceivedMail } from "#runtime/mail/received/received-mail.ts";
import type { MailOutcome } from "#runtime/mail/received/smtp-listener.ts";
import type { Mail } from "#runtime/mail/smtp.ts";
import { systemRandom } from "#runtime/random.ts";
import { done } from "#state/decide/command-table.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { TerminalSessionLog } from "#terminals/terminal-session-log.ts";
import { buildDocumentFacts } from "#test/daemon/state/school.ts";
import { createMachineTime, type FakeMachineTime } from "#test/fakes/machine-time.ts";
import { DeadlineError } from "#test/runner/deadline.ts";

export const amelie = "u-amelie" as UserId;
export const hugo = "u-hugo" as UserId;
export const hall = "hall" as TerminalName;
export const scanner = "copier" as ScannerName;
export const marker = "a line that no disk may hold";
export const pdf = Buffer.from(`%PDF-1.4\n${marker}\n%%EOF\n`);
export const people = new Map(
  [amelie, hugo].map((id) => [
    id,
    {
      id,
      login: id.slice(2),
      name: id,
      groups: id === hugo ? ["guests"] : [],
      email: `${id}@school.example`,
    },
  ]),
);

export interface ScanFixture {
  readonly scans: Scans;
  readonly visits: TerminalSessionLog;
  readonly directory: string;
  readonly mails: Mail[];
  readonly copiers: Copier[];
  readonly homeFolders: Map<UserId, string>;
  /** What has changed in the records of the two users. */
  readonly changes: Map<UserId, Partial<User>>;
  scanning: Scanning;
  rights: Rights;
  mailFails: MailFailure | undefined;
  /** The scan store opened by the latest start. */
  store: ScanStore;
  /** If true, counting a scan's pages hangs until the box stops. */
  isCountStuck: boolean;
  isTiffDamaged: boolean;
  readonly time: FakeMachineTime;
  /** Mails to the latest start, as the scanner. */
  post(text: string): Promise<MailOutcome>;
  /** Has Amélie press "It's mine" on each scan that is offered to her. */
  claim(): Promise<void>;
  /** Stops, and starts with nobody signed in. */
  restart(): Promise<void>;
  again(): Promise<Scans>;
}

interface FakeQuery {
  readonly name: string;
  readonly id?: UserId;
  readonly member?: Membership;
  readonly email?: string;
}

export async function createScanFixture(
  t: TestContext,
  clock: Clock = systemClock,
  documentBytes = 1e6,
  parts: Partial<ScansParts> = {},
): Promise<ScanFixture> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-scans-"));
  const log = createLog({ level: "error", sink: { write: () => undefined } });
  const open: { close(): Promise<void> }[] = [];
  const stop = async (): Promise<void> => {
    for (const service of open.splice(0)) await service.close();
  };
  let mailed: MailedScans;
  const time = createMachineTime(clock);
  const start = async (): Promise<Scans> => {
    const store = await ScanStore.open({
      directory,
      boxKey: new Uint8Array(32).fill(7),
      clock,
      random: systemRandom,
      log,
      limits: { documentBytes, totalBytes: 2e6, keepFreeBytes: 0 },
    });
    made.store = store;
    const ask = ({ name, id, member, email }: FakeQuery): unknown => {
      const users = Array.from(people.values(), (person) => ({
        ...person,
        homeFolder: made.homeFolders.get(person.id),
        ...made.changes.get(person.id),
      }));
      const answers: Readonly<Record<string, unknown>> = {
        scanning: made.scanning,
        copiers: made.copiers,
        boxes: [],
        level: ownFeatureLevel,
        erasures: [],
        messages: [],
        rights: made.rights,
        "groups-of": member?.groups ?? [],
        "users-by-email": users.filter((person) => person.email === email),
        user: users.find((person) => person.id === id),
      };
      return answers[name];
    };
    const accounting = { query: ask, execute: async () => done } as unknown as ScansParts["accounting"];
    const core = { box: "here" as BoxId, store, clock, log, zone: "Europe/Paris", accounting };
    const evidence = await ScanEvidenceLog.open({ ...core, visits: made.visits }, `${directory}.evidence`);
    const scans = new Scans({
      ...core,
      evidence,
      language: () => "en",
      keepDays: () => undefined,
      holds: await HoldTimes.open({ clock, time, log }, `${directory}.json`, { trustsDates: true }),
      secrets: { decrypt: (text) => text },
      mailer: { isSetUp: true, sendUnstored: async (mail) => made.mailFails ?? void made.mails.push(mail) },
      inspect: async (format, _open, _bytes, signal) => {
        if (made.isCountStuck) await once(signal, "abort");
        signal.throwIfAborted();
        if (format === "image/tiff" && made.isTiffDamaged) return refuse("document-damaged");
        return buildDocumentFacts(1);
      },
      recognizer: undefined,
      printingIdle: async () => undefined,
      clouds: { deliver: async () => ({ problem: "cloud-off", response: "" }) },
      ...parts,
    });
    mailed = new MailedScans({ ...core, scans, evidence, join: joinScanFiles });
    open.push(mailed, scans, evidence);
    return scans;
  };
  const made = {
    directory,
    visits: new TerminalSessionLog(clock),
    async post(text: string): Promise<MailOutcome> {
      const raw = Buffer.from(text);
      const mail = await parseReceivedMail(raw);
      if (!mail) return "unreadable";
      const { from, to, date } = mail;
      return mailed.take({
        scanner,
        raw,
        mail,
        clues: { arrivedAt: clock.now(), from, to, date },
      });
    },
    async claim(): Promise<void> {
      for (const { id } of made.scans.claimable(amelie)) await made.scans.assign(id, amelie);
    },
    async restart(): Promise<void> {
      await stop();
      made.visits = new TerminalSessionLog(clock);
      made.scans = await start();
    },
    mails: [] as Mail[],
    copiers: [] as Copier[],
    homeFolders: new Map<UserId, string>(),
    changes: new Map<UserId, Partial<User>>(),
    rights: {} as Rights,
    mailFails: undefined as MailFailure | undefined,
    again: start,
    time,
    scanning: { ...noScanning, scanners: [{ name: scanner, terminal: hall }] } as Scanning,
    scans: undefined as unknown as Scans,
    store: undefined as unknown as ScanStore,
    isCountStuck: false,
    isTiffDamaged: false,
  };
  made.scans = await start();
  t.after(async () => {
    await stop();
    await rm(`${directory}.evidence`, { force: true });
    await rm(directory, { recursive: true, force: true });
    await rm(`${directory}.json`, { force: true });
  });
  return made;
}

export async function until<T>(poll: () => T | undefined | false): Promise<T> {
  for (let tries = 0; tries < 600; tries++) {
    const found = poll();
    if (found) return found;
    await systemClock.sleep(50);
  }
  throw new DeadlineError("it never came");
}
