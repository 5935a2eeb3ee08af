// Tests encrypting titles inside JSON: any title survives the round trip, and only a box with the site's
// secret can decrypt it.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { TitleCipher } from "#runtime/crypto/title-cipher.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-title-seal-"));
after(() => rmSync(root, { recursive: true }));

function boxWith(name: string, secret: string): TitleCipher {
  mkdirSync(join(root, name, "secrets"), { recursive: true });
  writeFileSync(join(root, name, "secrets", "pepper.key"), secret.padEnd(32));
  return new TitleCipher(join(root, name));
}

test("another box of the same site decrypts any job title exactly", () => {
  const here = boxWith("here", "site");
  const there = boxWith("there", "site");
  for (const title of [
    "Thèse",
    'a "b" \\',
    '","title":"x',
    '"sealedTitle":"AAAA"',
    "\u2028\n\u0001",
    "🎓".repeat(60),
  ]) {
    const json = JSON.stringify({
      id: 1,
      title,
      message: [{ title, printer: "hall" }, { title: "" }],
      reason: title.slice(0, 1),
    });
    const sealed = here.encryptIn(json);
    assert.ok(!sealed.includes(JSON.stringify(title)), title);
    assert.equal(there.openIn(sealed), json);
  }
});

test("a box without the site's secret cannot read job titles", () => {
  const json = JSON.stringify({ title: "Thesis" });
  const sealed = boxWith("one", "site").encryptIn(json);
  for (const stranger of [boxWith("other", "another"), new TitleCipher(join(root, "nowhere"))])
    assert.equal(stranger.openIn(sealed), '{"title":""}');
  assert.equal(
    new TitleCipher(join(root, "nowhere")).encryptIn(json),
    json,
    "without a secret nothing could be opened again",
  );
});

test("a job title stored before encryption was enabled stays readable", () => {
  assert.equal(boxWith("old", "site").openIn('{"title":"Thesis"}'), '{"title":"Thesis"}');
});
