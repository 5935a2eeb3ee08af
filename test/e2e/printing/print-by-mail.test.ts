// Mails documents to a whole box, and reads its answers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { simpleParser } from "mailparser";
import { createTransport } from "nodemailer";
import { freePort } from "#test/fakes/free-port.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import {
  attachedPart,
  forwardedPart,
  mailWith,
  multipart,
  shownPart,
  textPart,
  winmailOf,
} from "#test/fixtures/mails.ts";
import { needs } from "#test/setup/tools.ts";
import { documentsMailHost } from "../support/box-pair.ts";
import { hallConfig, until } from "../support/box-process.ts";
import { fetchHeldJobs, startHall } from "../support/hall.ts";

test("inline, forwarded and winmail.dat attachments are held with a price, or print on a direct queue", {
  skip: needs("truetype/dejavu/DejaVuSansMono.ttf"),
}, async (t) => {
  await using answers = await startSmtpServer();
  const port = await freePort();
  const config = `${hallConfig}language: en
mail: { server: 127.0.0.1, port: ${answers.port}, encryption: none, sender: print@school.example }
visits: { open: true }
mailToPrint: { visitors: true, address: documents@school.example, listen: "127.0.0.1:${port}", trustedService: mx, trustedRelays: [127.0.0.1] }
`;
  const { box } = await startHall(t, { box: { config } });
  const email = "amelie@school.example";
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { email },
  });
  const transport = createTransport({ host: documentsMailHost(box), port, ignoreTLS: true });
  const send = async (subject: string, body: string): Promise<string> => {
    const fields = ["Authentication-Results: mx; dmarc=pass header.from=school.example"];
    const envelope = { from: email, to: "documents@school.example" };
    await transport.sendMail({ envelope, raw: mailWith(body, { subject, fields }) });
    const answer = await until("the answer", async () =>
      answers.mails.find(({ text }) => text.includes(`Subject: Re: ${subject}`)),
    );
    return (await simpleParser(answer.text)).text ?? "";
  };
  const page = "One page of text.\n";
  const waiting = await send(
    "Three",
    multipart(
      "mixed",
      multipart("related", textPart, shownPart("Shown.txt", "text/plain", page)),
      forwardedPart(mailWith(attachedPart("Forwarded.txt", "text/plain", page))),
      attachedPart("winmail.dat", "application/ms-tnef", winmailOf([{ name: "Outlook.txt", content: page }])),
    ),
  );
  const titles = ["Shown.txt", "Forwarded.txt", "Outlook.txt"];
  assert.deepEqual(
    waiting
      .split("\n\n")
      .slice(0, 5)
      .map((line) => line.trim()),
    [
      ...titles.map((title) => `“${title}”: 1 page, €0.05 at hall.`),
      "All together: €0.15 at hall.",
      "To print, use your card at the printer or open your page.",
    ],
  );
  assert.deepEqual((await fetchHeldJobs(box)).map(({ title }) => title).toSorted(), titles.toSorted());

  await box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "direct" },
    body: { mode: "direct", printers: ["hall"], makeDefault: true },
  });
  assert.match(
    await send("Direct", attachedPart("Now.txt", "text/plain", page)),
    /^“Now\.txt” (?:is being printed at hall:|was printed at hall: 1 page,) €0\.05\./,
  );

  // Without the address on an account its mail is a visitor's, which waits for payment on any queue.
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { email: "other@school.example" },
  });
  assert.match(
    await send("Visit", attachedPart("Ticket.txt", "text/plain", page)),
    /Your code: \d{6}\s+1 document: €0\.05 at hall\..*http:\S+\/guest#visit=\S+/s,
  );
});
