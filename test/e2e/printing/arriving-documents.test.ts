// Sends documents to a whole box: one that only some printers of the queue read, by every way in, and one twice.
import assert from "node:assert/strict";
import { test } from "node:test";
import { simpleParser } from "mailparser";
import { createTransport } from "nodemailer";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { cookieOf, password, requestApi } from "#test/daemon/http/api-fixture.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { sendByLpd } from "#test/fakes/lpd-sender.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { attachedPart, mailWith } from "#test/fixtures/mails.ts";
import { documentsMailHost } from "../support/box-pair.ts";
import { hallConfig, printJob, type TestBox, until } from "../support/box-process.ts";
import { startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const params = { login: "amelie" };

/** Signs Amélie in, and returns her browser. */
async function signIn({ client, ready }: TestBox) {
  await client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  const at = { url: ready.http };
  const session = await requestApi(at, "POST", "/api/v1/session", { body: { ...params, password } });
  return { ...at, headers: { cookie: cookieOf(session), "quoin-csrf": session.json.csrf } };
}

test("PCL is taken by upload, IPP, LPD and mail once a printer of the queue reads it, and prints there", async (t) => {
  await using answers = await startSmtpServer();
  const old = await startPjlPrinter({ pages: 1, pageMs: 5 });
  t.after(() => old.close());
  const [mailPort, lpdPort] = [await freePort(), await freePort()];
  const config = `${hallConfig}language: en
printers: { ports: [${old.port}] }
listen: { lpd: "127.0.0.1:${lpdPort}" }
mail: { server: 127.0.0.1, port: ${answers.port}, encryption: none, sender: print@school.example }
mailToPrint: { address: documents@school.example, listen: "127.0.0.1:${mailPort}", trustedService: mx, trustedRelays: [127.0.0.1] }
`;
  const { box } = await startHall(t, { box: { config } });
  const browser = await signIn(box);
  const pcl = Buffer.from("\x1bEHello\f\x1bE", "latin1");
  const upload = () =>
    requestApi(browser, "POST", "/api/v1/me/documents?title=Upload", {
      raw: pcl,
      headers: { "content-type": "application/octet-stream" },
    });
  assert.equal((await upload()).json.code, "document-format-not-supported");

  await box.quoin("printer", "add", "old", "--uri", `socket://127.0.0.1:${old.port}`);
  await box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers: ["hall", "old"] },
  });
  const uploaded = await upload();
  assert.equal(uploaded.status, 200);
  await printJob(box.ready.ipp, pcl, "amelie", "IPP", [], "application/vnd.hp-pcl");
  await sendByLpd(lpdPort, "LPD", pcl);
  const email = "amelie@school.example";
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { email } });
  await createTransport({ host: documentsMailHost(box), port: mailPort, ignoreTLS: true }).sendMail({
    envelope: { from: email, to: "documents@school.example" },
    raw: mailWith(attachedPart("Mail.pcl", "application/octet-stream", pcl), {
      subject: "Old",
      fields: ["Authentication-Results: mx; dmarc=pass header.from=school.example"],
    }),
  });
  const answer = await until("the mail's answer", () =>
    answers.mails.find(({ text }) => text.includes("Re: Old")),
  );
  assert.match((await simpleParser(answer.text)).text ?? "", /1 page, €0\.05 at old\./);
  const held = await waitForPricedJobs(box, 4);
  assert.deepEqual(held.map(({ title }) => title).toSorted(), ["IPP", "LPD", "Mail.pcl", "Upload"]);
  await box.quoin("job", "release", uploaded.json.id, "--printer", "old");
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.ended, row?.charged, old.paper.length], ["completed", 500, 1]);
});

test("a document that comes again under a new identifier is marked as sent twice, and another of its size is not", async (t) => {
  const { box } = await startHall(t);
  for (const [job, text] of ["Essay A", "Essay A", "Essay B"].entries()) {
    const pdf = Buffer.from(buildCalibrationPdf(text)).toString("latin1");
    const stamped = pdf.replace(/trailer\s*<</, `trailer << /ID [<0${job}><0${job}>]`);
    assert.notEqual(stamped, pdf);
    await printJob(box.ready.ipp, Buffer.from(stamped, "latin1"));
  }
  await waitForPricedJobs(box, 3);
  const { json } = await requestApi(await signIn(box), "GET", "/api/v1/me/jobs");
  const jobs: { number: number; sentTwice?: true }[] = json.jobs;
  assert.deepEqual(
    jobs.toSorted((a, b) => a.number - b.number).map(({ sentTwice }) => sentTwice),
    [undefined, true, undefined],
  );
});
