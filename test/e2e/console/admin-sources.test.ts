// Tests setting up a school's user directory in the console: a trial run that shows real users, a sync, and
// the confirmation that is required when many users disappear from the directory.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { createSelfSigned } from "#test/fakes/clouds/self-signed.ts";
import { baseOf, type Realm, readerOf, readerPassword, startSlapd } from "#test/fakes/directories/slapd.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { needs } from "#test/setup/tools.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { followToMainBox, openConsole } from "../support/browser/console.ts";
import { fetchUser, startHall } from "../support/hall.ts";

const realm = "lycee";
const buildRealms = (count: number): Record<string, Realm> => ({
  [realm]: {
    people: [
      {
        uid: "amelie.brunel",
        name: "Amélie Brunel",
        mail: "amelie@lycee.example",
        unit: "Terminale C",
        cards: ["25F512BB"],
      },
      ...Array.from({ length: count }, (_, n) => ({
        uid: `eleve${n}`,
        name: `Élève ${n}`,
        unit: "Seconde B",
      })),
    ],
    groups: [{ cn: "eleves", members: ["amelie.brunel"] }],
  },
});

test("after an LDAP directory is added and synced in the console, its users have accounts whose names cannot be edited", {
  skip: needs("chromium-headless-shell", "slapd", "openssl"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await using server = await startSlapd(buildRealms(80));
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box, {}, "/admin/sources");
  await page.getByText("Aucun annuaire").waitFor();
  await page.getByRole("button", { name: "Ajouter un annuaire" }).click();
  const form = page.getByRole("dialog");
  await form.getByRole("button", { name: "Avancé" }).click();
  await form.getByLabel("Nom de la personne").waitFor();
  await form.getByLabel("Nom", { exact: true }).fill("Lycée");
  await form.getByRole("combobox", { name: "Type d'annuaire" }).click();
  await page.getByRole("option", { name: "OpenLDAP" }).click();
  await form.getByLabel("Adresse", { exact: true }).fill(server.secure);
  await form.getByLabel("Compte de lecture").fill(readerOf(realm));
  await form.getByLabel("Mot de passe", { exact: true }).fill(readerPassword);
  await form.getByLabel("Base de recherche").fill(baseOf(realm));
  await form.getByLabel("Activités").fill("departmentNumber");
  await form.getByLabel("Activités").press("Tab");
  await form.getByRole("button", { name: "Essayer sur dix personnes" }).click();
  await form.getByText("ne connaît pas encore le certificat").waitFor();
  await picture("admin-source-certificate");
  await form.getByRole("button", { name: "Faire confiance à ce certificat" }).click();
  await form.getByText("10 vraies personnes").waitFor();
  await form.getByText("Terminale C · eleves · Terminale C").waitFor();
  await picture("admin-source-trial");
  await accessible();
  await form.getByRole("button", { name: "Ajouter un annuaire" }).click();
  await form.getByRole("button", { name: "Vérifier d'abord" }).click();
  await form.getByText("81 personnes à ajouter").waitFor();
  const main = await followToMainBox(page, box);
  await form.getByRole("button", { name: "Lire maintenant" }).click();
  await form.getByText("81 ajoutées").waitFor();
  await picture("admin-source-read");
  await server.replace(buildRealms(10));
  await form.getByRole("button", { name: "Lire maintenant" }).click();
  await form.getByText("70 personnes manquent dans l'annuaire").waitFor();
  const { findings } = await main.client.call("GET /api/v1/findings", {});
  const { remedy = "" } = findings.find(({ code }) => code === "source-awaits") ?? {};
  assert.match(remedy, / quoin sources run Lycee --leavers 70$/, "the command has the name, not the title");
  await form.getByRole("button", { name: "Voir leurs noms" }).click();
  await form.getByText("Élève 79").waitFor();
  await picture("admin-source-brake");
  await accessible();
  await form.getByRole("button", { name: "Fermer 70 comptes" }).click();
  await form.getByText("70 parties").waitFor();
  await page.keyboard.press("Escape");
  await page.getByText("À jour", { exact: true }).waitFor();
  await picture("admin-sources");
  await page.goto(`${box.ready.http}/admin/accounts/amelie.brunel?tab=settings`);
  await page.getByText("synchronisé par Lycée").first().waitFor();
  assert.equal(await page.getByRole("button", { name: /^Modifier\W+Nom\W*$/ }).count(), 0);
  assert.deepEqual((await fetchUser(box, "amelie.brunel")).activities, ["Terminale C"]);
  await picture("person-synced");
  await page.goBack();
  await page.getByText("À jour", { exact: true }).waitFor();
  await page.setViewportSize({ width: 390, height: 780 });
  await picture("admin-sources-phone");
});

