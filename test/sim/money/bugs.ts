// Planted bugs, at least one for each rule that the money auditor checks. Each bug alters what one kind of
// command reads or writes.
import type { CommandName } from "../../../daemon/state/commands.ts";
import type { DecideAll } from "../boxes/cluster.ts";
import type { Rule } from "./audit/observations.ts";

interface PlantedBug {
  readonly rule: Rule;
  readonly plant: (decide: DecideAll) => DecideAll;
}

type Fields = Readonly<Record<string, unknown>>;
type ReadFields = (key: string) => Fields | undefined;

const parse = (text: string | undefined): Fields | undefined =>
  text === undefined ? undefined : (JSON.parse(text) as Fields);

/**
 * Builds a deliberate bug in which one kind of command misreads the store. Every record that the command
 * reads under the key `prefix` is passed through `change`. If `change` returns undefined, the command sees no
 * record.
 */
const misreading =
  (name: CommandName, prefix: string, change: (record: Fields) => Fields | undefined): PlantedBug["plant"] =>
  (decide) =>
  (command, read, stamp, past) => {
    const misread: typeof read = (key) => {
      const found = read(key);
      if (!found || !key.startsWith(prefix)) return found;
      return { ...found, value: JSON.stringify(change(JSON.parse(found.value)) ?? null) };
    };
    return decide(command, command.name === name ? misread : read, stamp, past);
  };

/** Builds a bug that alters the store records that a command writes under a key prefix. */
const miswriting =
  (
    name: CommandName,
    prefix: string,
    change: (record: Fields, read: ReadFields, key: string) => Fields | undefined,
  ): PlantedBug["plant"] =>
  (decide) =>
  (command, read, stamp, past) => {
    const decision = decide(command, read, stamp, past);
    if (command.name !== name) return decision;
    const writes = [...decision.writes].map(([key, value]) => {
      const changed =
        value !== undefined &&
        key.startsWith(prefix) &&
        change(JSON.parse(value), (other) => parse(read(other)?.value), key);
      return [key, changed ? JSON.stringify(changed) : value] as const;
    });
    return { ...decision, writes: new Map(writes) };
  };

/** Builds a bug in which a command returns its normal outcome but writes nothing. */
const forgetting =
  (isForgotten: (...request: Parameters<DecideAll>) => boolean): PlantedBug["plant"] =>
  (decide) =>
  (...request) => ({ ...decide(...request), ...(isForgotten(...request) ? { writes: new Map() } : {}) });

const withoutGrants = ({ granted: _granted, grants: _grants, ...account }: Fields): Fields => account;

export const moneyBugs = {
  "a refund turns the grant that paid into own money": {
    rule: "own-money",
    plant: miswriting("refund", "/q/account/user.", (account, read, key) => {
      const { granted, grants } = read(key) ?? {};
      return { ...account, granted, grants };
    }),
  },
  "a provider's refund is taken out of a grant": {
    rule: "own-money",
    plant: misreading("reverse-payment", "/q/account/user.", withoutGrants),
  },
  "a payment on the web carries no VAT": {
    rule: "vat",
    plant: misreading("credit-payment", "/q/vat", (rule) => ({ ...rule, due: "print" })),
  },
  "a take-back has the rate of its own day": {
    rule: "vat",
    plant: miswriting("take-back", "/k/row/", (row, read) =>
      row["vat"] ? { ...row, vat: { ...row["vat"], permille: read("/q/vat")?.["permille"] } } : row,
    ),
  },
  "a till that moves begins its receipts again": {
    rule: "tills",
    plant: miswriting("set-till", "/q/till-state/", (state) => ({ ...state, series: 1, receipts: 0 })),
  },
  "a count that was made while cut off is dropped": {
    rule: "tills",
    plant: (decide) => (command, read, stamp, past) => {
      if (command.name !== "drain" || stamp.preview) return decide(command, read, stamp, past);
      const nothing = { kind: "act", command: { name: "see-session", by: command.by, hash: "" } } as const;
      const entries = command.entries.map((entry) =>
        entry.fact.kind === "act" && entry.fact.command.name === "close-till"
          ? { ...entry, fact: nothing }
          : entry,
      );
      return decide({ ...command, entries }, read, stamp, past);
    },
  },
  "a refund gives no pages back": {
    rule: "refunds",
    plant: miswriting("refund", "/q/usage/", (_usage, read, key) => read(key)),
  },
  "a change of group forgets what was used": {
    rule: "plan-changes",
    plant: (decide) => (command, read, stamp, past) => {
      const decision = decide(command, read, stamp, past);
      if (command.name !== "change-user" || !command.change.groups) return decision;
      const usage = parse(read(`/q/usage/user/${command.user}`)?.value);
      const forgotten = usage
        ? [[`/q/usage/user/${command.user}`, JSON.stringify({ ...usage, periods: {} })] as const]
        : [];
      return { ...decision, writes: new Map([...decision.writes, ...forgotten]) };
    },
  },
  "a regular grant is given again after a change of plan": {
    rule: "plan-changes",
    plant: misreading(
      "book-grants",
      "/q/account/user.",
      ({ nextGrant: _nextGrant, regular: _regular, ...account }) => account,
    ),
  },
  "a payment that the store has forgotten is not taken back": {
    rule: "web-payments",
    plant: forgetting(
      (command, read) =>
        command.name === "reverse-payment" && !read(`/q/paid/${command.user}/${command.payment}`),
    ),
  },
  "a transfer recalls nothing": {
    rule: "erasures-and-transfers",
    plant: forgetting((command) => command.name === "recall-allowance"),
  },
  "a row names the activity that the client sent": {
    rule: "attribution",
    plant: miswriting("cancel-job", "/k/row/", (row, read) => ({
      ...row,
      activity: read(`/q/job/${row["job"]}`)?.["activity"],
    })),
  },
  "a charge names the department of the day, and not the one that was checked": {
    rule: "attribution",
    plant: miswriting("settle", "/k/row/", (row, read) => ({
      ...row,
      department: read(`/q/user/${row["user"]}`)?.["department"],
    })),
  },
} as const satisfies Readonly<Record<string, PlantedBug>>;

export type MoneyBug = keyof typeof moneyBugs;
