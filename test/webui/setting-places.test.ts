// Tests that every setting has a place in the console, that messages link to it, and that the search finds it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { parse } from "yaml";
import { formatSettingValue, settings } from "#config/index.ts";
import { reportUrl } from "#webui/admin/reports/report-address.ts";
import { en } from "#words/en.ts";
import { settings as frenchSettings } from "#words/fr/settings.ts";
import { loadConsoleModule, loadConsolePages } from "./console-pages.ts";

const { pages, findFix } = await loadConsolePages();
const { settingGroups } = await loadConsoleModule<{
  settingGroups: Record<string, { at: string; names: string[] }>;
}>("parts/settings/setting-groups.ts");
const { settingLinks, findRefusalLink } = await loadConsoleModule<{
  settingLinks: Record<string, string>;
  findRefusalLink: (code: string, facts: object) => string | undefined;
}>("parts/settings/setting-links.ts");
const { findPlaces, findPersonQuestion } = await loadConsoleModule<{
  findPlaces: (text: string, language: string, reachable: object) => { at: string }[];
  findPersonQuestion: (
    text: string,
    language: string,
    may: () => boolean,
  ) => { act: { opens: string }; who: string } | undefined;
}>("find/places.ts");
const vocabulary = await loadConsoleModule<{ otherNames: Record<string, string>; acts: { at: string }[] }>(
  "find/vocabulary.ts",
);
const names = settings.map(({ name }) => name);

test("every setting appears in exactly one section of the console's settings pages", () => {
  const placed = Object.values(settingGroups).flatMap((group) => group.names);
  assert.deepEqual(placed.toSorted(), names.toSorted());
});

test("every settings link and search keyword leads to an existing page and setting", () => {
  const addresses = [
    ...Object.values(settingLinks),
    ...Object.keys(vocabulary.otherNames),
    ...vocabulary.acts.map(({ at }) => at),
  ];
  for (const address of addresses) {
    const { pathname, searchParams } = new URL(address, "http://box");
    assert.ok(
      pages.some(({ at }) => at === pathname),
      address,
    );
    const setting = searchParams.get("setting");
    if (setting)
      assert.ok(settingGroups[searchParams.get("settings") ?? ""]?.names.includes(setting), address);
  }
});

