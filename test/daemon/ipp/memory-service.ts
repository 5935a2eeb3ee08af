// An in-memory print service for testing the IPP server in isolation. It keeps users, queues, jobs and whole
// documents in plain maps.

import { Readable } from "node:stream";
import { unknownAddress } from "#domain/access/network-address.ts";
import { findClientNetwork, openNetworks } from "#domain/access/place-networks.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId, JobId, PriceName, PrinterName, QueueName, UserId } from "#domain/ids.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { type Job, pickCarriedFields } from "#domain/jobs/job.ts";
import { isEnded, type JobReason, type JobState } from "#domain/jobs/job-phase.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { findPersonByName } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import type { Printer, Queue } from "#domain/printers/printing.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type {
  IppSubmission,
  JobChange,
  JobView,
  PrintService,
  ServiceEvent,
} from "#ipp/server/print-service-interface.ts";
import type { Computers } from "#printing/jobs/job-sender.ts";
import type { PrinterCondition } from "#printing/printers/printer-monitor.ts";
import type { Command, CommandName, Outcome } from "#state/commands.ts";
import type { Answer, Query, QueryName } from "#state/queries.ts";
import { testStart } from "#test/fakes/clock.ts";
import { fullCapabilities, toner } from "./full-capabilities.ts";
import { memoryOperators } from "./memory-operators.ts";

interface MemoryJob {
  job: Job;
  state: JobState;
  reasons: readonly JobReason[];
  endedAt?: number;
  document?: Uint8Array;
}

/** The service has no running clock; its timestamps start from a constant. */
export class MemoryService implements PrintService {
  readonly box = "box" as BoxId;
  readonly reads: readonly DocumentFormat[] = [
    "application/pdf",
    "image/jpeg",
    "image/pwg-raster",
    "image/urf",
  ];
  readonly users: User[] = [];
  readonly passwords = new Map<string, string>();
  networks = openNetworks;
  outsidePrinting: Answer<"outside-printing">;
  readonly tokens = new Map<string, User>();
  /** Users who have a portal page open, by IP address. */
  readonly there = new Map<string, User>();
  readonly computers: Computers = {
    signedIn: {
      listOpenPages: (address) => [this.there.get(address) ?? []].flat(),
      listSignedIn: (address) => [this.there.get(address)?.id ?? []].flat(),
    },
  };
  readonly queues: Queue[] = [];
  readonly printers: Printer[] = [];
  readonly jobs = new Map<number, MemoryJob>();
  readonly conditionOf = new Map<PrinterName, PrinterCondition>();
  readonly identified: QueueName[] = [];
  readonly refusedTo: { readonly named: string; readonly title: string; readonly why: string }[] = [];
  readonly did: { readonly act: string; readonly by: Actor }[] = [];
  /** Hook that prints a job of a direct queue. By default the print finishes at once. */
  print: (done: () => void) => void = (done) => done();
  /** If true, keeps no documents and only the latest job, to save memory in long runs. */
  forgets = false;
  reprints = false;
  readonly operators = memoryOperators(this);
  readonly followers = new Set<(news: ServiceEvent) => void>();
  /** Errors to throw, one for each of the next submissions. */
  readonly faults: Error[] = [];
  incoming = 0;
  #number = 0;
  #now = testStart;

  addUser(login: string, password = "secret"): User {
    const user: User = {
      id: `user-${login}` as UserId,
      realm: "local",
      login,
      name: login,
      limited: true,
      release: "default",
      cards: [],
      closed: false,
    };
    this.users.push(user);
    this.passwords.set(login, password);
    return user;
  }

  addQueue(
    name: string,
    settings: Partial<Queue> = {},
    capabilities: Capabilities | undefined = fullCapabilities,
  ): Queue {
    const printer = `${name}-printer` as PrinterName;
    this.printers.push({
      name: printer,
      uri: "folder:/nowhere",
      price: "standard" as PriceName,
      ...defined({ capabilities }),
    });
    const queue: Queue = {
      name: name as QueueName,
      mode: "pull",
      printers: [printer],
      leastStrength: "named",
      tell: "held",
      ...settings,
    };
    this.queues.push(queue);
    return queue;
  }

  /** The hashes of personal addresses that somebody with fewer rights made. */
  readonly addressesOnHold = new Set<string>();

