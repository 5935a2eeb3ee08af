// Tests that a school on Microsoft 365 or Google sets up mail on the page or the command line, and that mail then
// goes and comes by OAuth. A real Dovecot plays their mail servers, with TLS.

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { startClouds } from "#test/fakes/clouds/clouds.ts";
import { printAddress, startMailHost } from "#test/fakes/clouds/mail-host.ts";
import { attachedPart, mailWith } from "#test/fixtures/mails.ts";
import { blankLast } from "#test/fixtures/pdf-bytes.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { fetchHeldJobs, startHallInOwnProcess } from "../support/hall.ts";

const skip = needs("chromium-headless-shell", "dovecot", "submission-login", "root", "openssl");
/** An automatic mail is marked as read without any question to a name server. */
const automaticMail = (id: string): Buffer =>
  Buffer.from(
    `From: a@school.example\r\nMessage-ID: <${id}@x>\r\nAuto-Submitted: auto-replied\r\n\r\nAway.\r\n`,
  );

test("mail is sent and received after connecting Microsoft 365 in the console, or Google from the CLI", {
  skip,
  timeout,
}, async (t) => {
  await using clouds = await startClouds();
  await using host = await startMailHost(clouds, { tls: true });
  const { dovecot, relay } = host;
  const { box } = await startHallInOwnProcess(t);
  const { client } = box;
  const setSettings = (values: Record<string, string>) =>
    client.call("PATCH /api/v1/settings", { body: { values } });
  const useDovecot = (provider: string) =>
    setSettings({
      "mail.oauth.provider": provider,
      "mail.signIn": "oauth",
      "mail.server": "127.0.0.1",
      "mail.port": String(dovecot.submissionPort),
      "mailToPrint.signIn": "oauth",
      "mailToPrint.server": "127.0.0.1",
      "mailToPrint.port": String(dovecot.port),
    });
  const mailFindings = async (): Promise<string[]> =>
    (await client.call("GET /api/v1/findings", {})).findings.flatMap(({ code }) =>
      /^mail/.test(code) ? code : [],
    );
  const waitUntilRead = () => untilEqual("the mail to be read", () => dovecot.unread(), 0);
  await setSettings({ "network.proxy": clouds.proxy, "network.authority": clouds.tls.cert });
  await useDovecot("microsoft");
  await client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { email: "amelie@school.example" },
  });
  await dovecot.deliver(automaticMail("first"));

  const application = clouds.microsoft.identity.register();
  const { page, picture, assertAccessible } = await openConsole(t, box, {}, "/admin/mail");
  await page.getByRole("button", { name: "Connecter Microsoft 365" }).click();
  const form = page.getByRole("dialog", { name: "Microsoft 365" });
  await form.getByLabel("Boîte d'envoi des e-mails").fill(printAddress);
  await form.getByLabel("Boîte de réception des documents").fill(printAddress);
  await form.getByLabel("ID d'application (client)").fill(` ${application.clientId} `);
  await form.getByLabel("ID de l'annuaire (locataire)").fill(clouds.microsoft.tenant.id);
  await form.getByLabel("Valeur du secret").fill(application.secret);
  await form.getByLabel("ID d'objet de l'application d'entreprise").fill("1234-abcd");
  assert.match(
    await form.getByLabel("Commandes PowerShell").inputValue(),
    /^Add-MailboxPermission -Identity 'print@school.example' -User '1234-abcd' -AccessRights FullAccess$/m,
  );
  await picture("mail-microsoft-steps");
  await form.getByRole("button", { name: "Tester la connexion" }).click();
  await form
    .getByRole("status", { name: "Envoi" })
    .getByText("Microsoft refuse l'accès à cette boîte")
    .waitFor();
  await form.getByRole("button", { name: "Enregistrer" }).scrollIntoViewIfNeeded();
  await picture("mail-microsoft-refused");
  if (isSweep) await assertAccessible();
  application.mailboxes.push(printAddress);
  await form.getByRole("button", { name: "Tester la connexion" }).click();
  await form.getByText("Elle contient 1 e-mail non lu.").waitFor();
  assert.deepEqual([relay.mails.map(({ to }) => to), await dovecot.unread()], [[[printAddress]], 1]);
  await form.getByRole("button", { name: "Enregistrer" }).click();
  await form.waitFor({ state: "detached" });
  await waitUntilRead();
  assert.ok(
    !(await readFile(join(box.data, "settings.yaml"), "utf8")).includes(application.secret.slice(0, 20)),
  );
  assert.ok(!JSON.stringify(await client.call("GET /api/v1/mail", {})).includes(application.secret));

  // With the provider's verdict, no name server is asked about the sender.
  await page.getByRole("link", { name: "Ouvrir le réglage" }).click();
  const trusted = page.getByRole("textbox", { name: "Messagerie qui garantit l'expéditeur" });
  await trusted.fill("microsoft");
  await trusted.press("Enter");
  await trusted.waitFor({ state: "detached" });
  await page.goBack();
  const fields = ["X-MS-Exchange-Organization-AuthAs: Internal"];
  await dovecot.deliver(mailWith(attachedPart("Essay.pdf", "application/pdf", blankLast()), { fields }));
  // A change of the mailbox's settings starts the next poll.
  await setSettings({ "mailToPrint.trustedRelays": "192.0.2.25" });
  const answer = await relay.mail(({ to }) => to.includes("amelie@school.example"));
  assert.match(answer.text, /Essay\.pdf/);
  assert.deepEqual(
    (await fetchHeldJobs(box)).map(({ title }) => title),
    ["Essay.pdf"],
  );
  await waitUntilRead();
  await untilEqual(
    "an empty queue",
    async () => {
      const { mails } = await client.call("GET /api/v1/mail", {});
      return mails.length;
    },
    0,
  );

  application.secretExpired = true;
  clouds.microsoft.identity.expireTokens();
  await assert.rejects(
    client.call("POST /api/v1/mail/trial", { body: { to: "it@school.example" } }),
    /secret/,
  );
  // An ordinary box that sends by OAuth has the secret too, so it tests the mailbox itself.
  await page.getByRole("button", { name: "Tester la boîte" }).click();
  await page.getByRole("status").getByText("Le secret a expiré.").nth(1).waitFor();
  await picture("mail-secret-expired");
  assert.deepEqual(await mailFindings(), ["mail-stuck", "mailbox-unread"]);

  await box.quoin("mail", "disconnect");
  assert.ok(!(await mailFindings()).includes("mailbox-unread"));
  const { settings } = await client.call("GET /api/v1/settings", {});
  assert.equal(settings.find(({ name }) => name === "mailToPrint.trustedService")?.value, "");
  await useDovecot("google");
  await dovecot.deliver(automaticMail("second"));
  const account = clouds.google.identity.register({ delegatedScopes: ["https://mail.google.com/"] });
  const keyFile = join(box.data, "key.json");
  await writeFile(keyFile, account.keyFile);
  const connect = () =>
    box.quoin("mail", "google", "--key-file", keyFile, "--sender", printAddress, "--mailbox", printAddress);
  await assert.rejects(connect(), /ended with 1/);
  const { oauth } = await client.call("GET /api/v1/mail", {});
  assert.deepEqual([oauth?.hasSecret, oauth?.mailbox], [false, undefined], "Google has no such user yet");
  clouds.google.directory.addUser("print");
  await connect();
  await waitUntilRead();
  await box.quoin("mail", "test", "--to", "it@school.example");
  assert.deepEqual(relay.mails.at(-1)?.to, ["it@school.example"]);
  assert.deepEqual(await mailFindings(), []);
  await page.goto(new URL("/admin/mail?open=google", box.ready.http).href);
  await page.getByText("Une clé est enregistrée.").waitFor();
  await picture("mail-google-steps");
});