const sendsToSetting =
  /\b(in|to|from|under) (the )?(\w+ )?settings?\b|\(Settings,|check the mail settings|(isn't|aren't|not) set up|enter a mail server|on the Mail page/i;
const namesSetting = (text: string): boolean =>
  names.some((name) => name.includes(".") && text.includes(name));

/** Texts that need no link, each pattern with its reason. */
const exempt = [
  /^(cli|stick|fault)\.|^doctor\.config-invalid$/, // They are read at the command line, or while the console is down.
  /^scan\.problem\.|\.no-pdf$/, // They are for people who may not change settings.
  /^(adding|trust)\.|^refused\.cloud-not-told$/, // They mean the settings of another device.
  /^mail\.(remedy|state)/, // They appear on the mail page, or in a finding that leads there.
  /^(service\.|papers\.hint$|recording\.legend$|backup\.)/, // They describe the settings and ask for no change.
  // The clock and the ports of another box are set on that box's own console.
  /^cluster\.box\.(ahead|late)$|^detail\.no-plain-pages$/,
];

test("every interface message that tells the user to change a setting has a link to a console page", () => {
  const sending = Object.entries(en)
    .filter(([, text]) => sendsToSetting.test(JSON.stringify(text)) || namesSetting(JSON.stringify(text)))
    .map(([key]) => key)
    .filter((key) => !exempt.some((pattern) => pattern.test(key)));
  assert.ok(sending.length > 20, `${sending.length} texts were found`);
  const isLinked = (key: string): boolean =>
    key.startsWith("doctor.") ? findFix(key.split(".")[1] ?? "", "hall") !== undefined : key in settingLinks;
  assert.deepEqual(
    sending.filter((key) => !isLinked(key)),
    [],
  );
});

test("a warning about a setting links to exactly that setting", () => {
  for (const [key, text] of Object.entries(en).filter(([each]) => /^doctor\..*\.remedy$/.test(each))) {
    const name = names.find((each) => each.includes(".") && JSON.stringify(text).includes(`setting ${each}`));
    if (name) assert.ok(findFix(key.split(".")[1] ?? "", "")?.at.endsWith(`setting=${name}`), key);
  }
  assert.match(findFix("snmp-anywhere", "")?.at ?? "", /setting=snmp\.networks$/);
});

test("an API error that a setting can fix gets a link to that setting's console page", () => {
  assert.equal(findRefusalLink("slip-needs-mail", {}), "/admin/mail");
  assert.match(findRefusalLink("bad-input", { detail: "other-port" }) ?? "", /setting=printers\.ports$/);
  assert.equal(findRefusalLink("bad-input", { detail: "missing" }), undefined);
  const cwd = join(import.meta.dirname, "../../webui/admin");
  const shown = execFileSync("grep", ["-rhoE", 'after=("[^"]+"|[{]`[^$]+[$])', "."], {
    cwd,
    encoding: "utf8",
  });
  const hints = Object.keys(settingLinks).filter(
    (key) => !/^(doctor|refused|detail|source\.problem)\./.test(key),
  );
  assert.deepEqual(
    hints.filter((key) => !shown.includes(`"${key}"`) && !shown.includes(`\`${key.replace(/\w+$/, "")}$`)),
    [],
  );
});

const labelled = Object.entries(frenchSettings).map(([name, { label }]) => ({ name, label }));
const find = (text: string, language = "fr"): string[] =>
  findPlaces(text, language, { pages, settings: labelled, may: () => true }).map(({ at }) =>
    at.replace("/admin/", ""),
  );

test("the search for each setting leads to its one place, which is a page of the console", () => {
  for (const [group, { at, names: placed }] of Object.entries(settingGroups)) {
    assert.ok(pages.some((page) => page.at === at) || at === reportUrl("environment"), at);
    for (const { name, label } of labelled.filter((each) => placed.includes(each.name))) {
      const url = `${at}?settings=${group}&setting=${name}`;
      const found = find(label).filter((each) => each.endsWith(`&setting=${name}`));
      assert.deepEqual(found, [url.replace("/admin/", "")], label);
    }
  }
});

test("after the first run, no page has a second form for a setting", () => {
  const cwd = join(import.meta.dirname, "../../webui/admin");
  const args = [
    "-rlE",
    "PATCH /api/v1/settings|/settings-form",
    "--exclude-dir=first-run",
    "--exclude-dir=parts",
    ".",
  ];
  assert.deepEqual(execFileSync("grep", args, { cwd, encoding: "utf8" }).trim().split("\n").sort(), [
    "./cluster-management/precautions.tsx", // One button that accepts a proposal.
    "./cluster-management/record.tsx", // A box of a cluster is named where its site is chosen.
    "./library/library-setup.tsx", // A step of the first run.
    "./network/encryption-offer.tsx", // One button that fixes a finding.
    "./network/network-authority.tsx", // This setting's only form, which takes files.
  ]);
});

test("a list is shown and typed with commas, and roles in the reader's language", async () => {
  type Convert = (setting: object, text: string, language: string) => string;
  const { toTypedText, toApiText } = await loadConsoleModule<Record<"toTypedText" | "toApiText", Convert>>(
    "parts/settings/setting-lists.ts",
  );
  const lists = [
    ["printers.ports", [2501, 2502], "2501, 2502"],
    ["mail.anomalies", ["technician", "o'neil@site.example"], "Technicien, o'neil@site.example"],
    ["network.withoutProxy", ["*.site.example", "fd00::/8"], "*.site.example, fd00::/8"],
  ] as const;
  for (const [name, items, typed] of lists) {
    const setting = { name, kind: "list" } as const;
    assert.equal(toTypedText(setting, formatSettingValue(items, setting), "fr"), typed);
    assert.deepEqual(parse(toApiText(setting, `${typed},\n`, "fr")), items);
  }
});

/** What people type, by the address that must come first. */
const firstResults: Readonly<Record<string, string>> = {
  quotas: "quota, QUOTAS, pages offertes, free pages",
  accounts: "élèves, eleve, teachers, profs, liste des élèves, identifiants, staff",
  "?edit=cards": "badge, badges, carte perdue, nouveau badge, lost card",
  "?edit=password": "mot de passe, mots de passe, mot de passe oublié, mdp, password, reset password",
  "?edit=code": "code oublié, forgotten code",
  "?edit=groups": "changer de classe, change class",
  "?edit=close": "départ, radiation, supprimer un élève, delete a pupil",
  "?tab=statement": "solde, balance",
  "?tab=limits": "pages restantes, more pages",
  "?tab=settings&edit=name": "renommer, rename",
  "school-year": "rentrée, passage de classe, school year",
  "closed-months": "facture, invoices",
  jobs: "annuler une impression, cancel a print",
  "reports/show/costs": "statistiques, dépenses, spending",
  "reports/show/transactions": "encaissement",
  "reports/show/takings": "income",
  "reports/show/largest-users": "gros consommateurs, who prints most",
  "reports/show/environment": "arbres, CO2",
  "accounts?add=1":
    "inscription, ajouter un élève, ajouter des eleves, nouvel élève, add a pupil, créer un compte",
  "printers?add=1": "ajouter une imprimante, add printer",
  mail: "messagerie, messager, courriel, smtp, e-mails",
  refunds: "rembourser, remboursements, refund",
  printers: "toner, toners, cartouches, bourrage, ink, imprimante en panne, paper jam",
  backup: "sauvegarde, sauvegardes, restaurer, backup",
  establishment: "logo, blason",
  prices: "tarifs, prix, prices",
  sources: "ldap, annuaire, active directory",
  certificate: "certificat, https",
  security: "rgpd, gdpr, compte bloqué, locked",
  "cash-desk": "espèces, caisse, cash, reçu, chèque, receipt",
  devices: "photocopies",
  system: "mises à jour, updates",
  "settings?settings=guests": "parent",
  "sign-in?settings=sign-in&setting=people.secondFactor": "double authentification, 2FA",
  "security?settings=documents&setting=spool.holdHours": "duree de garde, spool.holdHours",
};

test("the words for visitors and takings find their tabs first, and the visitors' settings too", () => {
  assert.equal(find("recettes")[0], "reports/show/takings");
  assert.equal(find("visitors", "en")[0], "visitors");
  assert.ok(find("invités").includes("settings?settings=guests"));
});

test("everyday search words rank the right page, setting or action first, in both languages", () => {
  const wrong = Object.entries(firstResults).flatMap(([at, texts]) =>
    texts
      .split(", ")
      .flatMap((text) => ["fr", "en"].map((language) => ({ text, language, first: find(text, language)[0] })))
      .filter(({ first }) => first !== at),
  );
  assert.deepEqual(wrong, []);
});

test("searching the console for `badge` also finds the devices page, and for `mot de passe` the sign-in and lockout pages", () => {
  assert.ok(find("badge").includes("devices"));
  for (const page of ["sign-in", "security"]) assert.ok(find("mot de passe").includes(page), page);
});

test("the console's search reads the text after an action such as `Change a password:` as a user's name", () => {
  const read = (text: string, may = true) => {
    const question = findPersonQuestion(text, "en", () => may);
    return question && [question.act.opens, question.who];
  };
  assert.deepEqual(read("Change a password:"), ["edit=password", ""]);
  assert.deepEqual(read("Change a password: Amélie R"), ["edit=password", "Amélie R"]);
  assert.deepEqual(read("badge perdu de Hugo"), ["edit=cards", "Hugo"]);
  assert.deepEqual(read("mot de passe d'Amélie"), ["edit=password", "Amélie"]);
  assert.deepEqual(read("suspend Hugo"), ["edit=suspension", "Hugo"]);
  assert.deepEqual(read("bloquer Hugo"), ["edit=suspension", "Hugo"]);
  assert.deepEqual(read("amelie refund"), ["edit=refund", "amelie"]);
  assert.deepEqual(read("Hugo Petit lost card"), ["edit=cards", "Hugo Petit"]);
  assert.deepEqual(read("wrong top-up Hugo"), ["tab=statement", "Hugo"]);
  for (const text of ["badge", "de Hugo", "Amélie Roux"]) assert.equal(read(text), undefined, text);
  assert.equal(read("badge Hugo", false), undefined);
});

test("the console's search offers nothing for gibberish, and no page that the user may not open", () => {
  for (const text of ["", "de la", "zzzz", "(*["]) assert.deepEqual(find(text), []);
  assert.deepEqual(findPlaces("ajouter un élève", "fr", { pages, settings: [], may: () => false }), []);
  assert.deepEqual(findPlaces("sauvegarde", "fr", { pages: [], settings: [], may: () => true }), []);
  for (const text of ["arbres", "mdp"])
    assert.deepEqual(findPlaces(text, "fr", { pages: [], settings: [], may: () => false }), []);
});