  query = <N extends QueryName>(query: Query<N>): Answer<N> =>
    (query.name === "engines" ? [] : this.#answer(query as Query)) as Answer<N>;

  #answer(query: Query): unknown {
    switch (query.name) {
      case "client-network":
        return findClientNetwork(this.networks, query.address);
      case "sending-address":
        return {
          shared: query.address === unknownAddress ? "shared-network" : undefined,
          carriesLogins: true,
        };
      case "outside-printing":
        return this.outsidePrinting;
      case "taught-name-owner":
      case "job-question":
        return undefined;
      case "senders-at":
        return [];
      case "queue":
        return this.queues.find((each) => each.name === query.queue);
      case "queue-by-name":
        return this.queues.find((each) => each.name === query.typed);
      case "queues":
        return this.queues;
      case "default-queue":
        return this.queues[0];
      case "printer":
        return this.printers.find((each) => each.name === query.printer);
      case "user":
        return this.users.find((each) => each.id === query.id);
      case "address-on-hold":
        return this.addressesOnHold.has(query.hash);
      case "sent-name": {
        const user = this.query({ name: "user-by-name", typed: query.sent });
        return user ? { fits: "one", user, by: "login", isBare: true } : { fits: "nobody" };
      }
      case "user-by-name":
        return findPersonByName(query.typed, "any", {
          byLogin: (login) => this.users.find((each) => each.login === login),
          byEmail: () => undefined,
        });
      default:
        throw new Error(`the service in memory knows nothing of ${query.name}`);
    }
  }

  execute = <N extends CommandName>(command: Command<N>): Promise<Outcome<N>> =>
    Promise.reject(new Error(`not here: ${command.name}`));

  notifyRefusal({ sender, title }: Pick<Job, "sender" | "title">, { refused }: Refusal): void {
    this.refusedTo.push({ named: sender.named, title, why: refused });
  }

  async submit(
    submission: IppSubmission,
    format: string,
    document: AsyncIterable<Uint8Array>,
  ): Promise<Job | Refusal> {
    const fault = this.faults.shift();
    if (fault) throw fault;
    const bytes = await this.#read(document);
    const job = this.#newJob(submission);
    return this.#accept({ job, state: "pending-held", reasons: [] }, format, bytes);
  }

  async open(submission: IppSubmission): Promise<Job | Refusal> {
    const job: Job = { ...this.#newJob(submission), reasons: ["job-incoming"] };
    if (this.forgets && this.jobs.size > 200) this.jobs.clear();
    this.jobs.set(job.number, { job, state: job.state, reasons: job.reasons });
    return job;
  }

  async receive(
    id: JobId,
    format: string,
    document: AsyncIterable<Uint8Array>,
    last: boolean,
  ): Promise<Job | Refusal> {
    const kept = this.#openJob(id);
    if (!kept) return refuse("job-not-possible");
    let bytes: Uint8Array;
    try {
      bytes = await this.#read(document);
    } catch (error) {
      this.#end(kept, "aborted", "submission-interrupted");
      throw error;
    }
    if (bytes.length > 0 && kept.document) return refuse("job-not-possible");
    if (bytes.length > 0) {
      kept.document = bytes;
      kept.job = {
        ...kept.job,
        document: { format: format as DocumentFormat, bytes: bytes.length, hash: "" },
      };
    }
    return last ? this.closeJob(id) : kept.job;
  }

  async closeJob(id: JobId): Promise<Job | Refusal> {
    const kept = this.#openJob(id);
    if (!kept) return refuse("job-not-possible");
    if (!kept.document) return this.#end(kept, "aborted", "submission-interrupted");
    return this.#accept(kept, kept.job.document?.format ?? "", kept.document);
  }

  find(number: number): JobView | undefined {
    const kept = this.jobs.get(number);
    return kept && { ...kept };
  }

  list({ ended }: { ended: boolean }): readonly JobView[] {
    const found = [...this.jobs.values()]
      .filter((each) => isEnded(each.state) === ended)
      .map((each) => ({ ...each }));
    return ended ? found.reverse() : found;
  }

  async cancel(id: JobId, by: Actor): Promise<{ done: true } | Refusal> {
    const kept = this.#byId(id);
    if (!kept) return refuse("job-not-found");
    if (isEnded(kept.state)) return refuse("job-not-possible");
    this.did.push({ act: "cancel", by });
    this.#end(kept, "canceled", "job-canceled-by-user");
    return { done: true };
  }

  async change(id: JobId, change: JobChange, by: Actor): Promise<Job | Refusal> {
    const kept = this.#byId(id);
    if (!kept) return refuse("job-not-found");
    this.did.push({ act: change.ticket ? "change" : change.heldByClient ? "hold" : "release", by });
    if (change.heldByClient !== undefined) delete (kept.job as { holdUntil?: unknown }).holdUntil;
    kept.job = { ...kept.job, ...change };
    return this.#printOrHold(kept);
  }

  follow(listener: (news: ServiceEvent) => void): () => void {
    this.followers.add(listener);
    return () => this.followers.delete(listener);
  }

  emit(news: ServiceEvent): void {
    for (const listener of this.followers) listener(news);
  }

  conditions({ printers }: Queue): readonly PrinterCondition[] {
    return printers.map(
      (name) => this.conditionOf.get(name) ?? { name, state: "idle", reasons: [], supplies: [toner] },
    );
  }

  printed(job: JobId): AsyncIterable<Uint8Array> | undefined {
    const document = this.reprints ? this.#byId(job)?.document : undefined;
    return document && Readable.from([document]);
  }

  identify(queue: Queue): void {
    this.identified.push(queue.name);
  }

  async signIn(login: string, password: string): Promise<User | Refusal> {
    return this.passwords.get(login) === password
      ? (this.users.find((each) => each.login === login) ?? refuse("sign-in-failed"))
      : refuse("sign-in-failed");
  }

  hashToken(token: string): string {
    return `hash of ${token}`;
  }

  userOfToken(token: string): User | undefined {
    return this.tokens.get(token);
  }

  async #read(document: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
    this.incoming++;
    const chunks: Uint8Array[] = [];
    try {
      for await (const chunk of document) {
        if (!this.forgets) chunks.push(chunk);
        else if (chunks.length === 0) chunks.push(chunk.slice(0, 8));
      }
    } finally {
      this.incoming--;
    }
    return Buffer.concat(chunks);
  }

