// Audits what the boxes said against what the rig did to them: every urgent finding and mail has a cause, every
// lasting cause and every refusal has a finding, and only what is solved is called so.
import { mailPauseMs } from "#domain/reports/mail-queue.ts";
import {
  type Cause,
  type CauseRule,
  causeRules,
  firstMailWithinMs,
  type Members,
  mailDelayMs,
} from "./causes.ts";
import type { Claim, Mail, Observations, PlantedFault, Reading, Span } from "./observations.ts";
import { isAbout, Timeline } from "./timeline.ts";

/** A box that has refused everything for this long is in a state, and did not just stumble. */
const refusingMs = 5_000;

/** `endedAt` is when the rig stopped listening. Each lie is reported once, however often it was read. */
export function findFalseStatements(observed: Observations, members: Members, endedAt: number): string[] {
  const timeline = new Timeline(observed, members);
  return [
    ...findFindingsWithoutCause(observed, timeline),
    ...findUnreportedFaults(observed, timeline),
    ...findUnreportedRefusals(observed, timeline),
    ...findFalsePromises(observed, timeline),
    ...findMailsWithoutCause(observed, timeline),
    ...findWrongEndings(observed, timeline, endedAt),
  ];
}

/** Says how much was read, and how much of it only the machine's stalls explain. */
export function* summarizeStatements(observed: Observations, members: Members): Generator<string> {
  const { readings, mails, faults } = observed;
  const timeline = new Timeline(observed, members);
  const [from, to] = [readings[0]?.from ?? 0, readings.at(-1)?.to ?? 0];
  const urgent = readings.flatMap(({ claims }) => claims).length;
  const excused = [...listUnplanted(observed, timeline)].filter(({ isExcused }) => isExcused).length;
  yield `the machine stalled for ${formatTime(timeline.stalledMs(from, to))} of ${formatTime(to - from)}`;
  yield `findings read ${readings.length} times: ${urgent} urgent, ${excused} of them due to stalls alone`;
  for (const { name, held, causes } of faults)
    if (held)
      yield `from ${formatTime(held.from)} to ${formatTime(held.to)} ${name} (${causes[0]?.box ?? "the site"})`;
  yield `mails ${mails.length}`;
  for (const { at, isSolved, sentence } of mails)
    yield `  ${formatTime(at)}  ${isSolved ? "Solved: " : ""}${sentence}`;
}

const formatTime = (at: number): string => `${(at / 1_000).toFixed(1)} s`;
const describe = ({ code, boxes, sentence }: Claim): string => `${[code, ...boxes].join(" ")} "${sentence}"`;
const momentOf = (at: number): Span => ({ from: at, to: at });

function* listUnplanted({ readings }: Observations, timeline: Timeline) {
  for (const reading of readings)
    for (const claim of reading.claims) {
      const delayMs = claim.isRecorded ? mailDelayMs : 0;
      if (timeline.listFaults(claim, reading, delayMs).length === 0)
        yield { reading, claim, isExcused: timeline.isDueToMachine(claim, reading, delayMs) };
    }
}

function* findFindingsWithoutCause(observed: Observations, timeline: Timeline): Generator<string> {
  const lies = [...listUnplanted(observed, timeline)].filter(({ isExcused }) => !isExcused);
  for (const [first, ...more] of Map.groupBy(lies, ({ claim }) =>
    [claim.code, ...claim.boxes].join(),
  ).values())
    if (first)
      yield `an urgent finding should have a cause; at ${formatTime(first.reading.to)} ${first.reading.box} listed ${describe(first.claim)}, which was read ${more.length + 1} times without one`;
}

const mustList = (reader: string, { kind, box }: Cause): boolean => {
  const { listedBy }: CauseRule = causeRules[kind];
  return listedBy === "all" || listedBy === (reader === box ? "itself" : "others");
};

const lists = ({ claims }: Reading, cause: Cause): boolean =>
  claims.some((claim) => claim.code === causeRules[cause.kind].codes[0] && isAbout(claim, cause));

/** Lists the mails that announced a fault, or the same problem so shortly before that none is due again. */
export const listAnnouncements = (mails: readonly Mail[], { from, to, causes }: PlantedFault): Mail[] =>
  mails.filter(
    (mail) =>
      !mail.isSolved &&
      mail.at > from - mailPauseMs &&
      mail.at <= to &&
      causes.some((cause) => isAbout(mail, cause)),
  );

export const graceOf = ({ causes }: PlantedFault): number =>
  Math.max(...causes.map(({ kind }) => causeRules[kind].graceMs));

function* findUnreportedFaults(
  { faults, readings, mails }: Observations,
  timeline: Timeline,
): Generator<string> {
  for (const fault of faults) {
    const { name, held, causes } = fault;
    if (!held) continue;
    const what = `"${name}" since ${formatTime(held.from)}`;
    for (const cause of causes) {
      const { codes, graceMs } = causeRules[cause.kind];
      const missed = readings.find(
        (reading) =>
          reading.to <= held.to &&
          mustList(reading.box, cause) &&
          !lists(reading, cause) &&
          timeline.calmMs(held.from, reading.from) > graceMs &&
          // A stalled box gives no list to the others, or believes itself cut off.
          timeline.stalledMs(reading.from - refusingMs, reading.to) === 0,
      );
      if (missed)
        yield `${what} should be listed as ${codes[0]}; at ${formatTime(missed.to)} ${missed.box} listed ${missed.claims.map(describe).join(", ") || "nothing"}`;
    }
    const isMailDue = timeline.calmMs(held.from, fault.to) > graceOf(fault) + firstMailWithinMs;
    if (isMailDue && listAnnouncements(mails, fault).length === 0)
      yield `${what} should be mailed; no mail came until ${formatTime(fault.to)}`;
  }
}

