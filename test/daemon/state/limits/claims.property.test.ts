// Property test on random sites: each claim of a group's card, a person's page, the home page or the portal holds for a
// job of that person which is really reserved and settled.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type UserId, userAccount } from "#domain/ids.ts";
import type { GroupCard } from "#domain/limits/group-overview.ts";
import { type Members, tallyDetails } from "#domain/limits/group-tally.ts";
import { listPriceOf } from "#domain/limits/offered-pages.ts";
import type { PagePayer, PrintTerms } from "#domain/limits/print-terms.ts";
import { budgetAccount, budgetOwnerOf, toBudgetName } from "#domain/limits/purse.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { money } from "#domain/money/money.ts";
import { noActivity } from "#domain/people/organisational-unit.ts";
import { isRefusal } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { computeCurrentCredit } from "#state/money/current-credit.ts";
import { answerQuery } from "#state/queries.ts";
import { keys } from "#state/storage/keys.ts";
import { testSeed } from "#test/runner/properties.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { createPicker } from "../picker.ts";
import { World } from "../world.ts";
import { lastJobRow } from "./budget-fixtures.ts";
import { printAs, type RealPrint, readCards, readWithPeople } from "./peopled-sites.ts";
import { budgetOwners, createRandomSite, type RandomSite, setRandomQuota } from "./random-sites.ts";

const seen = new Set<string>();

/** Prints in a copy of the site, and says who paid. With `isRich`, no purse runs out. */
function tryPrint({ world }: RandomSite, user: UserId, print: RealPrint, isRich = false) {
  const copy = Object.assign(new World(), { now: world.now, revision: world.revision });
  for (const [key, record] of world.records) copy.records.set(key, record);
  for (const id of isRich ? [userAccount(user), ...budgetOwners.map(budgetAccount)] : []) {
    const account = copy.reader.get(keys.account(id));
    if (account)
      copy.records.set(keys.account(id), { value: { ...account, balance: money(1e7) }, revision: 1 });
  }
  // Somebody who is asked for an activity, and may answer "none", does so.
  const { activities } = answerQuery(
    { name: "activities-of", user, search: noActivity, limit: 1 },
    copy.reader,
  );
  const isAsked = answerQuery({ name: "activity-asked", user, named: print }, copy.reader) !== undefined;
  const [own] = copy.reader.get(keys.user(user))?.activities ?? [];
  const held = printAs(
    copy,
    user,
    isAsked ? { activity: activities[0]?.name ?? own ?? "", ...print } : print,
  );
  if (isRefusal(held)) return { print, refused: held.refused, isOpen: !/^(right|rule)-/.test(held.refused) };
  const { quote } = held;
  const purse = lastJobRow(copy)?.purse ?? "credit";
  const price = listPriceOf(quote);
  const payer = price === 0 ? "free" : quote.total === 0 ? "offered" : (budgetOwnerOf(purse)?.name ?? purse);
  return {
    print,
    isOpen: quote.impressionsColor === (print.color ?? 0),
    price,
    payer,
    quote,
    row: lastJobRow(copy),
  };
}
type Tried = ReturnType<typeof tryPrint>;

const tryEverywhere = (site: RandomSite, user: UserId, color: number): Tried[] =>
  site.printers
    .map((printer) => tryPrint(site, user, { printer, color }, true))
    .filter(({ isOpen }) => isOpen);

function canPrint(site: RandomSite, user: UserId): boolean {
  const purses = ["credit", "establishment", ...budgetOwners.map(toBudgetName)] as const;
  const { activities = [] } = site.world.reader.get(keys.user(user)) ?? {};
  const choices = [{}, ...activities.map((activity) => ({ activity }))].flatMap((each) => [
    each,
    ...purses.map((purse) => ({ ...each, purse })),
  ]);
  return site.printers.some((printer) =>
    choices.some((choice) => !tryPrint(site, user, { printer, ...choice }).refused),
  );
}

/** `tolerated` are payers of which the claim says nothing. A page may be free at some printers only. */
function checkPayer(
  site: RandomSite,
  user: UserId,
  { pays, title }: PagePayer,
  tried: readonly Tried[],
  tolerated: readonly string[] = [],
): void {
  const claimed =
    title ?? (pays === "department" ? site.world.reader.get(keys.user(user))?.department : pays);
  for (const { payer } of tried)
    if (payer && !["free", ...tolerated].includes(payer)) assert.equal(payer, claimed, `payer of ${user}`);
  if (tried.length > 0 && tried.every(({ payer }) => payer === "free")) assert.equal(pays, "free");
  seen.add(`pays ${pays}`);
}

