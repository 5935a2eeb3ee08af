// Builds the API's views of sites, groups, departments and activities.

import type { Core } from "#core.ts";
import { includesGroup } from "#domain/people/group-nesting.ts";
import type { UnitView as UnitWithMembers } from "#domain/people/organisational-unit.ts";
import { completeView } from "#http/complete-view.ts";
import { markIfShared } from "#http/operator-scope.ts";
import { listLinkedGroups } from "./nested-groups.ts";
import type { UnitDetails, UnitView } from "./routes/units.ts";

export function buildUnitDetails(core: Core, found: UnitWithMembers): UnitDetails {
  const { kind, name } = found.unit;
  const own =
    kind === "group" ? core.accounting.query({ name: "groups-of", member: { groups: [name] } }) : [];
  const prices = core.accounting.query({ name: "prices" }).flatMap(({ name: price, groups = {} }) => {
    const shares = Object.entries(groups).flatMap(([group, permille]) =>
      includesGroup(own, group) ? [permille] : [],
    );
    return shares.length === 0 ? [] : [{ price, permille: Math.min(...shares) }];
  });
  const groups = listLinkedGroups(core, found.unit);
  return {
    ...toUnitView(core, found),
    ...(kind === "group" || kind === "activity" ? markIfShared(core, { kind, name }) : {}),
    prices,
    ...(groups.length === 0 ? {} : { groups }),
  };
}

export function toUnitView({ accounting }: Core, { unit, members }: UnitWithMembers): UnitView {
  const head = unit.manager === undefined ? undefined : accounting.query({ name: "user", id: unit.manager });
  const manager = head && { login: head.login, name: head.name };
  return completeView({ closed: false, version: 0, ...unit, members, manager });
}
