// Visits to a computer, and then to a printer. People print whatever their list holds without reading it. When a
// document is missing they do what the terminal and their page say, and a few go straight to the desk.
import assert from "node:assert/strict";
import type { SentJob } from "./auditor.ts";
import type { Session } from "./box.ts";
import type { Day, Visit } from "./day.ts";
import type { Account, Computer, Person } from "./school.ts";

/** The shares of visits or documents in which somebody behaves so. */
const habits = {
  opensPageFirst: 0.35,
  /** They go to the printer only after the ten minutes for a claim. */
  fetchesLate: 0.1,
  /** The others are web pages or mails, which cannot be uploaded. */
  isFile: 0.67,
  /** They do not try what their page proposes for a missing document. */
  prefersDesk: 0.1,
  claimsStrangersJob: 0.1,
  forgetsToSignOut: 0.3,
};

const accountAt = ({ account }: Computer, { windowsName }: Person): Account =>
  account ?? { named: windowsName, kind: "listed" };

export async function* useComputer(day: Day, person: Person, computer: Computer): Visit {
  const { chance, auditor, box } = day;
  yield* sitDown(day, person, computer);
  if (computer.place === "own address" && chance.is(0.25)) {
    [computer.address, day.freeAddress] = [day.freeAddress, computer.address];
    auditor.note("address passed on", computer.address);
  }
  const page = chance.is(habits.opensPageFirst) ? await Page.open(day, person, computer) : undefined;
  await page?.readJobs();
  const sent: SentJob[] = [];
  for (let jobs = chance.pick([0, 1, 1, 1, 2]); jobs > 0; jobs--) {
    yield day.seconds(5, 200);
    sent.push(await sendJob(day, person, computer, day.newTitle()));
  }
  auditor.saw(person, box.readQueue(accountAt(computer, person).named, computer.address));
  await page?.answerClaims();
  await standUp(day, computer, page);
  yield chance.is(habits.fetchesLate) ? day.seconds(600, 2400) : day.seconds(20, 180);
  yield* usePrinter(day, person);
  const missing = sent.filter((job) => box.isWaiting(job.id));
  if (missing.length === 0) return;
  // A phone or a laptop is at hand. To a fixed computer one has to walk back.
  yield computer === person.device ? day.seconds(10, 60) : day.seconds(30, 180);
  yield* sitDown(day, person, computer);
  await standUp(day, computer, await lookFor(day, person, computer, missing));
  yield day.seconds(20, 180);
  yield* usePrinter(day, person);
}

async function* sitDown(day: Day, person: Person, computer: Computer): Visit {
  while (day.occupants.has(computer)) yield day.seconds(10, 60);
  if (computer.place === "library") day.occupants.set(computer, person);
}

/** Whoever forgets to sign out at a shared computer leaves a session open, and closes the tab. */
async function standUp(day: Day, computer: Computer, page: Page | undefined): Promise<void> {
  if (!day.sessions.has(computer) && !day.chance.is(habits.forgetsToSignOut)) await page?.signOut();
  day.occupants.delete(computer);
}

/** Opens the address that the terminal shows. What is not offered there is sent again, or left to the desk. */
async function lookFor(
  day: Day,
  person: Person,
  computer: Computer,
  missing: readonly SentJob[],
): Promise<Page> {
  const { chance, auditor, box } = day;
  const page = await Page.open(day, person, computer);
  const withheld = await page.answerClaims();
  for (const { id, title } of missing.filter((job) => box.isUnowned(job.id))) {
    assert.ok(withheld, `the page does not tell ${person.login} why ${title} is missing`);
    auditor.note(`job withheld: ${withheld}`, title);
    if (chance.is(habits.prefersDesk)) continue;
    await page.offerDevice();
    const mayPrintAgain = day.addresses.has(computer) || withheld === "late" || withheld === "busy";
    if (chance.is(habits.isFile)) await page.upload(title);
    else if (mayPrintAgain) await sendJob(day, person, computer, title);
    else continue;
    auditor.replaced.add(id);
    auditor.note("job sent again", title);
    await page.answerClaims();
  }
  return page;
}

export async function* usePrinter(day: Day, person: Person): Visit {
  const jobs = day.box.waitingJobs().filter(({ sender }) => sender.user === person.login);
  day.auditor.saw(person, jobs.map(({ title }) => title).join());
  for (const { id } of jobs) await day.box.operate("POST", `jobs/${id}/release`, { printer: "hall" });
  yield day.seconds(10, 60);
}

