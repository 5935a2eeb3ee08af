// Simulated actions on users, who join, change group or department, leave and are erased, and on guests
// without an account.
import type { UserId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { closeUser } from "#features/people/account-closing.ts";
import { eraseUser } from "#features/privacy/erasing.ts";
import {
  activities,
  admin,
  cardOf,
  codeOf,
  departments,
  enrolmentCommand,
  type Person,
  pickGroup,
} from "../school.ts";
import type { Site } from "../site.ts";
import { type Action, actorOf, boxActor, executeWithRetries, type Scene } from "./action.ts";
import { redeemVoucher } from "./credit.ts";
import { beginWebPayment, payOnWeb } from "./payments.ts";
import { changePrices, print } from "./printing.ts";
import { printAtTerminal } from "./terminal.ts";
import { atTill, takePayment } from "./tills.ts";

/** Opens a browser session for the person, without which the non-voting box refuses their commands. */
export async function signIn(site: Site, { id: user, login }: Person): Promise<void> {
  const hash = site.nextId<string>("session");
  await site.execute({
    name: "open-session",
    by: admin,
    user,
    hash,
    address: "",
    agent: "",
    ownDevice: true,
  });
  site.sessions.set(login, hash);
}

export async function enrol(site: Site, traits: Pick<Person, "neverPays"> = {}): Promise<void> {
  const login = site.nextId<string>("person");
  const person = { id: `u-${login}` as UserId, login, ...traits };
  const outcome = await site.execute(enrolmentCommand(site, person));
  if (outcome === undefined || isRefusal(outcome)) return;
  const about = { by: admin, user: person.id };
  await site.execute({ name: "add-card", ...about, index: cardOf(person) });
  await site.execute({ name: "set-code", ...about, index: codeOf(person), digits: codeOf(person).length });
  site.people.push(person);
  await signIn(site, person);
}

export function changePlace({ site, person }: Scene): Promise<unknown> {
  const { chance } = site;
  const what = chance.pick(["group", "group", "department", "activities"] as const);
  if (what !== "activities") site.events.count(`change of ${what}`);
  const changes = {
    group: { groups: [pickGroup(site)] },
    department: { department: chance.pick(departments) },
    activities: { activities: activities.filter(() => chance.is(0.5)) },
  };
  return site.execute({ name: "change-user", by: admin, user: person.id, change: changes[what] });
}

/** The prices and the person's department change while their pages come out. */
async function changeDuringPrint(scene: Scene): Promise<void> {
  const { site, person } = scene;
  const printing = print(scene, { sides: 2 });
  await site.clock.sleep(2_000);
  const change = { department: site.chance.pick(departments) };
  await site.execute({ name: "change-user", by: admin, user: person.id, change });
  await changePrices(scene);
  await printing;
}

/** Closes a user's account. Some users leave during a payment and ask to be erased at once. */
async function leave(scene: Scene): Promise<void> {
  const { site, person } = scene;
  if (site.chance.is(0.3)) await beginWebPayment(scene);
  const user = site.office.query({ name: "user", id: person.id });
  const outcome = user && (await site.atOffice((office) => closeUser(office, user, admin)));
  if (outcome === undefined || isRefusal(outcome) || !site.people.includes(person)) return;
  site.people.splice(site.people.indexOf(person), 1);
  site.leavers.push(person);
  await enrol(site, person.neverPays ? { neverPays: true } : {});
  if (site.chance.is(0.5)) await erase(scene, person);
}

/** Pays out a leaver's or former guest's money, sometimes settles their debt, and tries to erase them. */
async function erase(scene: Scene, leaver?: Person): Promise<void> {
  const { site, box } = scene;
  const id = (leaver ?? (site.leavers.length > 0 ? site.chance.pick(site.leavers) : undefined))?.id;
  const user = id && box.run?.accounting.query({ name: "user", id });
  if (!user || user.erasedAt !== undefined) return;
  const { own, debt } = site.office.query({ name: "user-credit", user: user.id }) ?? {};
  const about = { by: admin, id: site.nextId("leaver"), user: user.id, reason: "SEPA" };
  if (own) await executeWithRetries(scene, { name: "pay-out", ...about, amount: own });
  if (debt && site.chance.is(0.5))
    await executeWithRetries(scene, {
      name: "settle-debt",
      ...about,
      amount: debt,
      how: site.chance.pick(["paid", "written-off"] as const),
    });
  const erasure = { user, by: admin, formerLogins: [], salt: "sim", now: site.now };
  const outcome = await box.request(({ accounting }) => eraseUser(accounting, erasure));
  if (outcome && isRefusal(outcome) && outcome.refused !== "box-cut-off")
    site.events.count("erasure refused");
}

/** A guest pays or gets a grant, prints, and takes the remainder as a voucher. */
async function visit({ site, box }: Scene): Promise<void> {
  const login = site.nextId<string>("guest");
  const person: Person = { id: `u-${login}` as UserId, login };
  const scene = { site, box, person };
  const session = { hash: login, address: "", agent: "" };
  const guest = {
    user: person.id,
    login,
    displayName: login,
    language: "en",
    index: codeOf(person),
    digits: 6,
    session,
  };
  const begun = await executeWithRetries(scene, {
    name: "begin-visit",
    by: boxActor(box),
    ...guest,
    ...(site.chance.is(0.5) ? { group: "pupils" } : {}),
  });
  if (begun === undefined || isRefusal(begun)) return;
  site.sessions.set(login, login);
  site.leavers.push(person);
  await site.chance.pick([redeemVoucher, payOnWeb, atTill(takePayment)])(scene);
  await (site.usesTerminals ? printAtTerminal(scene, { isGuest: true }) : print(scene));
  const voucher = site.nextId<string>("card");
  const batch = { id: "guests", title: "Guests" };
  await executeWithRetries(scene, {
    name: "give-voucher",
    by: actorOf(person),
    id: site.nextId("rest"),
    user: person.id,
    batch,
    voucher,
  });
  site.vouchers.push(voucher);
}

export const peopleActions: readonly Action[] = [
  { weight: 5, run: changePlace },
  { weight: 3, run: changeDuringPrint },
  { weight: 1, run: leave },
  { weight: 2, run: erase },
  { weight: 2, run: visit },
];
