// Tests in which language a box answers IPP (RFC 8011 §4.1.4.1).
import assert from "node:assert/strict";
import { test } from "node:test";
import { listIppLanguages } from "#ipp/server/language.ts";
import { textOf, textsOf } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { allLanguages } from "#words/index.ts";
import { MemoryService, sendIpp, startIppServer } from "./ipp-client.ts";

const languagesAt = (language: string, languages?: string[]) =>
  listIppLanguages({ config: { language }, accounting: { query: () => languages && { languages } } });

test("IPP has the place's own language first, then those that it offers, French and English", () => {
  assert.deepEqual(languagesAt("en", ["es", "de"]), ["es", "de", "fr", "en"]);
  assert.deepEqual(languagesAt("fr"), allLanguages);
  assert.equal(languagesAt("en")[0], "en");
});

test("a client gets its language if the box writes it, else the place's, and the response names the right one", async (t) => {
  const service = new MemoryService();
  service.addQueue("main");
  const port = await startIppServer(service, { languages: () => languagesAt("en", ["de"]) }, t);
  const code = operations.getPrinterAttributes;
  for (const [language, answered, unknown, inService] of [
    ["en-us", "en", "There is no printer at this address.", "main is in service."],
    ["fr-CA", "fr", "Il n'y a pas d'imprimante à cette adresse.", "main est en service."],
    ["es", "de", "Unter dieser Adresse gibt es keinen Drucker.", "main ist in Betrieb."],
    ["ja-jp", "de", "Unter dieser Adresse gibt es keinen Drucker.", "main ist in Betrieb."],
  ] as const) {
    const [refusal] = (await sendIpp(port, { code, language, printer: "/ipp/print/gone" })).message.groups;
    assert.equal(textOf(refusal, "attributes-natural-language"), answered);
    assert.equal(textOf(refusal, "status-message")?.replaceAll("’", "'"), unknown);
    const [operation, printer] = (await sendIpp(port, { code, language })).message.groups;
    assert.equal(textOf(operation, "attributes-natural-language"), answered);
    assert.equal(textOf(printer, "printer-alert-description"), inService);
    assert.equal(textOf(printer, "natural-language-configured"), "de");
    assert.deepEqual(textsOf(printer, "generated-natural-language-supported"), ["de", "fr", "en"]);
  }
});
