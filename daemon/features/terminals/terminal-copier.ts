// The part of a terminal's service that concerns the copier beside it.
import type { Accounting } from "#accounting.ts";
import type { TerminalName } from "#domain/ids.ts";
import { zero } from "#domain/money/money.ts";
import type { Copiers } from "#features/copiers/index.ts";
import type { Clock } from "#runtime/clock.ts";
import type { UnconfirmedCopies } from "#terminals/copy-question.ts";
import type { TerminalService } from "#terminals/terminal-service-interface.ts";
import { placeCharges } from "#words/place-usage.ts";
import { keepsCopierShut } from "./empty-list.ts";

export type TerminalCopiers = Pick<
  Copiers,
  | "visit"
  | "isCountedAt"
  | "isOnlyCounted"
  | "asksActivity"
  | "purseOf"
  | "pricesAt"
  | "isCopyingForNobody"
  | "findUnconfirmed"
  | "leaveUnconfirmed"
  | "follow"
>;

interface Parts {
  readonly accounting: Pick<Accounting, "query">;
  readonly clock: Pick<Clock, "now">;
  readonly copiers: TerminalCopiers;
  readonly canAsk: (place: TerminalName) => boolean;
}

/** A person who may charge every activity has too many payers to step through. */
const maxPayers = 8;

export function createCopierService(parts: Parts) {
  const { accounting, copiers, canAsk } = parts;
  return {
    hasCopier: (place) => copiers.isCountedAt(place),
    isCopyingForNobody: (place) => copiers.isCopyingForNobody(place),
    unconfirmedCopies: (place) => describeUnconfirmed(parts, place),
    leaveUnconfirmed: (place, answer) => copiers.leaveUnconfirmed(place, answer),
    followCopiers: (changed) => copiers.follow(changed),
    keepsCopierShut: (user, terminal) => keepsCopierShut(parts, user, terminal),
    openCopier: (user, place, copied, scansOnly) => {
      const isVisitor = accounting.query({ name: "user", id: user })?.visit !== undefined;
      const canBeAsked = !isVisitor && copiers.isOnlyCounted(place) && canAsk(place);
      return copiers.visit(place, {
        user,
        copied,
        isVisitor,
        canBeAsked,
        ...(scansOnly ? { scansOnly } : {}),
      });
    },
    asksCopies: (user, place) => copiers.asksActivity(place, user, canAsk(place)),
    copyPrices: (user, place) => (placeCharges() ? copiers.pricesAt(place, user) : undefined),
  } satisfies Partial<TerminalService>;
}

function describeUnconfirmed(
  { accounting, copiers }: Parts,
  place: TerminalName,
): UnconfirmedCopies | undefined {
  const found = copiers.findUnconfirmed(place);
  const person = found && accounting.query({ name: "user", id: found.user });
  if (!found || !person) return undefined;
  const { user, pages, shareOut } = found;
  const { choices = [] } = accounting.query({ name: "purses", user }) ?? {};
  const payers = choices.slice(0, maxPayers).map(({ purse, title }) => {
    const share = shareOut(purse).find((each) => each.purse === purse && each.pages === pages);
    return { purse, ...(title && { title }), amount: share?.amount ?? zero, canPay: share !== undefined };
  });
  return { user, person: person.name, pages, payers };
}
