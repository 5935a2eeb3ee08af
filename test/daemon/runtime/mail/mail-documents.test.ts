// Tests which parts of a mail become documents, in mails shaped as each mail program shapes them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { parseReceivedMail } from "#runtime/mail/received/received-mail.ts";
import {
  attachedPart,
  forwardedPart,
  mailWith,
  mimePart,
  multipart,
  pngStart,
  shownPart,
  textPart,
  winmailOf,
} from "#test/fixtures/mails.ts";
import { progressivePhoto } from "#test/fixtures/recorded-jpegs.ts";
import { sizeTags, tiffOf } from "#test/fixtures/tiff-bytes.ts";
import { needs } from "#test/setup/tools.ts";

/** Lists a mail's documents by title, then its unread parts and its logos. */
async function found(body: string): Promise<string[]> {
  const mail = await parseReceivedMail(mailWith(body));
  assert.ok(mail);
  return [
    ...mail.documents.map(({ title }) => title),
    ...mail.unread.map(({ title, why }) => `${title}: ${why}`),
    ...(mail.logos > 0 ? [`logos: ${mail.logos}`] : []),
  ];
}

const pdf = (name: string): string => attachedPart(name, "application/pdf", "%PDF");
const html = (text: string): string => mimePart("text/html; charset=utf-8", text);
const photo = pngStart(1600, 1200);
const logo = pngStart(190, 51);
const winmail = (content: Buffer): string =>
  multipart("mixed", textPart, attachedPart("winmail.dat", "application/ms-tnef", content));

test("inline photos and PDFs from Apple Mail are printed, but its signature is not", async () => {
  const tiffLogo = tiffOf([{ tags: () => sizeTags(200, 80, 72), strips: [Buffer.alloc(48_000)] }]);
  const related = multipart(
    "related",
    html('<img src="cid:Board.png"><object data="cid:Sheet.pdf"></object>'),
    shownPart("Board.png", "image/png", photo),
    shownPart("Sheet.pdf", "application/pdf", "%PDF"),
    shownPart("IMG_0412.png", "image/png", pngStart(320, 240)),
    shownPart("PastedGraphic-1.tiff", "image/tiff", tiffLogo),
  );
  assert.deepEqual(await found(multipart("alternative", textPart, related)), [
    "Board.png",
    "Sheet.pdf",
    "IMG_0412.png",
    "logos: 1",
  ]);
  const decomposed = "Content-Disposition: inline; filename*=utf-8''E%CC%81te%CC%81.pdf";
  const withFork = multipart(
    "appledouble",
    attachedPart("Été.pdf", "application/applefile", "fork"),
    mimePart("application/pdf", "%PDF", decomposed),
  );
  const small = mimePart(
    "image/jpeg",
    progressivePhoto(),
    "Content-Disposition: inline; filename=image0.jpeg",
  );
  const rest = attachedPart("ATT00001.txt", "text/plain", "Sent from my iPhone");
  assert.deepEqual(await found(multipart("mixed", textPart, withFork, small, rest)), [
    "Été.pdf",
    "image0.jpeg",
  ]);
});

test("Outlook's logos and banners are not printed, even when marked as attachments", async () => {
  const related = multipart(
    "related",
    html('<img width=120 src="cid:crest.png"><img width=605 src="cid:image003.png">'),
    attachedPart("image001.png", "image/png", logo, "Content-ID: <image001.png@01D5994D.FF769270>"),
    shownPart("image002.png", "image/png", pngStart(1800, 400)),
    shownPart("image003.png", "image/png", photo),
    shownPart("crest.png", "image/png", pngStart(1200, 1200)),
  );
  const inReply = attachedPart("Outlook-gvsbmzsm.jpg", "image/jpeg", progressivePhoto());
  const named = attachedPart("school-logo.png", "image/png", logo);
  assert.deepEqual(await found(multipart("mixed", related, pdf("Plan.pdf"), inReply, named)), [
    "image003.png",
    "Plan.pdf",
    "logos: 5",
  ]);
  assert.deepEqual(await found(multipart("mixed", textPart, named)), ["school-logo.png"]);
});

test("a small pasted picture is printed if the mail has nothing else, but not the signature beside it", async () => {
  const pasted = shownPart("image002.png", "image/png", pngStart(620, 240));
  const related = (...parts: string[]): string => multipart("related", html("<p>Please</p>"), ...parts);
  assert.deepEqual(await found(related(pasted)), ["image002.png"]);
  assert.deepEqual(await found(related(shownPart("image001.png", "image/png", logo), pasted)), [
    "image002.png",
    "logos: 1",
  ]);
  assert.deepEqual(await found(related(shownPart("signature.png", "image/png", logo))), ["logos: 1"]);
  assert.deepEqual(await found(multipart("mixed", related(pasted), pdf("Plan.pdf"))), [
    "Plan.pdf",
    "logos: 1",
  ]);
});

test("a small image attached in Gmail is printed although it has a Content-ID", async () => {
  const code = attachedPart("QR.png", "image/png", pngStart(200, 200), "Content-ID: <f_lx3k9a0>");
  const text = multipart("alternative", textPart, html("<div>Please</div>"));
  assert.deepEqual(await found(multipart("mixed", text, code)), ["QR.png"]);
});