  #newJob({ queue, sender, title, ticket, heldByClient, password, ...more }: IppSubmission): Job {
    const number = ++this.#number;
    return {
      id: `00000000-0000-7000-8000-${String(number).padStart(12, "0")}` as JobId,
      number,
      queue: queue.name,
      title,
      sender,
      state: "pending-held",
      reasons: [],
      ticket,
      spoolBox: this.box,
      attempt: 0,
      resolved: [],
      createdAt: this.#now++,
      heldByClient,
      ...pickCarriedFields(more),
      ...defined({ pin: password }),
    };
  }

  #accept(kept: MemoryJob, format: string, bytes: Uint8Array): Job {
    kept.document = bytes;
    kept.job = { ...kept.job, document: { format: format as DocumentFormat, bytes: bytes.length, hash: "" } };
    this.jobs.set(kept.job.number, kept);
    if (this.forgets)
      for (const number of this.jobs.keys()) if (this.jobs.size > 200) this.jobs.delete(number);
    return this.#printOrHold(kept);
  }

  /** Prints the job, unless its queue, its client or a PIN holds it. */
  #printOrHold(kept: MemoryJob): Job {
    const queue = this.queues.find((each) => each.name === kept.job.queue);
    if (queue?.mode !== "pull" && !kept.job.heldByClient && !kept.job.holdUntil && kept.job.pin === undefined)
      return this.#print(kept);
    kept.state = "pending-held";
    kept.reasons = [
      kept.job.sender.user ? "job-release-wait" : "account-info-needed",
      ...(kept.job.heldByClient || kept.job.holdUntil ? (["job-hold-until-specified"] as const) : []),
    ];
    return this.#changed(kept);
  }

  #changed(kept: MemoryJob): Job {
    kept.job = { ...kept.job, state: kept.state, reasons: kept.reasons };
    this.emit({ kind: "job", number: kept.job.number });
    return kept.job;
  }

  #print(kept: MemoryJob): Job {
    kept.state = "processing";
    kept.reasons = ["job-printing"];
    this.#changed(kept);
    this.print(() => {
      if (!isEnded(kept.state)) this.#end(kept, "completed", "job-completed-successfully");
    });
    return kept.job;
  }

  #end(kept: MemoryJob, state: JobState, reason: JobReason): Job {
    kept.state = state;
    kept.reasons = [reason];
    kept.endedAt = this.#now++;
    return this.#changed(kept);
  }

  #openJob(id: JobId): MemoryJob | undefined {
    const kept = this.#byId(id);
    return kept?.reasons.includes("job-incoming") ? kept : undefined;
  }

  #byId(id: JobId): MemoryJob | undefined {
    for (const kept of this.jobs.values()) if (kept.job.id === id) return kept;
    return undefined;
  }
}
