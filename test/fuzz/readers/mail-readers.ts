// The readers of mail and of the start of documents, with their samples and costly shapes.
import { strToU8, zipSync } from "fflate";
import { disarmPostScript } from "#printing/documents/driver-files/postscript-command-filter.ts";
import { stripDriverCommands } from "#printing/documents/driver-files/strip-job-commands.ts";
import { recognizeDocument } from "#printing/documents/format-detection.ts";
import { systemClock } from "#runtime/clock.ts";
import { inSlices } from "#runtime/event-loop.ts";
import { verifyMailSender } from "#runtime/mail/received/dmarc-check.ts";
import { parseReceivedMail } from "#runtime/mail/received/received-mail.ts";
import { isConfirmedByService } from "#runtime/mail/received/server-verdict.ts";
import { winmailAttribute, winmailOf } from "#test/fixtures/mails.ts";
import { numbered, type Reader, readAll, repeated } from "./shapes.ts";

const from = "From: Amelie <amelie@school.example>\r\n";
const signature = (n: number): string =>
  `DKIM-Signature: v=1; a=rsa-sha256; c=relaxed/relaxed; d=school.example; s=a; l=${10_000_000 + n}; h=from:to; bh=AAAA; b=AAAA\r\n`;
const signed = signature(0) + from;
const multipart = (boundary: string): string =>
  `Content-Type: multipart/mixed; boundary="${boundary}"\r\n\r\n`;
const part = `${from}${multipart("b")}--b\r\n`;
const pdf = "Content-Type: application/pdf\r\n";
const mail = `${signed}To: a@b.example, "B" <c@d.example>\r\nSubject: =?utf-8?Q?=C3=A9?= a\r\n${multipart("b")}--b\r\nContent-Type: text/html; charset=utf-8\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n<p>a=20=\r\n<img src="cid:a"></p>\r\n--b\r\nContent-Type: text/plain; format=flowed\r\n\r\na \r\nb\r\n--b\r\n${pdf}Content-Disposition: attachment; filename*0*=utf-8''a%20; filename*1="=?utf-8?B?YQ==?=.pdf"\r\nContent-Transfer-Encoding: base64\r\n\r\nJVBERi0=\r\n--b--\r\n`;

const noSuchName = (): Promise<never> =>
  Promise.reject(Object.assign(new Error("no such name"), { code: "ENOTFOUND" }));
const proofParts = {
  resolver: noSuchName,
  clock: systemClock,
};
const recognize = async (bytes: Buffer): Promise<void> => (await recognizeDocument(inSlices(bytes))).close();
const zipOf = (name: string, text: string): Buffer => Buffer.from(zipSync({ [name]: strToU8(text) }));
const header = '\x1b%-12345X@PJL JOB NAME="a" PASSWORD=1\r\n@PJL SET COPIES=2\r\n';
const postScript =
  "%!PS-Adobe-3.0\n%%Pages: 1\n/JobType 1\n<< /NumCopies 2 >> setpagedevice (a) show showpage\n";

const htmlPart = `${part}Content-Type: text/html\r\n\r\n`;
const bytesOf = (bytes: Buffer | readonly number[]): string => Buffer.from(bytes).toString("latin1");
const emptyWinmail = bytesOf(winmailOf([]));
const startOfFile = bytesOf(winmailAttribute(0x9002, Buffer.alloc(14)));
const winmailWithProperties = (properties: string): string =>
  emptyWinmail + startOfFile + bytesOf(winmailAttribute(0x9005, Buffer.from(properties, "latin1")));
const signedStart = bytesOf(
  Buffer.from("308006092a864886f70d010702a08030800201013100308006092a864886f70d010701a0802480", "hex"),
);

/** Prepares the reading of a mail that shows one file in its text. */
const readAsPart =
  (type: string): Reader["prepare"] =>
  (text) => {
    const lines = Buffer.from(text, "latin1").toString("base64").replaceAll(/.{76}/g, "$&\r\n");
    const fields = `Content-Type: ${type}\r\nContent-ID: <a>\r\nContent-Transfer-Encoding: base64`;
    const raw = Buffer.from(`${from}${fields}\r\n\r\n${lines}`);
    return () => parseReceivedMail(raw);
  };

