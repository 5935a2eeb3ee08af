// Tests the establishment's name and logo: what the box accepts, and that mails carry them.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { maxLogoBytes } from "#domain/boxes/establishment.ts";
import { schoolCalendar } from "#domain/calendar.ts";
import { isRefusal } from "#domain/refusal.ts";
import { buildLogo } from "#features/settings/logo.ts";
import { shrinkPicture } from "#printing/documents/convert/pictures/decode-picture.ts";
import { encodePng } from "#printing/documents/inspect/pictures/png.ts";
import { readPictureSize } from "#runtime/formats/picture-size.ts";
import { MailServers } from "#runtime/mail/servers.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { mailSettings, noTokens } from "#test/fakes/mail/mail-settings.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";

const build = (file: Buffer) => buildLogo(file, shrinkPicture);
const path = "/api/v1/establishment";
const school = { kind: "school", vocabulary: "school", ...schoolCalendar, holidays: "none", hours: [] };
const drawPlain = (width: number, height: number, shade = 80): Buffer =>
  Buffer.from(encodePng(new Uint8Array(width * height * 3).fill(shade), width, height, 3));

test("the establishment's name and logo are public, and the logo can be kept, replaced or removed", async () => {
  await using it = await startTestApi();
  const anybody = { url: it.api.addresses.http };
  const put = async (body: object) => (await requestApi(it.web, "PUT", path, { body })).json;
  assert.deepEqual((await requestApi(anybody, "GET", path)).json, { ...school, version: 0 });
  const logo = Buffer.concat([drawPlain(1_280, 320), Buffer.from("<script>alert(1)</script>")]);
  await put({ name: " Lycée\r\nAmpère ", subtitle: "Lyon", logo: logo.toString("base64") });
  const { json } = await requestApi(anybody, "GET", path);
  assert.deepEqual(
    [json.name, json.subtitle, json.logo.width, json.logo.height],
    ["Lycée Ampère", "Lyon", 640, 160],
  );
  const { headers, text } = await requestApi(anybody, "GET", json.logo.url);
  assert.deepEqual([headers["content-type"], headers["x-content-type-options"]], ["image/png", "nosniff"]);
  assert.match(String(headers["cache-control"]), /immutable/);
  assert.doesNotMatch(text, /script/);
  assert.deepEqual(await put({ name: "Lycée Curie" }), {
    name: "Lycée Curie",
    logo: json.logo,
    ...school,
    version: 2,
  });
  assert.equal((await put({ name: "Lycée Pasteur", version: 1 })).code, "changed-meanwhile");
  assert.deepEqual(await put({ name: "Lycée Curie", logo: null }), {
    name: "Lycée Curie",
    ...school,
    version: 3,
  });
  assert.equal((await requestApi(anybody, "GET", json.logo.url)).status, 404);
  for (const name of [" ", "x".repeat(81)]) assert.equal((await put({ name })).code, "bad-input");
  const { accounting, box } = it.box.deps;
  assert.equal(accounting.query({ name: "issuer", box, at: 0 }), "Lycée Curie");
});

test("a logo is scaled down to fit, and an invalid PNG is refused", async () => {
  const photo = await build(Buffer.from(encodePng(randomBytes(640 * 480 * 3), 640, 480, 3)));
  assert.ok(!isRefusal(photo));
  const png = Buffer.from(photo.png, "base64");
  assert.ok(png.length <= maxLogoBytes && photo.height >= 100, `${png.length} bytes, ${photo.height} rows`);
  assert.partialDeepStrictEqual(readPictureSize(png), { width: photo.width, height: photo.height });
  assert.partialDeepStrictEqual(await build(drawPlain(3_000, 1)), { width: 640, height: 1 });
  for (const [file, refused] of [
    [Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>'), "logo-unreadable"],
    [Buffer.alloc(0), "logo-unreadable"],
    [png.subarray(0, 2_000), "logo-unreadable"],
    [drawPlain(2_001, 2_000), "logo-too-large"],
    [drawPlain(8, 8, 255), "logo-blank"],
  ] as const)
    assert.deepEqual(await build(file), { refused });
});

test("outgoing mail carries the establishment's name and logo, but a fax does not", async () => {
  await using server = await startSmtpServer();
  const logo = await build(drawPlain(40, 20));
  assert.ok(!isRefusal(logo));
  const servers = new MailServers({
    config: { mail: mailSettings(server.port) },
    tokens: noTokens,
    clock: new ManualClock(),
    readLetterhead: () => ({ name: "Arts <b> & $& Crafts", subtitle: "Leeds", logo }),
  });
  const mail = { to: "ann@school.example", subject: "Hello", text: "Ready.", language: "en" };
  assert.equal(await servers.deliver(mail, "1"), undefined);
  assert.equal(await servers.deliver({ ...mail, text: "", html: "" }, "2"), undefined);
  const [letter = "", fax = ""] = server.mails.map(({ text }) => text.replaceAll(/=\r?\n/g, ""));
  assert.match(letter, /^From: "Arts <b> & \$& Crafts" </m);
  assert.match(letter, /Ready\.\s+--(=20| )?\r?\nArts <b> & \$& Crafts\r?\nLeeds/);
  assert.ok(letter.includes("<b>Arts &lt;b&gt; &amp; $&amp; Crafts</b>"), letter);
  assert.match(letter, /cid:logo@quoin[\s\S]*Content-ID: <logo@quoin>/i);
  assert.doesNotMatch(fax, /Crafts|logo/);
});
