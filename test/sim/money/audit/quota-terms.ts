// Lists the versions of a quota's settings (its terms) that could be in force for the quota's owner at a
// given time. There can be several, because a change made without the `now` flag might take effect only in
// the next quota period.
import type { Quota } from "#domain/limits/quota.ts";
import { periodAt } from "./calendar.ts";
import type { Records } from "./records.ts";
import type { Timeline } from "./timeline.ts";

/** A quota's terms, or undefined for no quota. */
export type Terms = Quota | undefined;

const hasLimits = (terms: Terms): terms is Quota =>
  terms !== undefined && Object.keys(terms.limits).length > 0;

/** Whether a quota offers or caps changes at once, also while its earlier size still holds. */
function withOfferOf(terms: Quota, latest: Terms): Quota {
  if (terms === latest || !hasLimits(latest)) return terms;
  const { offered: _offered, ...size } = terms;
  return latest.offered ? { ...size, offered: latest.offered } : size;
}

function versionsAt(timeline: Timeline<Terms>, at: number): readonly Terms[] {
  const versions = timeline.versions.filter(({ from }) => from <= at);
  const lastImmediate = versions.findLastIndex(({ value }) => value?.now === true);
  return versions
    .filter(({ value }, i) => {
      const next = versions[i + 1];
      return (
        next === undefined ||
        (i >= lastImmediate && value !== undefined && periodAt(value.span, next.from).end > at)
      );
    })
    .map(({ value }) => (hasLimits(value) ? withOfferOf(value, versions.at(-1)?.value) : undefined));
}

/**
 * Lists the versions of a quota's settings that could be in force at time `at`. `owner` is `user:ID`,
 * `department:NAME` or `activity:NAME`. For a person without a quota of their own, the quota of their group
 * applies immediately.
 */
export function termsAt({ quotas, profiles }: Records, owner: string, at: number): readonly Terms[] {
  const own = versionsAt(quotas.of(owner), at);
  if (!owner.startsWith("user:") || !own.includes(undefined)) return own;
  const groups = profiles.of(owner.slice("user:".length)).during(at, at);
  return [
    ...own.filter((terms) => terms !== undefined),
    ...groups.flatMap(({ group }) => versionsAt(quotas.of(`group:${group}`), at)),
  ];
}

/** Lists every version of an owner's quota that may have applied between `start` and `end`. */
export function termsDuring(records: Records, owner: string, start: number, end: number): readonly Terms[] {
  const changes = records.changeTimes.filter((at) => at > start && at <= end);
  return [...new Set([start, ...changes, end].flatMap((at) => termsAt(records, owner, at)))];
}