export const mailReaders: Record<string, Reader> = {
  mail: {
    size: 1024 * 1024,
    samples: [mail],
    shapes: {
      "a large attachment": repeated(
        `${signed}${pdf}Content-Transfer-Encoding: base64\r\n\r\n`,
        `${"A".repeat(76)}\r\n`,
      ),
      "one line": repeated(`${signed}${pdf}\r\n`, "a "),
      "one very long line": (size) => repeated(`${signed}${pdf}\r\n`, "a ")(16 * size),
      "white space": repeated(`${signed}${pdf}Content-Transfer-Encoding: quoted-printable\r\n\r\n`, " ", "a"),
      "empty lines": repeated(`${signed}\r\n`, "\r\n", "a"),
      "flowed text": repeated(`${from}Content-Type: text/plain; format=flowed; delsp=yes\r\n\r\n`, "a \r\n"),
      HTML: repeated(`${from}Content-Type: text/html\r\n\r\n`, "<div>"),
      parts: repeated(part, "\r\na\r\n--b\r\n"),
      nesting: numbered(from, (n) => `${multipart(`b${n}`)}--b${n}\r\n`),
      "lines in deep nesting": repeated(
        numbered(from, (n) => `${multipart(`b${n}`)}--b${n}\r\n`)(25_000),
        "\r\n--x",
      ),
      "forwarded mails": repeated(
        from,
        "Content-Type: message/rfc822\r\nContent-Disposition: inline\r\n\r\n",
      ),
      "text in forwarded mails": repeated(
        `${from}${"Content-Type: message/rfc822\r\n\r\n".repeat(5)}${pdf}\r\n`,
        `${"a".repeat(76)}\r\n`,
      ),
      "many forwarded mails": repeated(
        part,
        `Content-Type: message/rfc822\r\n\r\n${"A: b\r\n".repeat(1_500)}\r\na\r\n--b\r\n`,
      ),
      "pictures in HTML": repeated(htmlPart, '<img src="cid:a" width=1>'),
      "pictures written into HTML": repeated(
        htmlPart,
        `<img src="data:image/png;base64,${"A".repeat(4_000)}">\r\n`,
      ),
      "starts of such pictures": repeated(htmlPart, '="data:image\r\n'),
      "open pictures in HTML": repeated(htmlPart, "<img "),
      "widths of a picture": repeated(`${htmlPart}<img `, " width: 1.1 cid"),
      "header fields": repeated(signed, "A: b\r\n", "\r\na"),
      recipients: (size) => repeated(`${signed}To: `, "a@b.example,\r\n ", "c\r\n\r\na")(size / 5),
      "groups of authors": (size) => repeated("From: ", "a:", "\r\n\r\na")(size / 140),
      "white space in a field": (size) => repeated(`${signed}To: a`, " ", "b\r\n\r\na")(size / 5),
      "return path": (size) => repeated(`${signed}Return-Path: `, "a:<", "\r\n\r\na")(size / 5),
      signatures: (size) => numbered(from, signature, "\r\n")(size / 8) + "a b\r\n".repeat(size / 6),
      "encoded file names": repeated(
        part,
        `Content-Type: a/b; name="${"=?a?Q?".repeat(10_000)}"\r\n\r\n--b\r\n`,
      ),
      "spaces in file names": repeated(
        part,
        `Content-Type: a/b; name="a${" ".repeat(60_000)}b"\r\n\r\n--b\r\n`,
      ),
      "fields of parts": repeated(part, `${"a:b\r\n".repeat(2_000)}\r\n--b\r\n`),
      "addresses in parts": repeated(part, `To: ${"a:".repeat(30_000)}\r\n\r\n--b\r\n`),
    },
    prepare: (text) => async () => {
      const raw = Buffer.from(text, "latin1");
      const parsed = await parseReceivedMail(raw);
      return parsed && verifyMailSender(raw, parsed, undefined, proofParts);
    },
  },
  "winmail.dat": {
    size: 1024 * 1024,
    samples: [bytesOf(winmailOf([{ name: "Été.pdf", content: "%PDF", contentId: "a" }]))],
    shapes: {
      attributes: repeated(emptyWinmail, bytesOf(winmailAttribute(1, Buffer.alloc(0)))),
      files: repeated(emptyWinmail, startOfFile),
      properties: (size) => winmailWithProperties(repeated("\xff\xff\xff\xff", "\x03\0\x01\0\0\0\0\0")(size)),
      values: (size) =>
        winmailWithProperties(repeated("\x01\0\0\0\x1e\0\x07\x37\xff\xff\xff\xff", "\0")(size)),
      "files in files": (size) => {
        const many = Array.from({ length: size / 4_096 }, () => ({
          name: "a",
          content: Buffer.from(
            repeated(emptyWinmail, bytesOf(winmailAttribute(1, Buffer.alloc(0))))(4_000),
            "latin1",
          ),
        }));
        return bytesOf(winmailOf(many));
      },
    },
    prepare: readAsPart("application/ms-tnef"),
  },
  "signed mail": {
    size: 1024 * 1024,
    samples: [`${signedStart}\x04\x05\r\n\r\na\0\0`],
    shapes: { pieces: repeated(signedStart, "\x04\x01a"), "empty pieces": repeated(signedStart, "\x04\x80") },
    prepare: readAsPart("application/pkcs7-mime"),
  },
  "pictures in mail": {
    size: 1024 * 1024,
    samples: [
      `\xff\xd8\xff\xe0\0\x02\xff\xc0\0\x11${"\x08".repeat(30)}`,
      `II*\0\x08\0\0\0${"\0\x01".repeat(30)}`,
    ],
    shapes: { segments: repeated("\xff\xd8", "\xff\xe0\0\0") },
    prepare: readAsPart("image/jpeg"),
  },
  "verdicts of mail servers": {
    size: 240 * 1024,
    samples: [
      'Authentication-Results: mx; spf=pass (a (b)) smtp.mailfrom="a"@b; dmarc=pass header.from=b\r\n\r\n',
    ],
    shapes: {
      fields: repeated("", `Authentication-Results: a; ${"a=b c=d;".repeat(900)}\r\n`),
      comments: repeated("", `Authentication-Results: a ${"(".repeat(3_000)}${")".repeat(3_000)}\r\n`),
      tags: repeated("DKIM-Signature: ", "a=b;"),
    },
    prepare: (text) => {
      const raw = Buffer.from(text, "latin1");
      return () => isConfirmedByService(raw, "a@b", undefined, { trustedService: "mx", trustedRelays: [] });
    },
  },
  "starts of documents": {
    size: 512 * 1024,
    samples: [
      `${header}@PJL ENTER LANGUAGE=POSTSCRIPT\r\n${postScript}`,
      "[{000214A0-0000}]\nProp3=19,2\n[InternetShortcut]\n",
      "<?xml version='1.0'?><!-- a --><office:document a='b'>",
      mail,
    ],
    shapes: {
      "a shortcut": repeated("[{0}]\n", "===\n"),
      "carriage returns": repeated(header, `@PJL A${"\r".repeat(60_000)}\n`),
      commands: repeated(header, "@PJL SET A=1\r\n"),
    },
    prepare: (text) => async () => {
      const bytes = Buffer.from(text, "latin1");
      await recognize(bytes);
      await readAll(stripDriverCommands(inSlices(bytes)));
    },
  },
  "PostScript of drivers": {
    size: 128 * 1024,
    samples: [postScript],
    shapes: { "empty lines": repeated("", "\n", "a") },
    prepare: (text) => () => disarmPostScript(text),
  },
  "office archives": {
    size: 1000 * 1024,
    samples: [
      '<manifest><file-entry full-path="/" media-type="a"/>wordprocessingml.document.main</manifest>',
    ],
    shapes: { "open tags": repeated("", "<"), types: repeated("", "ms-word.") },
    prepare: (text) => {
      const archives = ["META-INF/manifest.xml", "[Content_Types].xml"].map((name) => {
        const archive = zipOf(name, text);
        const entry = archive.subarray(0, archive.indexOf("PK\x01\x02", 0, "latin1"));
        return Buffer.concat(Array.from({ length: 100 }, () => entry));
      });
      return () => Promise.all(archives.map(recognize));
    },
  },
};
