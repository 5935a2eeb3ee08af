// Tests converting typed printer and queue names into URL-safe ones.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sortByName, toPrinterUri } from "#webui/shared/names.ts";
import { toFileName } from "#words/file-name.ts";
import { suggestUnusedName, toUrlName } from "#words/index.ts";

test("a name typed in the console is made URL-safe by dropping accents and turning spaces into hyphens", () => {
  for (const [typed, name] of [
    ["Salle des profs", "Salle-des-profs"],
    [" Secrétariat, 2e étage ", "Secretariat-2e-etage"],
    ["Œuvre du Sacré-Cœur", "Oeuvre-du-Sacre-Coeur"],
    ["Łódź, Straße", "Lodz-Strasse"],
    ["_hall", "hall"],
    ["hp-2.b_c", "hp-2.b_c"],
    ["教室", ""],
  ] as const)
    assert.equal(toUrlName(typed), name);
});

test("a suggested name has no gap for an accent, and a title in another script gets the fallback", () => {
  const suggest = (title: string) => suggestUnusedName(title, new Set(["till"]), "till");
  assert.deepEqual(["Régie", "Re\u0301gie", "Cœur 2", "Касса"].map(suggest), [
    "regie",
    "regie",
    "coeur-2",
    "till-2",
  ]);
});

test("a file name keeps the words of another script whole", () => {
  assert.deepEqual(["도서관 1", "हिंदी किताब"].map(toFileName), ["도서관-1", "हिंदी-किताब"]);
});

test("a bare host is expanded to a printer URI, and a full URI is unchanged", () => {
  assert.equal(toPrinterUri(" 192.0.2.20 "), "ipp://192.0.2.20/ipp/print");
  assert.equal(toPrinterUri("hp-hall.local:631"), "ipp://hp-hall.local:631/ipp/print");
  for (const whole of [
    "",
    "ipps://hall/ipp/print",
    "usb:/dev/usb/lp0?serial=1",
    "folder:/paper",
    "socket://192.0.2.20",
    "192.0.2.20:9100",
  ])
    assert.equal(toPrinterUri(whole), whole);
});

test("printers are sorted by their room names", () => {
  const names = sortByName(["salle-10", "salle-9", "hall"].map((name) => ({ name }))).map(({ name }) => name);
  assert.deepEqual(names, ["hall", "salle-9", "salle-10"]);
});
