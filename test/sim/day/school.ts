// The people, computers and copiers of a simulated day. It is the truth, of which a box sees only a part.
import { hourMs, minuteMs } from "#domain/time-units.ts";
import type { Chance } from "../random.ts";

/** `listed`: the directory tells whose it is. `generic`: any device may send it. `common`: all use it at one computer. */
export type NameKind =
  "listed" | "namesake" | "first-name" | "nickname" | "generic" | "common" | "another's-login";

export interface Account {
  readonly named: string;
  readonly kind: NameKind;
}

export interface Person {
  readonly login: string;
  readonly name: string;
  readonly email: string;
  /** The account in the domain, which may be somebody else's login. */
  readonly windowsName: string;
  readonly device: Computer;
  /** Whether they add the printer to their device when that is proposed. */
  readonly addsDevice: boolean;
  /** Whether they read their slip, which proposes it before they first print. */
  readonly readsSlip: boolean;
}

export interface Computer {
  readonly name: string;
  readonly place: "own address" | "named NAT" | "unnamed NAT" | "terminal server" | "library";
  address: string;
  /** Absent where people use their accounts in the domain. */
  readonly account?: Account;
}

export interface Copier {
  readonly name: string;
  /** Where it writes the time of a scan. One that writes it nowhere dates its mails by their sending. */
  readonly dates: "file" | "mail" | "nowhere";
  readonly clockErrorMs: number;
}

export const namedNat = "127.0.3.1";
const unnamedNat = "127.0.3.2";
export const terminalServer: Computer = { name: "RDS", place: "terminal server", address: "127.0.3.3" };
export const libraryComputers: readonly Computer[] = [
  { name: "CDI-1", place: "library", address: "127.0.4.1" },
  {
    name: "CDI-2",
    place: "library",
    address: "127.0.4.2",
    account: { named: "CDI-2\\eleve", kind: "generic" },
  },
  {
    name: "CDI-3",
    place: "library",
    address: "127.0.4.3",
    account: { named: "CDI-3\\jaures", kind: "common" },
  },
];
/** The computers on which people sign in with their accounts in the domain. */
export const managedComputers = [terminalServer, ...libraryComputers].filter(({ account }) => !account);
export const spareAddress = "127.0.2.200";

const roll: readonly (readonly [login: string, name: string, named: string, kind: NameKind])[] = [
  ["paul.martin", "Paul Martin", "SCHOOL\\pmartin", "listed"],
  ["pmartin", "Perrine Martin", "SCHOOL\\pemartin", "listed"],
  ["kbenali", "Karim Benali", "school\\KBENALI", "listed"],
  ["oroux", "Odile Roux", "oroux", "listed"],
  ["hpetit", "Hugo Petit", "hpetit@school.example", "listed"],
  ["ifaure", "Inès Faure", "AzureAD\\ifaure", "listed"],
  ["abrunel", "Amélie Brunel", "AzureAD\\AmélieBrunel", "listed"],
  ["jdelatour", "Jean-Baptiste de la Tourette", "AzureAD\\Jean-BaptistedelaTou", "listed"],
  ["ngarnier", "Noé Garnier", "NoéGarnier", "listed"],
  ["sblanc", "Sara Blanc", "LAPTOP-1\\sblanc", "listed"],
  ["marie", "Marie Colin", "MicrosoftAccount\\marie@school.example", "listed"],
  ["mvidal", "Marie Vidal", "LAPTOP-2\\marie", "another's-login"],
  ["lmartin", "Léa Martin", "AzureAD\\LéaMartin", "namesake"],
  ["lmartin2", "Léa Martin", "AzureAD\\LéaMartin", "namesake"],
  ["tnguyen", "Théo Nguyen", "AzureAD\\ThéoNguyen", "namesake"],
  ["tnguyen2", "Theo Nguyen", "AzureAD\\TheoNguyen", "namesake"],
  ["aleroy", "Amédée Leroy", "DESKTOP-4F7\\ame", "first-name"],
  ["asimon", "Amel Simon", "DESKTOP-9K2\\ame", "first-name"],
  ["cmorel", "Camille Morel", "LAPTOP-3\\camil", "first-name"],
  ["zlopez", "Zoé Lopez", "zoe", "first-name"],
  ["lgirard", "Lucas Girard", "lucas", "namesake"],
  ["lperrin", "Lucas Perrin", "lucas", "namesake"],
  ["ebonnet", "Emma Bonnet", "LAPTOP-4\\chaton", "nickname"],
  ["ydiallo", "Yanis Diallo", "darkwolf", "nickname"],
  ["rmasson", "Rose Masson", "LAPTOP-5\\User", "generic"],
  ["vrenard", "Victor Renard", "MacBook User", "generic"],
  ["fmeyer", "Fatou Meyer", "mobile", "generic"],
  ["gbarbier", "Gaël Barbier", "mobile", "generic"],
  ["maubert", "Marie Aubert", "marie", "another's-login"],
  ["bnoel", "Basile Noël", "", "generic"],
];

export function drawPeople(chance: Chance): Person[] {
  return roll.map(([login, name, named, kind], index) => {
    const place = chance.is(0.6) ? "own address" : chance.is(0.4) ? "named NAT" : "unnamed NAT";
    const addresses = {
      "own address": `127.0.2.${index + 1}`,
      "named NAT": namedNat,
      "unnamed NAT": unnamedNat,
    };
    return {
      login,
      name,
      email: `${login}@school.example`,
      windowsName: named.startsWith("SCHOOL\\") ? named : `SCHOOL\\${login}`,
      device: { name: `device of ${login}`, place, address: addresses[place], account: { named, kind } },
      addsDevice: chance.is(0.8),
      readsSlip: chance.is(0.5),
    };
  });
}

export const drawCopiers = (chance: Chance): Copier[] =>
  (["file", "mail", "nowhere"] as const).map((dates, index) => ({
    name: `copier-${index + 1}`,
    dates,
    clockErrorMs: chance.is(0.6) ? 0 : chance.pick([-hourMs, -7 * minuteMs, 4 * minuteMs, hourMs]),
  }));
