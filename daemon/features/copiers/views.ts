// Presents copiers, and a person's own copier code.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { type Copier, controlOf } from "#domain/printers/copier.ts";
import { completeView } from "#http/complete-view.ts";
import { markIfShared } from "#http/operator-scope.ts";
import { copierCodeOf } from "#printing/printers/copier-codes.ts";
import { findCodeMaker } from "./codes/registry.ts";
import { counterSupportOf } from "./profiles.ts";
import type { CopierView } from "./routes.ts";
import type { CopiersContext } from "./service.ts";

export function buildCopierView(context: CopiersContext, record: Copier): CopierView {
  const { version = 1, found, panel, ...copier } = record;
  const point = context.copiers.point(copier.name);
  return completeView({
    ...copier,
    ...markIfShared(context, { kind: "copier", name: copier.name }),
    ...counterSupportOf(record),
    countersFound: found !== undefined,
    control: controlOf(record),
    panelSignIn: panel && true,
    betterProfile: found?.betterProfile,
    countedSoFar: point?.countedInTrial,
    silentSince: point?.silentSince,
    alarm: point?.record.alarm,
    version,
  });
}

/** A person's code, in the forms that the site's copiers ask for. */
export function ownCodeView(core: Core, user: UserId) {
  const own = copierCodeOf(core, user);
  if (!own) return {};
  const { code, id, pin } = own;
  const there = core.accounting
    .query({ name: "copiers" })
    .flatMap((copier) => (copier.interface === "codes" ? [findCodeMaker(copier.profile)] : []));
  return defined({
    code: there.some(({ asksPin }) => !asksPin) ? code : undefined,
    department: there.some(({ asksPin }) => asksPin) ? { id, pin } : undefined,
  });
}
