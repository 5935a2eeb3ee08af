// Tests which language a page starts in.
import assert from "node:assert/strict";
import { test } from "node:test";
import { choosePageLanguage } from "#webui/shared/languages/page-language.ts";

test("the portal follows the reader among the place's languages, and else is in English", () => {
  const portal = { app: "portal", saved: null } as const;
  assert.equal(choosePageLanguage({ ...portal, ofPlace: ["en", "fr"], ofBrowser: "fr-CA" }), "fr");
  assert.equal(choosePageLanguage({ ...portal, ofPlace: ["en", "fr"], ofBrowser: "de" }), "en");
  assert.equal(choosePageLanguage({ ...portal, ofPlace: ["en"], ofBrowser: "fr", saved: "fr" }), "en");
  assert.equal(choosePageLanguage({ ...portal, ofPlace: ["fr", "de"], ofBrowser: "es-ES,de,fr" }), "de");
  assert.equal(choosePageLanguage({ ...portal, ofPlace: ["fr", "de"], ofBrowser: "es-ES" }), "en");
  assert.equal(choosePageLanguage({ ...portal, ofPlace: ["de", "fr"], ofBrowser: "" }), "de");
});

test("the console always has French and English, and the kiosk ignores a choice saved in its browser", () => {
  const french = { saved: "fr", ofBrowser: "fr" };
  assert.equal(choosePageLanguage({ ...french, app: "admin", ofPlace: ["en"] }), "fr");
  assert.equal(choosePageLanguage({ ...french, app: "kiosk", ofPlace: ["en", "fr"] }), "en");
  assert.equal(choosePageLanguage({ ...french, app: "kiosk", ofPlace: undefined, saved: "en" }), "fr");
});