async function sendJob(day: Day, maker: Person, computer: Computer, title: string): Promise<SentJob> {
  const { box, auditor, chance } = day;
  const { address, place } = computer;
  const { named, kind } = accountAt(computer, maker);
  const token = day.addresses.get(computer);
  const queue = !token && chance.is(0.15) ? "direct" : "pull";
  const { id, sender } = await box.print(queue, { named, address, token }, title);
  const job = { id, title, maker, origin: `"${named}" at ${address}` };
  auditor.sentJob(job, sender.user, token !== undefined || computer.account === undefined);
  const steps = [...(sender.steps ?? []), ...(box.isWaiting(id) ? [] : ["printed at once"])];
  for (const event of ["sent", `from ${place}`, `named ${kind}`, ...steps])
    auditor.note(`job ${event}`, title);
  day.tell(`${maker.login} sends ${title} as ${job.origin}: ${steps.join()}`);
  return job;
}

/** The portal in somebody's browser. The auditor reads every answer. */
export class Page {
  readonly #day: Day;
  readonly #person: Person;
  readonly #computer: Computer;
  readonly #session: Session;

  private constructor(day: Day, person: Person, computer: Computer, session: Session) {
    this.#day = day;
    this.#person = person;
    this.#computer = computer;
    this.#session = session;
  }

  static async open(day: Day, person: Person, computer: Computer): Promise<Page> {
    const session = day.sessions.get(computer) ?? (await day.box.signIn(person, computer.address));
    if (computer === person.device) day.sessions.set(computer, session);
    return new Page(day, person, computer, session);
  }

  async readJobs(): Promise<void> {
    await this.#ask("GET", "me/jobs");
  }

  /** Answers each "Is this document yours?". Returns why the page says that a document may be missing. */
  async answerClaims(): Promise<string | undefined> {
    const { auditor, chance } = this.#day;
    const { jobs, withheld } = await this.#ask("GET", "me/unclaimed");
    for (const { id, needsWord } of jobs) {
      const job = auditor.documents.get(id) ?? assert.fail("a job that nobody sent");
      const claim = () => this.#ask("POST", `me/unclaimed/${id}`, needsWord && { word: job.title });
      if (job.maker === this.#person && !auditor.replaced.has(id)) {
        await claim();
        auditor.note("job claimed", job.title);
        await this.offerDevice();
      } else if (job.maker !== this.#person && chance.is(habits.claimsStrangersJob) && !needsWord) {
        await auditor.excuseClaim(this.#person, job, async () => {
          await claim();
          await this.#ask("DELETE", `me/jobs/${id}?notMine=true`);
        });
      }
    }
    // Only the address's latest job is explained, and not if it is offered.
    return withheld ?? (jobs.length > 0 ? "a later one is offered" : undefined);
  }

  /** Most people add the printer to their own device when it is proposed, and some never do. */
  async offerDevice(): Promise<void> {
    const { addresses, box } = this.#day;
    const { device, addsDevice, login } = this.#person;
    if (!addsDevice || this.#computer !== device || addresses.has(device)) return;
    const fresh = await box.signIn(this.#person, device.address);
    const { json } = await box.browse(device.address, fresh, "POST", "me/addresses", {
      queue: "pull",
      device: "mine",
    });
    addresses.set(device, json.uri.split("/").at(-1));
    this.#day.auditor.note("device added", login);
  }

  async upload(title: string): Promise<void> {
    const { box, auditor } = this.#day;
    const { id, login } = await box.upload(this.#computer.address, this.#session, title);
    auditor.sentJob({ id, title, maker: this.#person, origin: "an upload" }, login, true);
  }

  async claimScans(): Promise<void> {
    const { auditor } = this.#day;
    for (const { id } of (await this.#ask("GET", "me/scans")).unclaimed) {
      if (auditor.documents.get(id)?.maker !== this.#person) {
        auditor.note("scan offered to a stranger", id);
        continue;
      }
      await this.#ask("POST", `me/scans/${id}/claim`);
      auditor.note("scan claimed", id);
    }
  }

  async signOut(): Promise<void> {
    await this.#ask("DELETE", "session");
  }

  async #ask(method: string, path: string, body?: object) {
    const { box, auditor } = this.#day;
    const { address } = this.#computer;
    const { text, json } = await box.browse(address, this.#session, method, path, body);
    const told = path.replace(/[\da-f-]{36}/, (id) => auditor.documents.get(id)?.title ?? id);
    this.#day.tell(`${this.#person.login} at ${address}: ${method} ${told}`);
    auditor.saw(this.#person, text);
    return json;
  }
}
