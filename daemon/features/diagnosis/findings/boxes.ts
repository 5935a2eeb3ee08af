// Findings about boxes that are away from their cluster, cannot come back, or have just come back.
import { boxOutOfUseMs } from "../../../domain/boxes/box.ts";
import { money } from "../../../domain/money/money.ts";
import { totalAmount } from "../../../domain/sum.ts";
import { dayMs } from "../../../domain/time-units.ts";
import { formatDate, formatMoney } from "../../../words/format.ts";
import type { Language } from "../../../words/say.ts";
import type { DiagnosisContext } from "../service.ts";
import { type FindingFacts, maxNamesShown } from "./finding.ts";

/** How long a box's return is reported. */
const returnShownMs = 7 * dayMs;
/** A shorter outage is announced by the banner alone. */
const longOutageMs = dayMs;

export function* checkAbsentBoxes(context: DiagnosisContext, language: Language): Iterable<FindingFacts> {
  const { cluster, cutOff, clock, zone } = context;
  const shutOut = cluster.shutOut();
  for (const { name, why } of shutOut.slice(0, maxNamesShown))
    yield { level: "needs", code: `box-${why}`, subject: name, facts: { name } };
  const since = cutOff.since();
  if (since !== undefined) {
    if (cutOff.shutOut() === undefined && clock.now() - since >= longOutageMs)
      yield { level: "needs", code: "box-cut-off", facts: { since: formatDate(language, since, zone) } };
    return;
  }
  const away = cluster
    .silent()
    .filter(
      ({ name, saidAt = clock.now() }) =>
        clock.now() - saidAt >= boxOutOfUseMs && !shutOut.some((box) => box.name === name),
    );
  for (const { name, saidAt = 0 } of away.slice(0, maxNamesShown))
    yield {
      level: "advice",
      code: "box-away",
      subject: name,
      facts: { name, since: formatDate(language, saidAt, zone) },
    };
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