function* findUnreportedRefusals({ intakes, readings }: Observations, timeline: Timeline): Generator<string> {
  for (const answers of Map.groupBy(intakes, ({ box, of }) => `${box} ${of}`).values()) {
    let since: number | undefined;
    for (const { box, of, at, refusal } of answers) {
      since = refusal === undefined ? undefined : (since ?? at);
      const from = since;
      if (from === undefined) continue;
      const missed = readings.find(
        (reading) =>
          reading.box === box &&
          reading.to <= at &&
          !reading.claims.some(({ boxes }) => boxes.includes(box)) &&
          timeline.calmMs(from, reading.from) > refusingMs,
      );
      if (!missed) continue;
      yield `${box} refused all ${of} from ${formatTime(from)} to ${formatTime(at)} (${refusal}) and should have a finding; at ${formatTime(missed.to)} it had none`;
      break;
    }
  }
}

/** A cut-off box cannot fetch credit from the others, so it must say what it can take by itself. */
function* findFalsePromises({ faults, promises }: Observations, timeline: Timeline): Generator<string> {
  for (const { held, causes } of faults) {
    const wrong = promises.find(
      ({ box, from, to, promised, spendable }) =>
        held &&
        promised !== spendable &&
        to <= held.to &&
        timeline.calmMs(held.from, from) > causeRules["no majority"].graceMs &&
        causes.some((cause) => cause.kind === "no majority" && cause.box === box),
    );
    if (wrong)
      yield `${wrong.box} is cut off and should say that ${wrong.spendable} can be spent; at ${formatTime(wrong.to)} it said ${wrong.promised}`;
  }
}

/** Gives each mail a fault of its own. An earlier mail makes room if another fault explains it too. */
function* findMailsWithoutCause({ mails }: Observations, timeline: Timeline): Generator<string> {
  const announced = new Map<PlantedFault, Mail[]>();
  const listFaults = (mail: Mail) => timeline.listFaults(mail, momentOf(mail.at), mailDelayMs);
  const assign = (mail: Mail, tried: Set<PlantedFault>): boolean =>
    listFaults(mail).some((fault) => {
      if (tried.has(fault)) return false;
      tried.add(fault);
      const taken = announced.get(fault) ?? [];
      const place =
        taken.length < fault.sides ? taken.length : taken.findIndex((other) => assign(other, tried));
      if (place >= 0) announced.set(fault, taken.toSpliced(place, 1, mail));
      return place >= 0;
    });
  for (const mail of mails) {
    if (mail.isSolved || assign(mail, new Set())) continue;
    if (timeline.isDueToMachine(mail, momentOf(mail.at), mailDelayMs)) continue;
    const [fault] = listFaults(mail);
    const came = `at ${formatTime(mail.at)} came ${describe(mail)}`;
    yield fault
      ? `"${fault.name}" should send one mail; ${came}, after ${announced.get(fault)?.map(describe).join(" and ")}`
      : `a mail should have a cause; ${came}`;
  }
}

/** Pairs each "Solved" with the mail that it ends, and returns also the mails that are still open. */
export function pairMails(mails: readonly Mail[]) {
  const open: Mail[] = [];
  const pairs: { readonly began: Mail | undefined; readonly ended: Mail }[] = [];
  const repeated: Mail[] = [];
  for (const mail of mails) {
    // The end of an outage no longer names the boxes that were silent.
    const alike = open.filter(
      ({ code, boxes }) => code === mail.code && mail.boxes.every((box) => boxes.includes(box)),
    );
    const same = alike.find(({ sentence }) => sentence.endsWith(mail.sentence));
    if (mail.isSolved) {
      const began = same ?? alike[0];
      if (began) open.splice(open.indexOf(began), 1);
      pairs.push({ began, ended: mail });
    } else if (same) repeated.push(mail);
    else open.push(mail);
  }
  return { open, pairs, repeated };
}

function* findWrongEndings(
  { mails, faults }: Observations,
  timeline: Timeline,
  endedAt: number,
): Generator<string> {
  const { open, pairs, repeated } = pairMails(mails);
  for (const mail of repeated)
    yield `a problem should be mailed once; at ${formatTime(mail.at)} came ${describe(mail)} again`;
  for (const { began, ended } of pairs) {
    const came = `at ${formatTime(ended.at)} came "Solved" for ${describe(ended)}`;
    const lasting = faults.find(
      ({ held, causes }) =>
        began &&
        held &&
        held.from <= began.at &&
        ended.at < held.to &&
        causes.some((cause) => cause.kind !== "election" && isAbout(ended, cause)),
    );
    if (!began) yield `"Solved" should follow the mail that it ends; ${came}`;
    if (lasting) yield `only what is solved should be called so; ${came}, while "${lasting.name}" lasted`;
  }
  for (const mail of open)
    if (
      timeline.calmMs(mail.at, endedAt) > mailDelayMs &&
      timeline.listFaults(mail, momentOf(endedAt), mailDelayMs).length === 0 &&
      !timeline.isDueToMachine(mail, momentOf(endedAt), mailDelayMs)
    )
      yield `a problem's end should be mailed; ${describe(mail)} of ${formatTime(mail.at)} is still open`;
}
