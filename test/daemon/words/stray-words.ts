// Finds what a reader should not meet in a text: the product's internals, and a school's words at another place.
import type { PlaceKind } from "#domain/boxes/place-kind.ts";
import { settings } from "#words/en/settings.ts";

/** Matches any of the words, which spaces separate, unless it is a part of a longer word. */
const anyOf = (words: string, flags = "giu"): RegExp =>
  new RegExp(`(?<![\\p{L}_./-])(?:${words.trim().split(/\s+/).join("|")})(?![\\p{L}_-])`, flags);

const ofSchools = anyOf(`
  [ée]l[èe]ves? class(es?)? enseignante?s? prof(esseur)?s? scolaires? [ée]coles? lyc[ée]es? coll[èe]ges? CDI INE 6A
  familles parents disciplines? plus.jeunes pupils? teachers? schools? families youngest
  alumn[oa]s? clases? profesor(es)? escolar(es)? escuelas? familias
  schüler\\p{L}* schul(e|en|jahr) klassen? lehr(er|kr)\\p{L}* familien eltern
  alunn[oi] classi insegnant[ei] scolastic[oa] scuol[ae] famiglie
  alun[oa]s? turmas? professor(es)? escolas? letivo famílias`);
const ofTeaching = anyOf("rentrée étudiante?s? student(s|en?|i)? estudi?antes? universitaires? academic");

export const findSchoolWords = (text: string, kind: PlaceKind): string[] =>
  kind === "school"
    ? []
    : [...(text.match(ofSchools) ?? []), ...((kind !== "university" && text.match(ofTeaching)) || [])];

const settingKeys = Object.keys(settings).filter((key) => key.includes("."));
const internals = [
  anyOf(settingKeys.map((key) => key.replaceAll(/\W/g, "\\$&")).join(" "), "gu"),
  // Commands and their options
  /\bquoin [a-z]+|\b(?:apt install|np[mx] \w+|sudo|chmod|modprobe|\w+ctl|etcd)\b|(?<![\w-])--[a-z]+|\bQUOIN_\w+/g,
  // Routes and files. A setting that a file fixes has to say at which line.
  /\/api\/\S+|\b(?:GET|PUT|POST|PATCH|DELETE) \/|\w\.yaml\b(?!:\d)|\bsecrets\//g,
  // Ids, and the names of accounts
  /\b[\da-f]{8}-[\da-f]{4}-|\bvisit-\d+|\bcoins-\w+|\b(?:budget|user|group|department|key)[.:][a-z\d]\S*/g,
  // Drivers, and programs as actors
  /\bsimulated-\w*/g,
  anyOf("api cli", "gu"),
];
const english = anyOf(
  "the by of with without must is was not from and deleted closed undone unknown printer",
  "gu",
);

export const findInternals = (text: string, language: string): string[] =>
  [...internals, ...(language === "fr" ? [english] : [])].flatMap((pattern) => text.match(pattern) ?? []);

/** Lists the wordings of a text, such as its singular and plural, without their placeholders. */
export const listWordings = (text: string | object): string[] =>
  typeof text === "string" ? [text.replaceAll(/\{\w+\}/g, "…")] : Object.values(text).flatMap(listWordings);
