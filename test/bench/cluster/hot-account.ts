// Charges one hot account: a department's users release at the same moment, through the leading voter, while three boxes copy the state and
// the ledger. Beside it the very same transactions sent straight to the etcd of these boxes. Both end once every box has copied them.
import type { DecidedOutcome, StateStore, Transaction } from "../../../cluster/index.ts";
import type { Health } from "../../../daemon/boxes/neighbours.ts";
import { pack, plainTicket } from "../../../daemon/domain/document.ts";
import type { Evidence } from "../../../daemon/domain/evidence.ts";
import type { BoxId, JobId, PrinterName, QueueName, UserId } from "../../../daemon/domain/ids.ts";
import type { Job } from "../../../daemon/domain/job.ts";
import { isRefusal } from "../../../daemon/domain/refusal.ts";
import type { ReservationAnswer } from "../../../daemon/domain/reservation.ts";
import { systemClock } from "../../../daemon/runtime/clock.ts";
import type { Command, Outcome } from "../../../daemon/state/commands.ts";
import { startEtcds } from "../../fakes/etcd.ts";
import type { Figure } from "../figure.ts";
import { joined, type Member, newToken } from "./member.ts";
import { deciding, department, each, ledgerOf, type Site } from "./site.ts";
import { hot } from "./sizes.ts";

/** People at readers at the same moment, all of one department. */
const atOnce = 64;
/** Required transactions a second. */
const asked = 600;
const lookEveryMs = 20;

export async function hotAccount({ boxes }: Site): Promise<Figure[]> {
  const { id: user } = await boxes
    .at(0)
    .client.call("GET /api/v1/users/{login}", { params: { login: department } });
  const { id: executor, i } = await deciding(boxes);
  const member = await joined(await newToken(boxes), "reader");
  const ledger = await ledgerOf(boxes, i);
  const etcds = await startEtcds(3);
  const bare = await (etcds[0] as (typeof etcds)[number]).open();
  try {
    const people = new Department(member, executor, user as UserId);
    const ms = { money: 0, straight: 0, bare: 0 };
    for (let round = 0; round < hot.rounds; round++) {
      const jobs = await people.send(hot.releases);
      await kept(ledger);
      const from = (await ledger.status()).revision;
      ms.money += await timed(() => people.release(jobs).then(() => copied(member, ledger)));
      const batches = await moneyIn(ledger, from);
      await kept(ledger);
      ms.straight += await timed(() =>
        commitAll(ledger, batches.map(again)).then(() => copied(member, ledger)),
      );
      await kept(ledger);
      ms.bare += await timed(() => commitAll(bare, batches));
    }
    return figures(hot.rounds * hot.releases * 2, ms);
  } finally {
    await bare.close();
    await Promise.all([ledger.close(), member.peers.close(), ...etcds.map((etcd) => etcd.stop())]);
  }
}

function figures(
  transactions: number,
  ms: { readonly money: number; readonly straight: number; readonly bare: number },
): Figure[] {
  const perSecond = (took: number): number => Math.round((transactions * 1_000) / took);
  const value = perSecond(ms.money);
  const bound = perSecond(ms.straight);
  const name = `money on one hot account, three boxes here, ${atOnce} at once`;
  const unit = "transactions/s";
  const note = `the same batches straight to their etcd, copied and kept alike; 0.5 is asked. Etcds that nobody follows: ${perSecond(ms.bare)} /s`;
  return [
    { name, value, unit, bound, ratio: value / bound, note },
    {
      name: `${name}, beside what is asked`,
      value,
      unit,
      bound: asked,
      ratio: value / asked,
      note: "at least",
    },
  ];
}

async function timed(act: () => Promise<unknown>): Promise<number> {
  const start = systemClock.monotonic();
  await act();
  return systemClock.monotonic() - start;
}

type Batch = Pick<Transaction, "writes">;

/** One after the other, as the executor sends them. */
async function commitAll(store: StateStore, batches: readonly Batch[]): Promise<void> {
  for (const { writes } of batches) await store.commit({ compares: [], writes });
}

