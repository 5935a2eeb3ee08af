// Mails the quote, the refusal and the readiness of print-room orders through a real Postfix.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hallConfig } from "#test/e2e/support/box-process.ts";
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
    body: { email: "amelie@school.example", language: "de" },
  });
  await client.call("PUT /api/v1/print-room", {
    body: { open: true, papers: [], bindings: [], place: "Raum 12", hours: "8 bis 17 Uhr" },
  });
  const amelie = await signIn(box, "amelie");
  const answer = async (pages: number, body: { price?: number; answer: string }): Promise<string> => {
    const { id: order } = await amelie("POST", "me/orders", { job: await sendThesis(box, pages), copies: 2 });
    await client.call("PUT /api/v1/orders/{order}/quote", { params: { order }, body });
    return order;
  };
  const order = await answer(1, { price: 1_000, answer: "Morgen fertig" });
  await answer(2, { answer: "Kein Papier" });
  await amelie("PUT", `me/orders/${order}`, { price: 1_000 });
  await client.call("PUT /api/v1/orders/{order}/state", { params: { order }, body: { state: "printed" } });
  for (const [subject, body] of [
    ["Ihr Angebot", /Bestellung Nr\. 1\s+Morgen fertig/],
    ["Die Druckerei kann", /Bestellung Nr\. 2/],
    ["Ihre Bestellung ist abholbereit", /Bestellung Nr\. 1\s+Raum 12\s+8 bis 17 Uhr/],
  ] as const)
    assert.match((await inbox.mail(({ text }) => text.includes(`Subject: ${subject}`))).text, body);
});