test("the console sets up an LDAP client certificate and a fallback server, which takes over", {
  skip: needs("chromium-headless-shell", "slapd", "openssl"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { cert, key } = createSelfSigned("ec", ["reader"]);
  await using server = await startSlapd(buildRealms(1), { clientCertificate: cert });
  const gone = `ldaps://localhost:${await freePort()}`;
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box, {}, "/admin/sources");
  await page.getByRole("button", { name: "Ajouter un annuaire" }).click();
  const form = page.getByRole("dialog");
  await form.getByLabel("Nom", { exact: true }).fill("Lycée");
  await form.getByRole("combobox", { name: "Type d'annuaire" }).click();
  await page.getByRole("option", { name: "OpenLDAP" }).click();
  await form.getByLabel("Adresse", { exact: true }).fill(gone);
  await form.getByRole("button", { name: "Avancé" }).click();
  await form.getByLabel("Autres serveurs", { exact: true }).fill(server.secure);
  await form.getByLabel("Base de recherche", { exact: true }).fill(baseOf(realm));
  const choose = (name: string, text: string) =>
    form
      .locator("input[type=file]")
      .setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  await choose("client.crt", cert);
  await form.getByText("Il manque encore la clé.").waitFor();
  await choose("client.key", key);
  await form.getByText("Le certificat et la clé sont là.").waitFor();
  await form.getByRole("button", { name: "Essayer sur dix personnes" }).click();
  await form.getByRole("button", { name: "Faire confiance à ce certificat" }).click();
  await form.getByText("2 vraies personnes").waitFor();
  await form.getByRole("alert").filter({ hasText: gone }).waitFor();
  await picture("admin-source-servers");
  await accessible();
  await page.setViewportSize({ width: 390, height: 780 });
  await form.getByRole("button", { name: "Choisir les fichiers" }).scrollIntoViewIfNeeded();
  await picture("admin-source-servers-phone");
  await form.getByRole("button", { name: "Ajouter un annuaire" }).click();
  await followToMainBox(page, box);
  await form.getByRole("button", { name: "Lire maintenant" }).click();
  await form.getByText("2 ajoutées").waitFor();
  assert.doesNotMatch(JSON.stringify(await box.quoin("sources", "list")), /PRIVATE KEY|sealedKey/);
});

test("CLI commands connect an LDAP directory and register a user list file for syncing", {
  skip: needs("slapd", "openssl"),
}, async (t) => {
  const { box } = await startHall(t);
  await using server = await startSlapd(buildRealms(3));
  const password = join(box.data, "reader.txt");
  const authority = join(box.data, "authority.pem");
  await writeFile(password, `${readerPassword}\n`);
  await writeFile(authority, server.certificate);
  const reached = [
    "--url",
    server.secure,
    "--base",
    baseOf(realm),
    "--bind",
    readerOf(realm),
    "--password-file",
    password,
  ];
  await box.quoin("directory", "add", "lycee", ...reached, "--preset", "openldap", "--authority", authority);
  const would = (await box.quoin("directory", "run", "lycee", "--dry-run")) as {
    readonly added: { readonly n: number };
  };
  assert.equal(would.added.n, 4);
  await box.quoin("sources", "run", "lycee");
  const { name, department, groups } = await box.quoin("user", "show", "amelie.brunel");
  assert.deepEqual([name, department, groups], ["Amélie Brunel", "Terminale C", ["eleves"]]);
  const list = join(box.data, "guests.csv");
  await writeFile(list, "Login,Name,Card\nkarim,Karim Benali,04A1B2\n");
  await box.quoin("sources", "file", "guests", list);
  assert.equal((await box.quoin("user", "show", "karim"))["cards"], 1);
  const { sources } = (await box.quoin("sources", "list")) as {
    readonly sources: readonly { readonly name: string }[];
  };
  assert.deepEqual(sources.map(({ name: each }) => each).sort(), ["guests", "lycee"]);
});
