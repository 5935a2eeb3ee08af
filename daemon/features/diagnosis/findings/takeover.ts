// Findings about a box that goes on without its voters: whether it could, and what it lacks afterwards.
import { hasSecret } from "#access/record-secrets.ts";
import { hasSiteProof } from "#access/site-proof.ts";
import type { Core } from "#core.ts";
import { fileLayerOf } from "#domain/boxes/stored-settings.ts";
import { dayMs } from "#domain/time-units.ts";
import { findPaymentProvider } from "#features/payments/index.ts";
import { describeSetting, isObserver } from "#http/change-settings.ts";
import { sharedSettings } from "#settings/settings-in-state.ts";
import { type Language, say } from "#words/say.ts";
import { type FindingFacts, joinNames } from "./finding.ts";

/** Nothing shows that somebody has dealt with the rows, so they are reported for this long. */
const lostRowsShownMs = 14 * dayMs;

export function* checkTakeovers(core: Core): Iterable<FindingFacts> {
  const boxes = core.accounting.query({ name: "boxes" });
  const roles = boxes.flatMap(({ role, removed, awaited }) => (removed || awaited ? [] : role));
  const dependsOnOne = roles.includes("observer") && roles.filter((role) => role === "voter").length === 1;
  const isDeclined = core.accounting.query({ name: "declined-steps" }).includes("recovery-proof");
  if (dependsOnOne && !core.scope && !isDeclined && !hasSiteProof(core))
    yield { level: "advice", code: "takeover-unprepared" };
  for (const { name, lostRows } of boxes)
    if (lostRows && Math.abs(core.clock.now() - lostRows.at) < lostRowsShownMs)
      yield { level: "advice", code: "rows-lost", subject: name, facts: { name, n: lostRows.n } };
}

/** Asks again for the secrets that only the former voters had. The paused nightly backup asks for its own. */
export function* checkLostSecrets(core: Core, language: Language): Iterable<FindingFacts> {
  const { accounting, box } = core;
  if (isObserver(core)) return;
  const { state } = core.sharedSettings;
  const lostSettings = sharedSettings.filter(({ name }) => {
    const found = state.resolve(box, name);
    return found?.isSealed && !state.find(fileLayerOf(box), name) && state.ciphertextOf(found) === undefined;
  });
  const titles = [
    ...lostSettings.map((setting) => describeSetting(setting, language).label),
    ...(["provider", "source"] as const).flatMap((kind) =>
      accounting
        .query({ name: `${kind}s` })
        .filter((record) => record.secret && !hasSecret(core, kind, record))
        .map(({ name, title = name }) => say(language, `theft.secret.${kind}`, { name: title })),
    ),
    ...accounting
      .query({ name: "webhooks" })
      .filter(({ id, secret }) => !hasSecret(core, "webhook", { name: id, secret }))
      .map(({ url }) => say(language, "findings.lost-webhook", { name: url })),
    ...accounting
      .query({ name: "payment-contracts" })
      .filter(({ name, provider }) => {
        const stored = accounting.query({ name: "payment-secrets", contract: name });
        return findPaymentProvider(provider)?.fields.some(
          (field) => field.secret && !field.optional && !stored[field.name],
        );
      })
      .map(({ name, title = name }) => say(language, "theft.secret.contract", { name: title })),
  ];
  if (titles.length > 0) yield { level: "needs", code: "secret-lost", facts: { names: joinNames(titles) } };
}