/** Prints as many pages as the quotas allow, and one more. */
function checkQuotas(
  site: RandomSite,
  user: UserId,
  quotas: PrintTerms["quotas"],
  { print, price }: Tried,
): void {
  if (!price) return;
  const countPages = (...beyond: readonly (string | undefined)[]): number =>
    Math.min(
      ...quotas
        .filter((each) => beyond.includes(each.beyond))
        .flatMap(({ pages, amount }) =>
          [pages ?? [], amount === undefined ? [] : Math.floor(amount / price)].flat(),
        ),
    );
  const offered = countPages("refuse", "credit");
  const most = Math.min(countPages(undefined), countPages("refuse") === offered ? offered : 30, 30);
  const { refused, quote } = tryPrint(site, user, { ...print, black: most }, true);
  // A member's share of a budget is no quota.
  if (refused === "budget-reached") return;
  assert.equal(refused, undefined, `${most} pages of ${user}`);
  assert.equal(
    quote?.offered?.use.pages ?? 0,
    Number.isFinite(offered) ? Math.min(offered, most) : 0,
    `offer to ${user}`,
  );
  if (most < 30)
    assert.equal(tryPrint(site, user, { ...print, black: most + 1 }, true).refused, "quota-reached");
  seen.add(most < 30 ? "bounded" : "unbounded");
}

const includes = ({ members }: { readonly members: readonly Members[] }, user: UserId): boolean =>
  members.some(({ people }) => people.some(({ id }) => id === user));

/** A share, a gift or another budget that a person really has stands on their card. */
function checkDetails(site: RandomSite, user: UserId, card: GroupCard, { print, payer, price }: Tried): void {
  const { reader } = site.world;
  const exception = card.exceptions.find((each) => each.about === "payer" && includes(each, user));
  const told = new Set(
    (exception ? tallyDetails(exception.members) : card.details).map(({ about }) => about),
  );
  const { preset, choices = [] } = answerQuery({ name: "purses", user }, reader) ?? {};
  const paid = tryPrint(site, user, print, true).row?.purse ?? preset?.purse;
  for (const { purse } of choices) {
    const kind = budgetOwnerOf(purse)?.kind;
    if (!kind || purse === paid || tryPrint(site, user, { ...print, purse }, true).row?.purse !== purse)
      continue;
    assert.ok(told.has(kind) || told.has("budget"), `${purse} of ${user} is not on ${card.name}`);
  }
  // With an endless budget, only a share can refuse a long document.
  if (payer && price && tryPrint(site, user, { ...print, black: 30 }, true).refused === "budget-reached")
    assert.ok(told.has("share"), `share of ${user} is not on ${card.name}`);
  if (computeCurrentCredit(reader, user, site.world.now)?.plan)
    assert.ok(told.has("gift"), `gift of ${user} is not on ${card.name}`);
}

function checkCard(
  site: RandomSite,
  user: UserId,
  card: GroupCard,
  [black = [], color = []]: readonly Tried[][],
): void {
  const read = <Topic extends keyof PrintTerms>(topic: Topic) =>
    (card.exceptions.find((each) => each.about === topic && includes(each, user)) ?? card).terms?.[topic];
  const [payer, quotas, printers] = [read("payer"), read("quotas"), read("printers")];
  if (printers !== undefined) assert.equal(black.length, printers, `printers of ${user}`);
  if (payer) checkPayer(site, user, payer, black, payer.pays === "credit" ? ["offered"] : []);
  if (payer) checkPayer(site, user, payer.color ?? payer, color, ["offered"]);
  if (payer?.isOnly) assert.ok(tryPrint(site, user, { ...black[0]?.print, purse: "credit" }, true).refused);
  if (black[0]) checkDetails(site, user, card, black[0]);
  if (quotas && black[0]) checkQuotas(site, user, quotas, black[0]);
  for (const loss of card.losses.filter((each) => includes(each, user) && !each.isPartial)) {
    seen.add(`${loss.about} loses`);
    // A quota's refusal does not tell whether a rule had turned the page black.
    if (loss.function === "print-color" && card.rights?.all["print-color"] === true)
      assert.equal(color.filter(({ refused }) => !refused || loss.by !== "rule").length, 0);
    if (loss.about === "payer") assert.ok(black.every((each) => each.payer !== card.payer?.pays));
  }
  const isPriceDisputed = [...card.losses, ...card.disagreements].some(({ about }) => about === "price");
  for (const { print, price } of isPriceDisputed ? [] : black) {
    const name = print.printer && site.world.reader.get(keys.printer(print.printer))?.price;
    const share = name && card.shares?.get(name);
    if (name && typeof share === "number" && price !== undefined)
      assert.equal(
        price * 1000,
        share * (site.world.reader.get(keys.price(name))?.mono ?? 0),
        `share of ${user}`,
      );
  }
}

