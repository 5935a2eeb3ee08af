// Boxes of a cluster: admitted once by a token, reporting themselves, removed for ever.
import { type BoxRecord, type BoxRole, inDrawerMs, type InvitedBox, isGoodToken } from "../../domain/box.ts";
import { defined } from "../../domain/defined.ts";
import { type BoxId, isName } from "../../domain/ids.ts";
import type { Money } from "../../domain/money.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { keys } from "../keys.ts";
import { invitedFrom, levelOf } from "../levels.ts";
import type { Stamp, View } from "../view.ts";
import { endAlerts } from "./alerts.ts";
import { audit } from "./audit.ts";
import type { CommandHeader, CommandOf, CommandTable } from "./command-table.ts";
import { observes } from "./observers.ts";
import { putBox } from "./upgrades.ts";
import { dayMs } from "../../domain/time-units.ts";

export interface ClusterCommands {
  /**
   * Adds a join token. `hash` of the secret: the first box that shows it within its time is admitted. `replaces`: the box whose place it
   * takes, which is removed. `invited`: the box is named before it exists, and has thirty days to come.
   */
  "add-join-token": {
    input: { hash: string; replaces?: BoxId; invited?: InvitedBox };
    answer: { done: true };
  };
  "end-join-token": { input: { hash: string }; answer: { done: true } };
  "join-box": {
    input: {
      hash: string;
      box: BoxId;
      boxName: string;
      fingerprint: string;
      serial: string;
      addresses: readonly string[];
      version: string;
      /** Feature level of its code. Absent: 1. */
      level?: number;
      /** Returns after a restore, with the journal it kept. */
      returns?: boolean;
    };
    answer: BoxRecord;
  };
  /** Reports from a box about itself. A field that is not given stays as it is. */
  "report-box": {
    input: {
      box: BoxId;
      boxName?: string;
      addresses?: readonly string[];
      version?: string;
      level?: number;
      /** Overdraft in all, in one outage. */
      overdraft?: Money;
      /** Fingerprints of its keys; those it told before stay. */
      keys?: Readonly<Record<string, string>>;
      /** Time of the last erasure whose words it has deleted. */
      erasedUpTo?: number;
      /** Issuer on its receipts from now on; empty: none. */
      issuer?: string;
      role?: BoxRole;
      /** New certificate that it was given. */
      renewed?: { fingerprint: string; serial: string };
      /** Fingerprint of the certificate that it holds and shows from now on. */
      shows?: string;
    };
    answer: { done: true };
  };
  /** Allows a box to become a voter: it receives what voters keep. */
  "promote-box": { input: { box: BoxId }; answer: { done: true } };
  /** Takes the vote from a box that is lost, at least for now; `standIn` votes in its place. */
  "demote-box": { input: { box: BoxId; standIn: BoxId }; answer: { done: true } };
  /** Removes a box for ever: the others refuse all its requests. */
  "remove-box": { input: { box: BoxId; reason: string }; answer: { done: true } };
  /** Goes on alone after the `others` that voted are lost: the ledger begins the life `incarnation`. Only the box itself may ask for it. */
  "recover-cluster": {
    input: { box: BoxId; others: readonly BoxId[]; incarnation: string };
    answer: { done: true };
  };
  /** No upgrade waits for it any more; refused where it said something within the last 30 days. */
  "pass-over-box": { input: { box: BoxId }; answer: { done: true } };
  /** Raises the feature level if every box can do it. Answers the new one. */
  "raise-level": { input: object; answer: { level: number } };
}

