// Tests at a whole box that a suspended person is refused at every door, and reads the reason.
import assert from "node:assert/strict";
import { test } from "node:test";
import { simpleParser } from "mailparser";
import { createTransport } from "nodemailer";
import { textOf } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { portOf } from "#runtime/network/addresses.ts";
import { integerValue, sendIpp } from "#test/daemon/ipp/ipp-client.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { attachedPart, mailWith } from "#test/fixtures/mails.ts";
import { onePagePdf } from "#test/fixtures/one-page.ts";
import { needs } from "#test/setup/tools.ts";
import { documentsMailHost } from "../support/box-pair.ts";
import { fetchEndedJobs, printJob, until } from "../support/box-process.ts";
import {
  fetchHeldJobs,
  fetchUser,
  releaseWithCard,
  returnToIdleScreen,
  startHall,
  tapCard,
  waitForEndedJobs,
  waitForScreen,
} from "../support/hall.ts";
import { addCopier, connectPanel, panelConfig } from "../support/panel-box.ts";

const params = { login: "amelie" };
const email = "amelie@school.example";
const sentence = /This\s+account\s+is\s+suspended\.\s+Reason:\s+Flyers/;

test("a suspended person reads why at the terminal, a copier's panel, over IPP and by mail, and nothing prints", {
  skip: needs("ldapsearch"),
}, async (t) => {
  await using answers = await startSmtpServer();
  const port = await freePort();
  const config = `${panelConfig}language: en
mail: { server: 127.0.0.1, port: ${answers.port}, encryption: none, sender: print@school.example }
mailToPrint: { address: documents@school.example, listen: "127.0.0.1:${port}", trustedService: mx, trustedRelays: [127.0.0.1] }
`;
  const { box } = await startHall(t, { box: { config } });
  const { client } = box;
  await client.call("PATCH /api/v1/users/{login}", {
    params,
    body: { email, suspension: { reason: "Flyers" } },
  });

  await tapCard(box, "C0FFEE");
  await waitForScreen(box, sentence);

  /** Prints, and returns what the client then reads of its job. */
  const print = async (path: string): Promise<string | undefined> => {
    const address = `${box.ready.ipp}/${path}`;
    const number = await printJob(address, onePagePdf(), "amelie", path);
    const { jobs } = await sendIpp(portOf(address), {
      code: operations.getJobAttributes,
      printer: new URL(address).pathname,
      user: "amelie",
      operation: [integerValue("job-id", number)],
    });
    return textOf(jobs[0], "job-state-message");
  };
  for (const mode of ["pull", "direct", "tracked"] as const) {
    await client.call("PUT /api/v1/queues/{queue}", {
      params: { queue: mode },
      body: { mode, printers: ["hall"] },
    });
    const { token } = await client.call("POST /api/v1/users/{login}/queue-tokens", {
      params,
      body: { queue: mode },
    });
    assert.match((await print(`${mode}/${token}`)) ?? "", sentence, mode);
  }
  assert.doesNotMatch((await print("tracked")) ?? "", /Flyers/, "a mere name");
  await until("the direct and the two tracked jobs to be refused", async () => {
    const rows = await box.rows();
    return rows.filter((row) => row.kind === "attempt" && row.refusal?.refused === "account-suspended")[2];
  });

  await createTransport({ host: documentsMailHost(box), port, ignoreTLS: true }).sendMail({
    envelope: { from: email, to: "documents@school.example" },
    raw: mailWith(attachedPart("Essay.pdf", "application/pdf", Buffer.from(onePagePdf())), {
      fields: ["Authentication-Results: mx; dmarc=pass header.from=school.example"],
    }),
  });
  assert.match((await simpleParser((await answers.mail()).text)).text ?? "", sentence);

  await addCopier(box);
  const refused = await (await connectPanel(box)).panel.showCard("C0FFEE");
  assert.equal(refused.code, 49);
  assert.match(refused.error, sentence);

  assert.deepEqual(
    [await fetchEndedJobs(box), (await fetchHeldJobs(box)).length, (await fetchUser(box)).balance],
    [[], 5, 50_000],
  );
  assert.ok(!JSON.stringify(await box.rows()).includes("Flyers"));
  await client.call("PATCH /api/v1/users/{login}", { params, body: { suspension: null } });
  await returnToIdleScreen(box);
  await releaseWithCard(box);
  await waitForEndedJobs(box);
});