/** Cards and the home page leave out what was printed in this period, so they are checked before anybody prints. */
function checkCardsAndHome(site: RandomSite): void {
  const state = readWithPeople(site.world);
  const cards = readCards(state);
  const stuck = site.people.filter((user) => !canPrint(site, user));
  for (const user of site.people) {
    const tried = [tryEverywhere(site, user, 0), tryEverywhere(site, user, 1)];
    for (const card of cards.slice(0, -1)) if (includes(card, user)) checkCard(site, user, card, tried);
  }
  for (const card of cards.filter(
    ({ people, obstacle, parents }) => people > 0 && (obstacle || parents.length === 0),
  ))
    assert.equal(
      card.obstacle !== undefined,
      stuck.filter((user) => includes(card, user)).length === card.people,
      `warning of ${card.name}`,
    );
  const tasks = finishAtOnce(answerQuery({ name: "blocked-people" }, state));
  const standings = finishAtOnce(answerQuery({ name: "standings", users: stuck }, state));
  assert.ok(sumBy(tasks, ({ people }) => people) <= stuck.length);
  assert.equal(
    sumBy(tasks, ({ people, obstacle }) => (obstacle === "credit" ? 0 : people)),
    standings.filter((each) => each?.obstacle !== "credit").length,
  );
}

/** Each purse that is offered pays when it is chosen, and no other budget does. */
function checkPurses(site: RandomSite, user: UserId): void {
  const offered =
    answerQuery({ name: "purses", user }, site.world.reader)?.choices.map(({ purse }) => purse) ?? [];
  const [{ printer } = {}] = tryEverywhere(site, user, 0).map(({ print }) => print);
  if (printer === undefined) return;
  for (const purse of new Set([...offered, ...budgetOwners.map(toBudgetName)])) {
    const { refused, row, price } = tryPrint(site, user, { printer, purse }, true);
    assert.equal(
      refused === "purse-not-allowed",
      !offered.includes(purse),
      `${purse} for ${user}: ${refused}`,
    );
    if (!row || !price) continue;
    assert.equal(row.purse ?? "credit", purse, `purse of ${user}`);
    const owner = budgetOwnerOf(purse);
    if (owner?.kind === "activity") assert.equal(row.activity, owner.name, `code of ${user}`);
    seen.add(`chooses ${owner?.kind ?? purse}`);
  }
}

function checkPeople(site: RandomSite): void {
  const state = readWithPeople(site.world);
  const standings = finishAtOnce(answerQuery({ name: "standings", users: site.people }, state));
  for (const [n, user] of site.people.entries()) {
    const obstacle = standings[n]?.obstacle;
    assert.equal(obstacle === undefined, canPrint(site, user), `${user} is stopped by ${obstacle}`);
    seen.add(`stopped by ${obstacle ?? "nothing"}`);
    checkPurses(site, user);
    const next = answerQuery({ name: "next-pages", user }, state);
    const prices = answerQuery({ name: "own-prices", user }, state);
    const open = answerQuery({ name: "open-printers", user }, state);
    for (const ink of ["black", "color"] as const) {
      const tried = tryEverywhere(site, user, Number(ink === "color"));
      const count = ink === "black" ? open.print : open.color;
      // A refusal does not tell whether a rule had turned the page black.
      if (ink === "black" || tried.every(({ refused }) => !refused))
        assert.equal(count, tried.length, `${ink} printers of ${user}`);
      // An offered amount may cover a page at a cheap printer only.
      const hasOnePrice = new Set(tried.map(({ price }) => price)).size === 1;
      if (next?.[ink]) checkPayer(site, user, next[ink], tried, hasOnePrice ? [] : ["offered", "credit"]);
      for (const { print, price } of tried.filter(({ refused }) => !refused))
        assert.equal(
          prices?.get(print.printer ?? "")?.[ink === "black" ? "mono" : ink],
          price,
          `price of ${user}`,
        );
    }
  }
}

test("whatever a page says about a person's printing holds for a real job of that person", () => {
  const sites = isSweep ? 2_000 : 30;
  for (let seed = testSeed; seed < testSeed + sites; seed++) {
    const pick = createPicker(seed);
    const site = createRandomSite(pick);
    try {
      checkCardsAndHome(site);
      for (let n = 0; n < 6; n++) printAs(site.world, pick(...site.people), { black: pick(1, 2, 2, 4) });
      if (pick(true, false)) setRandomQuota(site, pick);
      site.world.now += pick(0, 0, 8, 40) * 86_400_000;
      checkPeople(site);
    } catch (cause) {
      throw new Error(`QUOIN_SEED=${seed}: ${cause}`, { cause });
    }
  }
  // Six payers, five obstacles and none, four kinds of settings that lose, with and without a bound, four purses.
  assert.ok(seen.size >= (isSweep ? 22 : 17), [...seen].sort().join(", "));
});
