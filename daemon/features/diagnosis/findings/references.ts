// Finds the records that name something which no longer exists, or somebody who has left.

import type { Core } from "#core.ts";
import type { UserId } from "#domain/ids.ts";
import type { DanglingName } from "#domain/references.ts";
import { isLeaversAddress } from "#features/people/index.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { priceTitle } from "#words/money/price-names.ts";
import { fill, isKey, type Language } from "#words/say.ts";
import { type FindingFacts, joinNames } from "./finding.ts";

export async function checkReferences(core: Core, language: Language): Promise<FindingFacts[]> {
  const { accounting, scope, settings } = core;
  if (scope) return [];
  const {
    leavers = [],
    needed = [],
    leftOver = [],
  } = Object.groupBy(
    await finishInTurns(accounting.query({ name: "dangling-names" })),
    ({ kind, isNeeded }) => (kind === "user" ? "leavers" : isNeeded ? "needed" : "leftOver"),
  );
  const rules = leavers.map(({ name, title }) => {
    const leaver = accounting.query({ name: "user", id: name as UserId });
    return `${title} (${leaver?.name || leaver?.login})`;
  });
  for (const { id, title = id, action, off } of accounting.query({ name: "rules" })?.rules ?? [])
    if (action.do === "mail" && !off && isLeaversAddress(core, action.to))
      rules.push(`${title} (${action.to})`);
  const joinLeavers = (addresses: readonly string[]): string =>
    joinNames([...new Set(addresses)].filter((address) => isLeaversAddress(core, address)));
  const reportRecipients = accounting.query({ name: "report-mails" }).flatMap(({ to }) => to);
  const found = [
    { level: "needs", code: "leaver-rule", facts: { names: joinNames([...new Set(rules)]) } },
    { level: "advice", code: "leaver-alerts", facts: { names: joinLeavers(settings.config.mail.anomalies) } },
    { level: "advice", code: "leaver-report", facts: { names: joinLeavers(reportRecipients) } },
    { level: "needs", code: "name-needed", facts: { names: describeNames(language, needed) } },
    { level: "advice", code: "name-dangles", facts: { names: describeNames(language, leftOver) } },
  ] as const;
  return found.filter(({ facts }) => facts.names !== "");
}

/** Writes each missing thing with the records that name it, as in: printer “hall” (rule “Long jobs”). */
function describeNames(language: Language, dangling: readonly DanglingName[]): string {
  const describe = (thing: string, name: string): string => {
    const key = `thing.${thing === "machine" || thing === "device" ? "printer" : thing}`;
    const kind = isKey(key) ? fill(language, key, {}) : thing;
    return name === ""
      ? kind
      : fill(language, "reference.named", {
          kind,
          name: thing === "price" ? priceTitle(language, name) : name,
        });
  };
  const byMissing = Map.groupBy(dangling, ({ kind, name }) => describe(kind, name));
  return joinNames(
    [...byMissing].map(([missing, records]) => {
      const alike = Map.groupBy(records, ({ thing, title }) => describe(thing, title));
      const naming = [...alike].map(([text, [first, ...more]]) =>
        first?.title === "" && more.length > 0 ? `${text} × ${more.length + 1}` : text,
      );
      return `${missing} (${joinNames(naming)})`;
    }),
  );
}
