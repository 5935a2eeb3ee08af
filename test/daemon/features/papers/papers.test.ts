// Tests that the generated legal documents (the data processing register and the accessibility statement)
// follow this box's settings.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Config } from "#config/index.ts";
import type { ScannerName } from "#domain/ids.ts";
import { requestApi, type ServedBox, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

const fetchPaper = async ({ socket }: ServedBox, name: string): Promise<string> => {
  const { status, text } = await requestApi(socket, "GET", `/api/v1/papers/${name}`);
  assert.equal(status, 200, text);
  return text.replaceAll("\u00a0", " ");
};

function changeConfig({ box }: ServedBox, change: (config: Config) => object): void {
  const { settings } = box.deps;
  Object.assign(box.deps, {
    settings: { ...settings, config: { ...settings.config, ...change(settings.config) } },
  });
}

test("the GDPR processing register lists retention periods, recipients and unanswered questions from the settings", async () => {
  await using it = await startFurnishedApi();
  await requestApi(it.socket, "PATCH", "/api/v1/privacy", { body: { titles: 7 } });
  const before = await fetchPaper(it, "privacy-register");
  assert.match(before, /Titres des documents imprimés<\/td><td>7 jours/);
  assert.match(before, /La connexion n.est pas sécurisée/);
  assert.doesNotMatch(before, /Nextcloud|LPD|deux étapes|Visiteurs|sans PIN/);
  const at = { host: "0.0.0.0", port: 1 };
  // HTTPS from the command line is in no setting.
  it.box.status = { ...it.box.status, https: "https://192.0.2.7:8443" };
  changeConfig(it, ({ library, listen, people, spool, visits }) => ({
    library: { ...library, url: "sip2s://catalogue.school.example:6443", cardAlone: true },
    clouds: { nextcloud: "https://cloud.school.example/nc" },
    listen: { ...listen, ipps: at, lpd: at },
    people: { ...people, secondFactor: true },
    spool: { ...spool, holdHours: 72 },
    visits: { ...visits, open: true },
    receipts: { issuer: "Université <Ada>" },
  }));
  await requestApi(it.socket, "POST", "/api/v1/webhooks", {
    body: { url: "https://intranet.school.example/events", topics: ["jobs"] },
  });
  await requestApi(it.socket, "POST", "/api/v1/api-keys", { body: { name: "timetable", scopes: ["read"] } });
  const folder = { path: "{home}/Scans", servers: ["files1", "files2"], user: "scan" };
  await it.box.deps.accounting.execute({
    name: "set-scanning",
    by: { kind: "operator", name: "cli" },
    scanning: { scanners: [{ name: "hall" as ScannerName }], to: "folder", mailBytes: 1, folder },
  });
  const after = await fetchPaper(it, "privacy-register");
  for (const pattern of [
    /Nextcloud \(cloud\.school\.example\)/,
    /Envoi par LPD activé/,
    /ouvrir son compte, sans PIN/,
    /montants envoyés à : intranet\.school\.example\./,
    /clé d'accès : timetable\./,
    /déposées sur : files1, files2\./,
    /deux étapes/,
    /Visiteurs/,
    /72 heures/,
    /Université &lt;Ada&gt;/,
  ])
    assert.match(after, pattern);
  assert.doesNotMatch(after, /pas sécurisée|un seul mot de passe/);
});

test("the accessibility statement says if no audit was done, and leaves unknown facts blank", async () => {
  await using it = await startFurnishedApi();
  const text = await fetchPaper(it, "accessibility");
  assert.match(text, /État de conformité : non conforme/);
  assert.match(text.replace(/<\/?span[^>]*>/g, ""), /Contact : …+ \(à compléter\)/);
  assert.match(
    text,
    /role="textbox" aria-label="Contact" contenteditable/,
    "it can be typed in before printing",
  );
  const { headers } = await requestApi(it.socket, "GET", "/api/v1/papers/accessibility");
  assert.match(String(headers["content-security-policy"]), /default-src 'none'/);
  assert.equal(headers["content-disposition"], undefined, "the browser shows it");
  const pdf = await requestApi(it.socket, "GET", "/api/v1/papers/accessibility?as=pdf");
  assert.match(pdf.text, /^%PDF-/);
  assert.match(String(pdf.headers["content-disposition"]), /accessibility-statement\.pdf/);
});