/** Rows of other documents are new to the ledger. */
const again = ({ writes }: Batch): Batch => ({
  writes: writes.map(({ key, value }) => ({
    key: other(key),
    value: value === undefined ? undefined : other(value),
  })),
});
const other = (text: string): string => text.replaceAll("-7000-9000-", "-7000-a000-");

/** Every box has copied all there is. */
async function copied({ peers, voters }: Member, ledger: StateStore): Promise<void> {
  const { revision } = await ledger.status();
  for (const { node } of voters)
    while ((await (await peers.call(node, "health")).json<Health>()).revision < revision)
      await systemClock.sleep(lookEveryMs);
}

/** Every box has it in its books, and nothing waits any more. */
async function kept(ledger: StateStore): Promise<void> {
  while ((await ledger.range("/k/row/", { limit: 1 })).items.length > 0) await systemClock.sleep(lookEveryMs);
}

/** Batches committed for releases since then, as they were in the store. */
async function moneyIn(ledger: StateStore, from: number): Promise<Batch[]> {
  const { revision: to } = await ledger.status();
  const batches: Batch[] = [];
  for await (const { revision, changes } of ledger.watch("", from + 1, new AbortController().signal)) {
    if (changes.some(({ key }) => key.startsWith("/q/reservation/"))) batches.push({ writes: changes });
    if (revision >= to) break;
  }
  return batches;
}

/** All print on one account. */
class Department {
  readonly #member: Member;
  readonly #executor: string;
  readonly #user: UserId;
  #serial = 0;

  constructor(member: Member, executor: string, user: UserId) {
    this.#member = member;
    this.#executor = executor;
    this.#user = user;
  }

  /** Documents that wait. */
  async send(count: number): Promise<readonly JobId[]> {
    const jobs = Array.from({ length: count }, () => this.#job(++this.#serial));
    await each(jobs, atOnce, (job) => this.#propose({ name: "accept-job", by: this.#box, job }));
    return jobs.map(({ id }) => id);
  }

  /** Each is paid for in two transactions: set aside, then charged. */
  async release(jobs: readonly JobId[]): Promise<void> {
    const printer = "hall" as PrinterName;
    const evidence: Evidence = { source: "ipp", final: "completed", sent: true, impressions: 1 };
    const by = { kind: "user", name: department } as const;
    await each(jobs, atOnce, async (job) => {
      const reserved = await this.#propose({
        name: "reserve",
        by,
        job,
        printer,
        settler: this.#member.node as BoxId,
      });
      await this.#propose({
        name: "settle",
        by: this.#box,
        reservation: (reserved as ReservationAnswer).id,
        evidence,
      });
    });
  }

  get #box() {
    return { kind: "box", name: this.#member.node } as const;
  }

  async #propose(command: Command): Promise<Outcome> {
    const reply = await this.#member.peers.call(this.#executor, "propose", { body: { command } });
    const answer = await reply.json<DecidedOutcome<Outcome>>();
    if (answer.outcome === undefined || isRefusal(answer.outcome))
      throw new Error(`${command.name}: ${JSON.stringify(answer)}`);
    return answer.outcome;
  }

  #job(number: number): Job {
    const facts = pack({ pages: [{ color: false, size: "a4" }], copiesInside: 1, engine: "bench" });
    return {
      id: `01900000-0000-7000-9000-${String(number).padStart(12, "0")}` as JobId,
      number,
      queue: "school" as QueueName,
      title: `Document ${number}`,
      sender: { strength: "named", user: this.#user, named: department, address: "192.0.2.1" },
      state: "pending-held",
      reasons: ["job-release-wait"],
      ticket: plainTicket,
      spoolBox: this.#member.node as BoxId,
      attempt: 0,
      resolved: [],
      createdAt: systemClock.now(),
      heldByClient: false,
      document: { format: "application/pdf", bytes: 10_000, hash: "0".repeat(64), facts },
    };
  }
}