test("a photo embedded in a webmail's HTML is printed, but a logo is not", async () => {
  const tags = [photo, logo].map(
    (picture) => `<img src="data:image/png;base64,${picture.toString("base64")}">`,
  );
  const mail = await parseReceivedMail(mailWith(multipart("alternative", textPart, html(tags.join("")))));
  assert.deepEqual(
    [mail?.documents, mail?.logos],
    [[{ title: "", declared: "image/png", content: photo }], 1],
  );
});

test("Thunderbird's text attachments are printed, but signatures, keys and vCards are not", async () => {
  const content = multipart(
    "mixed",
    textPart,
    mimePart("text/plain", "Notes", 'Content-Disposition: inline; filename="Notes.txt"'),
    attachedPart("amelie.vcf", "text/x-vcard", "begin:vcard"),
    attachedPart("OpenPGP_0x1234.asc", "application/pgp-keys", "key"),
  );
  for (const signature of [
    attachedPart("OpenPGP_signature.asc", "application/pgp-signature", "signature"),
    attachedPart("smime.p7s", "application/pkcs7-signature", "signature"),
  ])
    assert.deepEqual(await found(multipart("signed", content, signature)), ["Notes.txt"]);
});

test("attachments are extracted from a mail forwarded up to five times, and a deeper one is reported as damaged", async () => {
  const lesson = mailWith(multipart("mixed", textPart, pdf("Lesson.pdf")), {
    from: "teacher@school.example",
  });
  for (const part of [
    forwardedPart(lesson),
    forwardedPart(lesson, "inline"),
    attachedPart("Lesson.eml", "application/octet-stream", lesson),
    multipart("digest", `\r\n${lesson}`),
  ])
    assert.deepEqual(await found(multipart("mixed", textPart, part)), ["Lesson.pdf"]);
  const forward = (times: number): string =>
    times === 0 ? pdf("Deep.pdf") : multipart("mixed", forwardedPart(mailWith(forward(times - 1))));
  assert.deepEqual(await found(forward(5)), ["Deep.pdf"]);
  assert.deepEqual(await found(forward(6)), ["Lesson.eml: damaged"]);
  const saved = attachedPart("Saved.msg", "application/octet-stream", "item");
  assert.deepEqual(await found(multipart("mixed", forwardedPart(mailWith(textPart)), saved)), [
    "Lesson.eml: mail-without-files",
    "Saved.msg: outlook-item",
  ]);
});

test("the limit on MIME parts applies to a mail and its nested mails together", async () => {
  const inner = forwardedPart(mailWith(multipart("mixed", pdf("One.pdf"), ...Array(300).fill(textPart))));
  assert.deepEqual(await found(multipart("mixed", inner, inner)), ["One.pdf", "Lesson.eml: damaged"]);
});

test("files in winmail.dat are extracted under their long names, including those of nested mails", async () => {
  const content = winmailOf([
    { name: "Contrôle d'histoire.pdf", content: "%PDF one" },
    { name: "crest.png", content: logo, contentId: "crest" },
    { name: "Forwarded", content: winmailOf([{ name: "Inner.pdf", content: "%PDF two" }]), isObject: true },
    { name: "Picture (Bitmap)", content: "storage", isObject: true },
  ]);
  assert.deepEqual(await found(winmail(content)), [
    "Contrôle d'histoire.pdf",
    "Inner.pdf",
    "Picture (Bitmap): pasted-object",
    "logos: 1",
  ]);
  const mail = await parseReceivedMail(mailWith(mimePart("application/octet-stream", content)));
  assert.deepEqual(
    mail?.documents.map((document) => Buffer.from(document.content).toString()),
    ["%PDF one", "%PDF two"],
  );
  assert.deepEqual(await found(winmail(winmailOf([]))), []);
});

test("a truncated winmail.dat yields its complete files and is reported", async () => {
  const content = winmailOf([
    { name: "Whole.pdf", content: "%PDF" },
    { name: "Cut.pdf", content: "%PDF".repeat(100) },
  ]);
  assert.deepEqual(await found(winmail(content.subarray(0, -200))), ["Whole.pdf", "winmail.dat: damaged"]);
});

test("attachments are extracted from S/MIME-signed mail, and encrypted mail is reported", {
  skip: needs("openssl"),
}, async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "quoin-smime-"));
  t.after(() => rm(folder, { recursive: true }));
  const input = multipart(
    "mixed",
    textPart,
    attachedPart("Signed.pdf", "application/pdf", "%PDF".repeat(3_000)),
  );
  const openssl = (command: string): string =>
    execFileSync("openssl", command.split(" "), { cwd: folder, input, stdio: "pipe" }).toString();
  execFileSync(
    "openssl",
    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -keyout key -out cert".split(
      " ",
    ),
    { cwd: folder, stdio: "ignore" },
  );
  for (const options of ["", " -nodetach", " -nodetach -stream"])
    assert.deepEqual(await found(openssl(`cms -sign -signer cert -inkey key${options}`)), ["Signed.pdf"]);
  assert.deepEqual(await found(openssl("cms -encrypt -aes128 cert")), ["smime.p7m: encrypted"]);
  const pgp = [
    mimePart("application/pgp-encrypted", "Version: 1"),
    shownPart("encrypted.asc", "a/b", "text"),
  ];
  assert.deepEqual(await found(multipart("encrypted", ...pgp)), [": encrypted"]);
});
