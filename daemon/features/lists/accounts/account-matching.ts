// Finds the department or activity that each row of a list stands for: by its code, and else by its name. Pure.
import { type LongWork, mapInSteps } from "#domain/long-work.ts";
import type { Unit, UnitView } from "#domain/people/organisational-unit.ts";
import { foldForSearch, foldTyping } from "#domain/search-text.ts";
import { type AccountList, type SharedAccount, toUnitName } from "./shared-accounts.ts";

interface Match {
  readonly account: SharedAccount;
  /** Absent if it is new. */
  readonly unit: Unit | undefined;
  readonly name: string;
}

/** A spreadsheet drops the leading zeros of a code, and may add decimals. */
const withoutZeros = (code: string): string => code.replace(/^0*(\d+?)(?:\.0+)?$/, "$1");

const findOnly = (units: readonly Unit[] | undefined): Unit | undefined =>
  units?.length === 1 ? units[0] : undefined;

/** `missing` are the open activities that have a code, and that a list with codes lacks. */
export function* matchAccounts(
  { accounts, codes }: AccountList,
  existing: readonly UnitView[],
): LongWork<{ readonly matches: readonly Match[]; readonly missing: readonly Unit[] }> {
  const units = existing.map(({ unit }) => unit);
  const listed = new Set(codes?.map(foldForSearch));
  const codeOf = ({ code = "" }: Unit): string => foldForSearch(code);
  const byName = new Map(units.map((unit) => [foldForSearch(unit.name), unit]));
  const byTypedName = new Map(yield* mapInSteps(units, (unit) => [foldTyping(unit.name), unit] as const));
  const coded = units.filter(({ code }) => code !== undefined);
  const byCode = new Map(coded.map((unit) => [codeOf(unit), unit]));
  const unlisted = coded.filter((unit) => !listed.has(codeOf(unit)));
  const byDigits = Map.groupBy(unlisted, (unit) => withoutZeros(codeOf(unit)));
  // A list of accounts and sub-accounts made names such as "2421 / Library".
  const byAccount = Map.groupBy(
    units.filter(({ code, name }) => code === undefined && name.includes(" / ")),
    ({ name }) => foldForSearch(name.split(" / ")[0] ?? ""),
  );
  const findCandidates = ({ code, name, key }: SharedAccount): readonly (Unit | undefined)[] => {
    if (code === undefined) return [byName.get(foldForSearch(name)) ?? byTypedName.get(foldTyping(name))];
    const folded = foldForSearch(code);
    const uncoded = [key, toUnitName(code), `${code} / ${name}`, name].map((each) =>
      byName.get(foldForSearch(each)),
    );
    return [
      byCode.get(folded),
      findOnly(byDigits.get(withoutZeros(folded))),
      ...uncoded.filter((unit) => unit?.code === undefined),
      findOnly(byAccount.get(folded)),
    ];
  };
  const matched = new Set<Unit>();
  const taken = new Set(byName.keys());
  const matches = yield* mapInSteps(accounts, (account): Match => {
    const unit = findCandidates(account).find((each) => each && !matched.has(each));
    let name = unit?.name ?? account.key;
    for (let n = 2; !unit && taken.has(foldForSearch(name)); n++) name = `${account.key.slice(0, 56)} (${n})`;
    taken.add(foldForSearch(name));
    if (unit) matched.add(unit);
    return { account, unit, name };
  });
  return { matches, missing: codes ? unlisted.filter((unit) => !unit.closed && !matched.has(unit)) : [] };
}
