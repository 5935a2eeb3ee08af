// Tests the console's map: its tabs for each kind of place, and the search for them.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { placeKinds, placePresets, type TabTopic } from "#domain/boxes/place-kind.ts";
import { allReports } from "#webui/admin/reports/report-address.ts";
import { catalogues } from "#words/catalogues.ts";
import { say } from "#words/index.ts";
import { loadConsoleModule, loadConsolePages } from "./console-pages.ts";

/** The names that the tabs had in the third release. */
const formerTabs =
  `En attente, En cours, Historique, À vérifier, Sans propriétaire, Champs en plus, Imprimantes,
  Copieurs, Terminaux, Serveurs d'impression, Départements, Activités, Sites, Annuaires, Rentrée, Exceptions, Droits,
  Quotas, Modifications, Paiements en ligne, Remboursements, TVA, Mois clôturés, Économies, Envois programmés,
  Qui a modifié quoi, Boîtiers, Vie privée, Accords, API, Journal, À propos, Coûts, Recettes, Qui a fait quoi`.split(
    /,\s+/,
  );

interface Search {
  findPlaces(text: string, language: string, reachable: object): { readonly at: string }[];
}

test("the console has 26 tabs, of which a new place shows 16 to 19", async () => {
  const { tabs } = await loadConsolePages();
  assert.equal(tabs.length, 26);
  const countShown = (topics: readonly TabTopic[]): number =>
    tabs.filter(({ topic, segments }) => (topic ? topics.includes(topic) : !segments[0]?.service)).length;
  assert.deepEqual(
    Object.fromEntries(placeKinds.map((kind) => [kind, countShown(placePresets[kind].tabs)])),
    { school: 18, university: 19, library: 16, office: 17, shop: 16 },
  );
});

test("the word for a project leads to the activities", async () => {
  const { namedPages: pages } = await loadConsolePages();
  const { findPlaces } = await loadConsoleModule<Search>("find/places.ts");
  for (const [word, language] of [
    ["projets", "fr"],
    ["project", "en"],
  ] as const)
    assert.equal(
      findPlaces(word, language, { pages, settings: [], may: () => true })[0]?.at,
      "/admin/activities",
    );
});

test("the search finds each tab by its name, and answers to the name of each former tab", async () => {
  const { tabs, namedPages: pages } = await loadConsolePages();
  const { findPlaces } = await loadConsoleModule<Search>("find/places.ts");
  const find = (text: string, language: string): string[] =>
    findPlaces(text, language, { pages, settings: [], may: () => true }).map(({ at }) => at);
  for (const language of ["fr", "en"] as const) {
    const missed = tabs.filter(
      ({ key, segments }) =>
        !find(say(language, key), language)
          .slice(0, 3)
          .includes(segments[0]?.at ?? ""),
    );
    assert.deepEqual(
      missed.map(({ key }) => key),
      [],
      language,
    );
  }
  assert.deepEqual(
    formerTabs.filter((name) => find(name, "fr").length === 0),
    [],
  );
});

/** These texts give the way through the settings of a phone or a computer. */
const otherMenus = /^source\.scim\.steps\.|^(trust|adding)\./;

test("each way through the menu that a text or the manual gives leads to a tab of that head", async () => {
  const { heads } = await loadConsolePages();
  const wrong = (["fr", "en"] as const).flatMap((language) => {
    const chapters = globSync(join(import.meta.dirname, "../../webui/help", language, "**/*.md"));
    const texts = [
      ...chapters.map((file) => readFileSync(file, "utf8").replaceAll("**", "")),
      ...Object.entries(catalogues[language]).map(([key, text]) =>
        otherMenus.test(key) ? "" : JSON.stringify(text),
      ),
    ].join("\n");
    return heads.flatMap(({ key, tabs }) => {
      // The segments of the first tab are in view as soon as the head is open.
      const segments = tabs[0]?.segments.map(({ title, label = title }) => label) ?? [];
      // The list of reports leads to each report and each log.
      const listed =
        key === "menu.reports"
          ? [
              ...allReports.map((name) => `report.${name}` as const),
              ...(tabs[0]?.linked ?? []).map(({ title }) => title),
            ]
          : [];
      const names = [...tabs.map((tab) => tab.key), ...segments, ...listed].map((name) =>
        say(language, name),
      );
      return texts.match(new RegExp(`${say(language, key)} [›→] (?!${names.join("|")}).{0,30}`, "g")) ?? [];
    });
  });
  assert.deepEqual(wrong, []);
});
