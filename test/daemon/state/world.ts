// An in-memory state that replaces the store and the command executor. Used by the simulator, and by tests of
// `decide`, the function that decides the outcome of each command.
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import type { Row } from "#domain/money/ledger.ts";
import { isRefusal } from "#domain/refusal.ts";
import { Ownership } from "#state/access/ownership.ts";
import type { Command, CommandName, Outcome } from "#state/commands.ts";
import { listEffects } from "#state/decide/access/effect-table.ts";
import { decide } from "#state/decide/index.ts";
import { findViolations } from "#state/invariants.ts";
import { listAccountsLabeled } from "#state/money/account-labels.ts";
import { People } from "#state/people/people.ts";
import { listKeysNaming } from "#state/references/naming-records.ts";
import { type Key, keys, type Prefix, type RecordOf, type Records } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { type EarlierRows, type Stamp, View } from "#state/storage/transaction-view.ts";
import { partial } from "#test/fakes/partial.ts";

export const box = "box-1" as BoxId;

export class World {
  readonly records = new Map<string, { value: unknown; revision: number }>();
  readonly rows: Row[] = [];
  revision = 0;
  /** The box that commands come from. */
  from: BoxId = box;
  now = Date.UTC(2026, 0, 5, 8);
  /** How far off the box knows its clock to be, in ms. It is sent with each command unless it is 0. */
  skew = 0;
  /** Browser session that is sent with each command. */
  session: string | undefined;
  /** Earlier ledger rows, for tests in which the state has already dropped old records. */
  past: EarlierRows | undefined;

  /** Finds the user whom a sign-in service knows by a mail address. */
  userSigningInBy: Stamp["userSigningInBy"];

  /** A fake box replaces this by one that also knows its jobs. */
  ownershipOf: NonNullable<Stamp["ownershipOf"]> = (reach) =>
    new Ownership(partial<StateReader>({ ...this.reader, people: new People(this.reader).index }), reach);

  readonly keysNaming: NonNullable<Stamp["keysNaming"]> = (named, prefix) =>
    listKeysNaming(this.reader, named, prefix);

  get(key: string): unknown {
    return this.records.get(key)?.value;
  }

  *scan<P extends Prefix>(
    prefix: P,
    options: { after?: string; limit?: number } = {},
  ): Generator<Records[P]> {
    const keys = [...this.records.keys()]
      .filter((key) => key.startsWith(prefix) && (options.after === undefined || key > options.after))
      .sort();
    for (const key of keys.slice(0, options.limit)) yield this.records.get(key)?.value as Records[P];
  }

  /** Serves the queries that need no index. */
  get reader(): StateReader {
    const get = <K extends Key>(key: K) => this.get(key) as RecordOf<K> | undefined;
    return partial<StateReader>({
      get,
      scan: this.scan.bind(this),
      at: this.now,
      today: this.now - this.skew,
      isAlone: false,
      isBoxSilent: undefined,
    });
  }

  get stamp(): Stamp {
    return {
      at: this.now,
      box: this.from,
      order: 0,
      ...(this.skew === 0 ? {} : { skew: this.skew }),
      ...defined({ session: this.session }),
      departmentsHeadedBy: (user: string): readonly string[] =>
        [...this.scan("/q/unit/")]
          .filter(({ kind, manager }) => kind === "department" && manager === user)
          .map(({ name }) => name),
      delegatingOperators: (user: string) =>
        [...this.scan("/q/delegation/")]
          .filter(({ to, endsAt }) => to === user && this.now < endsAt)
          .map(({ from }) => from),
      ownershipOf: this.ownershipOf,
      keysNaming: this.keysNaming,
      accountsLabeled: (label: string) => listAccountsLabeled(this.reader, label),
      ...defined({ userSigningInBy: this.userSigningInBy }),
    };
  }

  /** Runs a command against this in-memory state, and applies its writes unless it is refused. */
  execute<N extends CommandName>(command: Command<N>): Outcome<N> {
    const view = new View(
      (key) => this.records.get(key) ?? { value: undefined, revision: 0 },
      this.stamp,
      this.past,
    );
    const outcome = decide(command, view);
    if (isRefusal(outcome)) {
      // Only the stored refusal of a retry is kept.
      const stored = command.id && keys.receipt(command.id);
      if (stored && view.writes.has(stored)) this.apply(new Map([[stored, view.writes.get(stored)]]));
      return outcome;
    }
    // A box reads effects only for an old session or under an approval rule, which few tests have.
    if (command.by.kind === "operator" || command.by.kind === "user") listEffects(view, command.by);
    this.apply(view.writes);
    return outcome;
  }

  apply(writes: ReadonlyMap<string, unknown>): void {
    if (writes.size > 0) this.revision += 1;
    for (const [key, value] of writes) {
      if (value === undefined) this.records.delete(key);
      else this.records.set(key, { value: structuredClone(value), revision: this.revision });
      if (key.startsWith("/k/row/")) this.rows.push(value as Row);
    }
  }

  /** Executes the command and throws if it is refused. */
  must<N extends CommandName>(command: Command<N>): Exclude<Outcome<N>, { refused: unknown }> {
    const outcome = this.execute(command);
    if (isRefusal(outcome)) throw new Error(`${command.name} refused: ${JSON.stringify(outcome)}`);
    return outcome as Exclude<Outcome<N>, { refused: unknown }>;
  }

  breaches(): string[] {
    return [...findViolations(this)];
  }
}
