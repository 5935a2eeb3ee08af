// Findings about boxes that are away from their cluster, cannot come back, or have just come back.
import { boxOutOfUseMs } from "#domain/boxes/box.ts";
import { defined } from "#domain/defined.ts";
import { money } from "#domain/money/money.ts";
import { totalAmount } from "#domain/sum.ts";
import { dayMs } from "#domain/time-units.ts";
import { formatDate, formatMoney } from "#words/format.ts";
import { type Language, say } from "#words/say.ts";
import type { DiagnosisContext } from "../service.ts";
import { type FindingFacts, maxNamesShown } from "./finding.ts";

/** How long a box's return is reported. */
const returnShownMs = 7 * dayMs;

export function* checkAbsentBoxes(context: DiagnosisContext, language: Language): Iterable<FindingFacts> {
  const { accounting, cluster, cutOff, clock, zone } = context;
  const shutOut = cluster.shutOut();
  const isShutOut = cutOff.shutOut() !== undefined;
  for (const { name, why, replacedBy } of shutOut) {
    const code = replacedBy ? "box-replaced" : (`box-${why}` as const);
    // A removed box that calls in may be in a thief's hands.
    const remedy = code === "box-removed" && !isShutOut ? say(language, "findings.removed-calls") : undefined;
    yield { level: "needs", code, subject: name, facts: { name }, ...defined({ remedy }) };
  }
  if (isShutOut) return;
  const { cutOffSince } = cluster.contact();
  if (cutOffSince !== undefined)
    yield { level: "needs", code: "box-cut-off", facts: { since: formatDate(language, cutOffSince, zone) } };
  const silent = new Set(cluster.silent().map(({ id }) => id));
  for (const { id, name, awaited, removed, saidAt = clock.now() } of accounting.query({ name: "boxes" })) {
    if (
      removed ||
      !(awaited || silent.has(id)) ||
      shutOut.some((box) => box.name === name && !box.replacedBy)
    )
      continue;
    const facts = { name, since: formatDate(language, saidAt, zone) };
    // A box that is cut off cannot tell whether the others work, nor when they last reported.
    const isAway = cutOffSince === undefined && clock.now() - saidAt >= boxOutOfUseMs;
    const absence = isAway ? "box-away" : "box-silent";
    const remedy = cutOffSince === undefined ? undefined : say(language, "findings.silent-from-here");
    yield {
      level: "needs",
      code: awaited ? "box-awaited" : absence,
      subject: name,
      facts,
      ...defined({ remedy }),
    };
  }
}

export function* checkReturnedBoxes(context: DiagnosisContext, language: Language): Iterable<FindingFacts> {
  const { accounting, clock, zone, currency } = context;
  const held = accounting.query({ name: "held-payments" });
  if (held.length > 0) {
    const total = money(totalAmount(held));
    const facts = { n: held.length, amount: formatMoney(language, total, currency) };
    yield { level: "needs", code: "payments-held", facts, command: "quoin cluster payments" };
  }
  const back = accounting
    .query({ name: "boxes" })
    .filter(
      ({ returned, removed }) => returned && !removed && Math.abs(clock.now() - returned.at) < returnShownMs,
    );
  for (const { name, role, returned } of back.slice(0, maxNamesShown))
    yield {
      level: "advice",
      code: returned?.wasVoter && role === "observer" ? "voter-returned" : "box-returned",
      subject: name,
      facts: { name, at: formatDate(language, returned?.at ?? 0, zone) },
    };
}