export const clusterCommands: CommandTable<ClusterCommands> = {
  "add-join-token": {
    decide: addJoinToken,
    level: 1,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "end-join-token": {
    decide: endJoinToken,
    level: 1,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "idempotent",
  },
  "join-box": {
    decide: joinBox,
    level: 1,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "report-box": {
    decide: reportBox,
    level: 1,
    observer: "itself",
    permission: "administrator",
    offline: "never",
    repeat: "idempotent",
  },
  "promote-box": {
    decide: promoteBox,
    level: 1,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "demote-box": {
    decide: demoteBox,
    level: 1,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "remove-box": {
    decide: removeBox,
    level: 1,
    observer: "itself",
    permission: "administrator",
    offline: "never",
    repeat: "idempotent",
  },
  "recover-cluster": {
    decide: recoverCluster,
    level: 1,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "pass-over-box": {
    decide: passOverBox,
    level: 1,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "idempotent",
  },
  "raise-level": {
    decide: raiseLevel,
    level: 1,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "idempotent",
  },
};

type Command<N extends keyof ClusterCommands> = CommandOf<ClusterCommands, N>;

const done = { done: true } as const;
const longestName = 100;
const mostAddresses = 8;
/** A certificate is good for a year and renewed once in it, more often only where answers are lost. */
const mostSerials = 32;
/** A school changes its name or its address rarely; receipts older than all of these show the oldest. */
const mostIssuers = 32;
/** Longest issuer, as in the settings. */
const longestIssuer = 300;
/** Limit of all names and fingerprints as JSON; a key takes some sixty characters. */
const longestKeys = 2_000;

/** Records the hash of a token that lets one box join: a new one, one from a list, or one that replaces another. */
function addJoinToken(
  command: Command<"add-join-token">,
  view: View,
  stamp: Stamp,
): { done: true } | Refusal {
  const { hash, replaces, invited } = command;
  if (invited && levelOf(view.get(keys.meta)) < invitedFrom) return refuse("upgrade-under-way");
  if (invited && (!isName(invited.name) || (invited.place ?? "").length > longestName))
    return refuse("bad-input", { field: "name", detail: "name" });
  const former = replaces === undefined ? undefined : view.get(keys.box(replaces));
  if (replaces !== undefined && (!former || former.removed))
    return refuse("no-such-thing", { kind: "box", name: replaces });
  view.put(keys.joinToken(hash), {
    hash,
    madeAt: stamp.at,
    madeBy: stamp.box,
    ...defined({ replaces, invited }),
  });
  audit(view, command, "join token made", former?.name ?? invited?.name ?? "");
  return done;
}

/** Ends a join token: its time is over by the clock of the box that made it. */
function endJoinToken(command: Command<"end-join-token">, view: View): { done: true } {
  if (view.get(keys.joinToken(command.hash))) view.delete(keys.joinToken(command.hash));
  return done;
}

/** The token goes in the transaction that admits: of two boxes that show it at once one is refused. */
function joinBox(command: Command<"join-box">, view: View, stamp: Stamp): BoxRecord | Refusal {
  const { hash, box, boxName, fingerprint, serial, addresses, version, level = 1, returns = false } = command;
  const token = view.get(keys.joinToken(hash));
  if (!token) return refuse("join-token-unknown");
  if (!isGoodToken(token, stamp.at)) return refuse("join-token-expired");
  const refused = refusesFacts(command) ?? refusesOlder(view, level);
  if (refused) return refused;
  const before = view.get(keys.box(box));
  // Its journal tells of accounts that only its own ledger has.
  if (returns && !before?.awaited) return refuse("box-not-awaited");
  if (!returns && before) return refuse("already-exists", { kind: "box", name: boxName });
  const { name = boxName, place } = token.invited ?? {};
  const record: BoxRecord = {
    id: box,
    name,
    ...defined({ place }),
    role: "observer",
    fingerprint,
    serials: [serial],
    addresses,
    version,
    level,
    saidAt: stamp.at,
    joinedAt: stamp.at,
    ...(before?.revoked ? { revoked: before.revoked } : {}),
  };
  view.delete(keys.joinToken(hash));
  putBox(view, record);
  // A box that returns keeps its epoch: the ledger knows how much of its journal it holds.
  if (!before) view.put(keys.epoch(box), { epoch: 1 });
  audit(view, command, "box joined", name, addresses.join(", "));
  const former = token.replaces === undefined ? undefined : view.get(keys.box(token.replaces));
  if (former && !former.removed) remove(command, view, stamp, { former, reason: `replaced by ${name}` });
  return record;
}

/** Refuses a box with older code: it would not maintain what the others write by now. */
const refusesOlder = (view: View, level: number): Refusal | undefined =>
  level < levelOf(view.get(keys.meta)) ? refuse("box-outdated") : undefined;

function refusesFacts({
  boxName,
  addresses,
  issuer = "",
  keys: fingerprints = {},
}: Pick<Command<"report-box">, "boxName" | "addresses" | "issuer" | "keys">): Refusal | undefined {
  if (boxName !== undefined && (boxName === "" || boxName.length > longestName))
    return refuse("bad-input", { field: "name", detail: "too-long", n: longestName });
  if (issuer.length > longestIssuer)
    return refuse("bad-input", { field: "issuer", detail: "too-long", n: longestIssuer });
  if (addresses && addresses.length > mostAddresses)
    return refuse("bad-input", { field: "addresses", detail: "too-many", n: mostAddresses });
  if (JSON.stringify(fingerprints).length > longestKeys)
    return refuse("bad-input", { field: "keys", detail: "too-long", n: longestKeys });
  return undefined;
}

/** Records what a box reports about itself, or the voter that renewed its certificate. An equal report changes nothing. */
function reportBox(command: Command<"report-box">, view: View, stamp: Stamp): { done: true } | Refusal {
  const before = view.get(keys.box(command.box));
  if (!before || before.removed) return refuse("no-such-thing", { kind: "box", name: command.box });
  if (
    (command.renewed !== undefined || (command.role === "voter" && !before.promoted)) &&
    observes(view, stamp)
  )
    return refuse("box-observes");
  const { boxName, addresses, version, level, overdraft, role, renewed, shows } = command;
  const refused = refusesFacts(command) ?? (level === undefined ? undefined : refusesOlder(view, level));
  if (refused) return refused;
  if (command.issuer !== undefined) issues(view, command.box, command.issuer);
  const said: BoxRecord = {
    ...shown(stamp.box === command.box ? heard(before, stamp.at) : before, shows),
    ...defined({ name: boxName, addresses, version, level, overdraft, erasedUpTo: command.erasedUpTo }),
    ...(command.keys === undefined ? {} : { keys: { ...command.keys, ...before.keys } }),
    ...(renewed === undefined ? {} : certified(before, renewed)),
  };
  const after = role === undefined ? said : asRole(said, role);
  if (JSON.stringify(after) === JSON.stringify(before)) return done;
  putBox(view, after);
  if (role !== undefined && role !== before.role) audit(view, command, "box role", before.name, role);
  return done;
}

/** Records a new issuer: a receipt is made when it is opened, and shows the one of its own time. */
function issues(view: View, box: BoxId, name: string): void {
  const before = view.get(keys.issuers(box)) ?? [];
  if (name !== (before[0]?.name ?? ""))
    view.put(keys.issuers(box), [{ name, since: view.at }, ...before].slice(0, mostIssuers));
}

/**
 * Marks a box as heard: upgrades wait for it again. The day is precise enough to find boxes that are switched off, and is written once a
 * day.
 */
function heard({ passedOver: _back, standIn: _standIn, ...before }: BoxRecord, at: number): BoxRecord {
  return Math.abs(at - (before.saidAt ?? 0)) < dayMs ? before : { ...before, saidAt: at };
}

/** The one it shows stays good until it says that it holds the new one: the answer that brings it may be lost, and the next one, too. */
function certified(
  before: BoxRecord,
  { fingerprint, serial }: { fingerprint: string; serial: string },
): Partial<BoxRecord> {
  const serials = [serial, ...(before.serials ?? [])].slice(0, mostSerials);
  return {
    serials,
    ...(before.fingerprint === undefined ? { fingerprint } : { nextFingerprint: fingerprint }),
  };
}

function shown(before: BoxRecord, shows: string | undefined): BoxRecord {
  const { nextFingerprint, ...rest } = before;
  return shows !== undefined && shows === nextFingerprint ? { ...rest, fingerprint: shows } : before;
}

/**
 * Changes a role. Certificates from its time as a voter would open etcd until they end, so they are revoked like those of a removed box.
 */
function asRole(box: BoxRecord, role: BoxRole): BoxRecord {
  if (box.role !== "voter" || role === "voter") return { ...box, role };
  const { promoted: _promoted, serials = [], revoked = [], ...rest } = box;
  return {
    ...rest,
    serials,
    role,
    revoked: [...new Set([...serials, ...revoked])].slice(0, 2 * mostSerials),
  };
}

/** Lets a box become a voter; a second time changes nothing. */
function promoteBox(command: Command<"promote-box">, view: View): { done: true } | Refusal {
  const box = view.get(keys.box(command.box));
  if (!box || box.removed) return refuse("no-such-thing", { kind: "box", name: command.box });
  if (box.promoted) return done;
  putBox(view, { ...box, promoted: true });
  audit(view, command, "box promoted", box.name);
  return done;
}

/** Removes a box from the cluster for ever, and ends its alerts. */
function removeBox(command: Command<"remove-box">, view: View, stamp: Stamp): { done: true } | Refusal {
  const former = view.get(keys.box(command.box));
  if (!former) return refuse("no-such-thing", { kind: "box", name: command.box });
  if (former.removed) return done;
  remove(command, view, stamp, { former, reason: command.reason });
  return done;
}

/** Turns a voter into an observer, and records the box that replaces it. */
function demoteBox(command: Command<"demote-box">, view: View): { done: true } | Refusal {
  const box = view.get(keys.box(command.box));
  const standIn = view.get(keys.box(command.standIn));
  if (!box || box.removed || !standIn) return refuse("no-such-thing", { kind: "box", name: command.box });
  if (box.role !== "voter") return done;
  putBox(view, { ...asRole(box, "observer"), standIn: standIn.id });
  audit(view, command, "box replaced", box.name, standIn.name);
  return done;
}

/** Former lives that are remembered: a box may have slept through as many. */
const mostFormer = 16;

/** Takes the votes of the others, which become observers should they return: a stolen one has no vote any more. */
function recoverCluster(
  command: Command<"recover-cluster">,
  view: View,
  stamp: Stamp,
): { done: true } | Refusal {
  const { box, others, incarnation } = command;
  const meta = view.get(keys.meta);
  const trimmed = view.get(keys.trimmed);
  const own = view.get(keys.box(box));
  if (!meta || !own) return refuse("no-such-thing", { kind: "box", name: box });
  if (stamp.box !== box || own.role !== "voter") return refuse("box-observes");
  if (meta.incarnation === incarnation) return done;
  view.put(keys.meta, {
    ...meta,
    incarnation,
    former: [meta.incarnation, ...(meta.former ?? [])].slice(0, mostFormer),
  });
  if (trimmed) view.put(keys.trimmed, { ...trimmed, incarnation });
  const lost = others
    .flatMap((id) => view.get(keys.box(id)) ?? [])
    .filter(({ id, role }) => id !== box && role === "voter");
  for (const other of lost) putBox(view, asRole(other, "observer"));
  audit(view, command, "box goes on alone", own.name, lost.map(({ name }) => name).join(", "));
  return done;
}

/** Stops waiting for a box in an upgrade. With its old software it ends when it returns; upgraded, it reports what it did before. */
function passOverBox(command: Command<"pass-over-box">, view: View, stamp: Stamp): { done: true } | Refusal {
  const box = view.get(keys.box(command.box));
  if (!box || box.removed) return refuse("no-such-thing", { kind: "box", name: command.box });
  const day = (box.saidAt ?? stamp.at) + inDrawerMs;
  if (stamp.at < day) return refuse("box-expected", { name: box.name, day });
  if (box.passedOver) return done;
  putBox(view, { ...box, passedOver: { at: stamp.at } });
  audit(view, command, "box passed over", box.name);
  return done;
}

/** To what every box can do that is waited for. Never lowered: what was written since, older code would not keep true. */
function raiseLevel(command: Command<"raise-level">, view: View): { level: number } {
  const meta = view.get(keys.meta);
  const now = levelOf(meta);
  const all = Math.min(...Object.keys(view.get(keys.levels) ?? {}).map(Number));
  if (!meta || !Number.isFinite(all) || all <= now) return { level: now };
  view.put(keys.meta, { ...meta, level: all });
  audit(view, command, "level raised", `${all}`);
  return { level: all };
}

function remove(
  command: CommandHeader,
  view: View,
  stamp: Stamp,
  { former, reason }: { former: BoxRecord; reason: string },
): void {
  putBox(view, { ...former, removed: { at: stamp.at, reason } });
  audit(view, command, "box removed", former.name, undefined, reason);
  endAlerts(view, { kind: "box", name: former.id });
}
