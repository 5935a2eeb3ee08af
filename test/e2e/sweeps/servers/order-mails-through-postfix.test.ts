// Mails the quote, the refusal and the readiness of print-room orders through a real Postfix.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hallConfig, until } from "#test/e2e/support/box-process.ts";
import { password, signIn } from "#test/e2e/support/erased-person.ts";
import { sendThesis } from "#test/e2e/support/finish-fixture.ts";
import { startHall } from "#test/e2e/support/hall.ts";
import { startPostfix } from "#test/fakes/mail/postfix.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { needsPackages } from "#test/setup/debian.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("root") || needsPackages(["postfix"]);

test("an order's mails arrive in its owner's language, with its number, place and hours", {
  skip,
  timeout: 240_000,
}, async (t) => {
  await using inbox = await startSmtpServer();
  await using postfix = await startPostfix({ name: "mail.school.example", to: inbox });
  const mail = `server: 127.0.0.1, port: ${postfix.port}, encryption: none, sender: print@school.example`;
  const { box } = await startHall(t, { box: { config: `${hallConfig}mail: { ${mail}, anomalies: [] }\n` } });
  const { client } = box;
  const params = { login: "amelie" };
  await client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  await client.call("PATCH /api/v1/users/{login}", {
    params,
    body: { email: "amelie@school.example" },
  });
  await client.call("PUT /api/v1/print-room", {
    body: { open: true, papers: [], bindings: [], place: "Salle 12", hours: "De 8 h 30 au soir" },
  });
  const amelie = await signIn(box, "amelie");
  await amelie("PATCH", "me", { language: "de" });
  const answer = async (pages: number, body: { price?: number; answer: string }): Promise<string> => {
    const { id: order } = await amelie("POST", "me/orders", { job: await sendThesis(box, pages), copies: 2 });
    await client.call("PUT /api/v1/orders/{order}/quote", { params: { order }, body });
    return order;
  };
  const order = await answer(1, { price: 1_000, answer: "Pour demain" });
  await answer(2, { answer: "Plus de papier" });
  await amelie("PUT", `me/orders/${order}`, { price: 1_000 });
  await client.call("PUT /api/v1/orders/{order}/state", { params: { order }, body: { state: "printed" } });
  await until("three mails", async () => inbox.mails[2]);
  const texts = inbox.mails.map(({ text }) => text.replaceAll(/=\r?\n/g, ""));
  for (const expected of [
    /Subject: Ihr Angebot.*Bestellung Nr\. 1\s+Pour demain/s,
    /Subject: Die Druckerei kann.*Plus de papier.*Bestellung Nr\. 2/s,
    /Subject: Ihre Bestellung ist abholbereit.*Bestellung Nr\. 1\s+Salle 12\s+De 8 h 30 au soir/s,
  ])
    assert.equal(texts.filter((text) => expected.test(text)).length, 1, String(expected));
});
