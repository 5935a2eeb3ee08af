// Recipes for the routes that talk to another server. Each server is simulated on this machine.
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { simpleParser } from "mailparser";
import { createTransport } from "nodemailer";
import { logIn } from "#test/daemon/features/sign-in/sign-in-services-fixture.ts";
import { startScriptedLdap } from "#test/fakes/directories/scripted-ldap.ts";
import { startDovecot } from "#test/fakes/mail/dovecot.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { startNextcloud } from "#test/fakes/nextcloud.ts";
import { startCasServer } from "#test/fakes/sign-in/cas-server.ts";
import { startSamlProvider } from "#test/fakes/sign-in/saml-provider.ts";
import { startFileServer } from "#test/fakes/smbd.ts";
import { startWebdavServer } from "#test/fakes/webdav-server.ts";
import { onePagePdf } from "#test/fixtures/one-page.ts";
import { Caller } from "../caller.ts";
import { type Campus, signIn } from "../campus.ts";
import type { Recipe, RecipeInput, Recipes } from "../recipe.ts";
import { administrator, busiest, countTo, loginOf, password } from "../size.ts";
import { addPerson, changeSettings, newName, onceFor, signInNewPerson } from "./props.ts";

const addMailServer = onceFor(async (campus) => {
  const server = campus.servers.use(await startSmtpServer());
  await changeSettings(campus, {
    "mail.server": "127.0.0.1",
    "mail.port": String(server.port),
    "mail.encryption": "none",
    "mail.sender": "print@university.example",
    "registration.open": "true",
  });
  return server;
});

/** Waits for a mail to an address, and returns its text. */
async function readMail(campus: Campus, address: string): Promise<string> {
  const { text } = await (await addMailServer(campus)).mail(({ to }) => to.includes(address));
  return (await simpleParser(text)).text ?? "";
}

const mailLink: Recipe = async (campus) => {
  await addMailServer(campus);
  const { login } = await addPerson(campus);
  await campus.owner.call("POST /slips", { body: { logins: [login], by: "mail" } });
  const [, link] = /welcome#(\S+)/.exec(await readMail(campus, `${login}@university.example`)) ?? [];
  return { body: { link } };
};

const withMail =
  (input: RecipeInput): Recipe =>
  (campus) =>
    addMailServer(campus).then(() => input);

const startMailbox = onceFor(async ({ servers }) => servers.use(await startDovecot()));

async function addMailbox(
  campus: Campus,
  settings: Readonly<Record<string, string>> = {},
): Promise<RecipeInput> {
  const { port, user, password } = await startMailbox(campus);
  await changeSettings(campus, {
    "mailToPrint.address": "documents@university.example",
    "mailToPrint.server": "127.0.0.1",
    "mailToPrint.port": String(port),
    "mailToPrint.encryption": "none",
    "mailToPrint.user": user,
    "mailToPrint.password": password,
    ...settings,
  });
  return {};
}

/** A visitor mails a document, and gets a link. The site's mail service vouches for them, so no name server is asked. */
const mailAsVisitor = onceFor(async (campus) => {
  const [from, service] = ["zoe@home.example", "mx.university.example"];
  const { message } = await createTransport({ streamTransport: true, buffer: true }).sendMail({
    from,
    to: "documents@university.example",
    headers: { "Authentication-Results": `${service}; dmarc=pass header.from=home.example` },
    attachments: [{ filename: "letter.pdf", content: Buffer.from(onePagePdf()) }],
  });
  await addMailServer(campus);
  await (await startMailbox(campus)).deliver(message as Buffer);
  // The box reads its mailbox at once when these settings change.
  await addMailbox(campus, { "mailToPrint.visitors": "true", "mailToPrint.trustedService": service });
  const [, link] = /#visit=(\S+)/.exec(await readMail(campus, from)) ?? [];
  return { body: { link } };
});

/**
 * Has the mailbox read by OAuth. Nothing reaches Google: the box keeps a server that was chosen by hand, and it
 * cannot ask for a token with a secret that is no key.
 */
const addOAuthMailbox: Recipe = async (campus) => {
  const { port } = await startMailbox(campus);
  const setup = { provider: "google", secret: "no key", mailbox: "documents@university.example" };
  await changeSettings(campus, {
    "mail.oauth.provider": setup.provider,
    "mail.oauth.secret": setup.secret,
    "mailToPrint.address": setup.mailbox,
    "mailToPrint.server": "127.0.0.1",
    "mailToPrint.port": String(port),
    "mailToPrint.encryption": null,
    "mailToPrint.signIn": "oauth",
    "mailToPrint.user": setup.mailbox,
    "mailToPrint.password": null,
  });
  return {
    body: { ...setup, mailbox: "theses@university.example" },
    undo: () => campus.owner.call("DELETE /mail/oauth"),
  };
};

const endpoint = "https://push.services.mozilla.com/none";

/**
 * The box only stores a subscription. Nothing is sent to this one: its person gets no message, none could be
 * encrypted for its key, and it is removed at once.
 */
async function describeSubscription(campus: Campus): Promise<RecipeInput & { caller: Caller }> {
  const { caller } = await signInNewPerson(campus);
  const query = { endpoint };
  return {
    caller,
    body: { endpoint, key: "none", auth: "none" },
    undo: () => caller.call("DELETE /me/push", { query }),
  };
}

const startSyslogServer = onceFor(async ({ servers }) => {
  const socket = servers.use(createSocket("udp4"));
  await once(socket.bind(0, "127.0.0.1"), "listening");
  return { body: { try: "syslog", what: `udp://127.0.0.1:${socket.address().port}` } };
});

/** The box limits the registrations from one address, so this also lifts that lock. */
async function describeNewcomer(campus: Campus): Promise<{ body: { login: string; email: string } }> {
  await addMailServer(campus);
  const params = { kind: "registrations-of-address", name: "127.0.0.1" };
  await campus.owner.send("DELETE /locks/{kind}/{name}", { params });
  const login = newName(campus);
  return { body: { login, email: `${login}@university.example` } };
}

async function register(campus: Campus): Promise<RecipeInput> {
  const { body } = await describeNewcomer(campus);
  const caller = new Caller(campus.box, "browser");
  const { token } = await caller.call("POST /registration", { body: { ...body, name: "Newcomer" } });
  const [code] = /\b\d{6}\b/.exec(await readMail(campus, body.email)) ?? [];
  return { caller, body: { token, code } };
}

const startReceiver = onceFor(async ({ servers }) => {
  const server = createServer((request, response) => request.resume().on("end", () => response.end()));
  await once(servers.use(server).listen(0, "127.0.0.1"), "listening");
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, topics: ["jobs", "money"] };
});

/** Removes the earlier webhooks, so that they do not pile up. */
async function prepareWebhook(campus: Campus): Promise<RecipeInput> {
  const { webhooks } = await campus.owner.call("GET /webhooks");
  for (const { id } of webhooks) await campus.owner.call("DELETE /webhooks/{hook}", { params: { hook: id } });
  return { body: await startReceiver(campus) };
}

async function addWebhook(campus: Campus): Promise<{ params: { hook: string } }> {
  const { id } = await campus.owner.call("POST /webhooks", await prepareWebhook(campus));
  return { params: { hook: id } };
}

const addCas = onceFor(async ({ owner, servers }) => {
  const { address } = servers.adopt(await startCasServer({}), (server) => server.close());
  const params = { service: "school" };
  await owner.call("PUT /sign-in-services/{service}", {
    params,
    body: { kind: "cas", address, offered: true },
  });
  return params;
});

/** Sends a browser to the CAS server and back. */
async function visitCas(
  campus: Campus,
  caller: Caller,
  purpose: string,
  login: string,
): Promise<RecipeInput> {
  const params = await addCas(campus);
  const page = await caller.follow(`/sign-in/${params.service}?for=${purpose}`);
  const { pathname, search } = await logIn(page, "username", login);
  const { hash } = await caller.follow(pathname + search);
  return { caller, params, body: { proof: new URLSearchParams(hash.slice(1)).get("proof") } };
}

async function enterByCas(campus: Campus): Promise<RecipeInput & { caller: Caller }> {
  const caller = new Caller(campus.box, "browser");
  return { ...(await visitCas(campus, caller, "portal", loginOf(3))), caller };
}

const addSaml = onceFor(async ({ owner, servers }) => {
  const { address } = servers.adopt(await startSamlProvider({}), (server) => server.close());
  const params = { service: "federation" };
  const body = { kind: "saml", metadataAddress: `${address}/metadata` };
  await owner.call("PUT /sign-in-services/{service}", { params, body });
  return { params };
});

const addDirectory = onceFor(async ({ servers }) => {
  const base = "dc=university,dc=example";
  const people = countTo(10).map((n) => ({
    dn: `uid=${loginOf(n)},${base}`,
    uid: loginOf(n),
    entryUUID: `id-${n}`,
  }));
  const { address } = servers.use(await startScriptedLdap({ pages: [people] }));
  return { body: { directory: { address, base, preset: "openldap", startTls: false } } };
});

const addScanFolder = onceFor(async ({ owner, servers }) => {
  const { share, user } = servers.use(await startFileServer({ password }));
  await owner.call("PUT /scanning", { body: { folder: { path: share, user, password } } });
  return { body: { login: busiest } };
});

const addWebdavFolder = onceFor(async ({ owner, servers }) => {
  const { origin, account } = servers.use(await startWebdavServer());
  await owner.call("PUT /scanning", { body: { cloudServers: [origin] } });
  return { body: { folder: { kind: "webdav", url: origin, ...account } } };
});

const addCloud = onceFor(async (campus) => {
  const cloud = campus.servers.use(await startNextcloud());
  await writeFile(join(cloud.files, "thesis.pdf"), onePagePdf());
  await changeSettings(campus, { "clouds.nextcloud": cloud.address });
  return cloud;
});

const params = { cloud: "nextcloud" };
async function allowAtCloud(campus: Campus): Promise<RecipeInput> {
  const cloud = await addCloud(campus);
  const { page, ticket } = await campus.person.call("POST /me/clouds/{cloud}/sign-in", { params });
  cloud.allow(page);
  return { params, body: { ticket } };
}

const withPermission =
  (body: object): Recipe =>
  async (campus) => {
    await campus.person.call("POST /me/clouds/{cloud}/permission", await allowAtCloud(campus));
    return { params, body };
  };

export const serverRecipes: Recipes = {
  "POST /mail/trial": withMail({ body: { to: "it@university.example" } }),
  "POST /services/{name}/test": async (campus) => {
    await addMailServer(campus);
    return { params: { name: "mail" }, caller: await signIn(campus.box, administrator) };
  },
  "POST /mail/mailbox/trial": (campus) => addMailbox(campus),
  "PUT /mail/oauth": addOAuthMailbox,
  "DELETE /mail/oauth": addOAuthMailbox,
  "PUT /me/push": describeSubscription,
  "DELETE /me/push": async (campus) => {
    const { caller, ...input } = await describeSubscription(campus);
    await caller.call("PUT /me/push", input);
    return { caller, query: { endpoint } };
  },
  "POST /network/trial": startSyslogServer,
  "POST /report-mails/{mail}/send": onceFor(async (campus) => {
    await addMailServer(campus);
    const body = { report: "users", span: "month", as: "csv", to: ["administrator"] };
    return { params: { mail: (await campus.owner.call("POST /report-mails", { body })).id } };
  }),
  "POST /password-reset": async (campus) => {
    await addMailServer(campus);
    await campus.owner.send("DELETE /locks/{kind}/{name}", {
      params: { kind: "resets-of-address", name: "127.0.0.1" },
    });
    return { body: { login: newName(campus) } };
  },
  "POST /registration": describeNewcomer,
  "POST /registration/confirmation": register,
  "DELETE /locks/{kind}/{name}": async (campus) => {
    await register(campus);
    return { params: { kind: "registrations-of-address", name: "127.0.0.1" } };
  },
  "POST /webhooks": prepareWebhook,
  "DELETE /webhooks/{hook}": addWebhook,
  "POST /webhooks/{hook}/send": addWebhook,
  "POST /session/link": mailLink,
  "POST /visits/link": mailAsVisitor,
  "POST /session/entry": enterByCas,
  "POST /session/proof/entry": async (campus) => {
    const { caller, ...input } = await enterByCas(campus);
    await caller.call("POST /session/entry", input);
    return visitCas(campus, caller, "proof", loginOf(3));
  },
  "GET /sign-in-services/{service}/trial": async (campus) =>
    visitCas(campus, await signIn(campus.box, administrator), "trial", loginOf(3)),
  "POST /sign-in-services/{service}/refresh": addSaml,
  "POST /sources/trial": addDirectory,
  "POST /scanning/trial": addScanFolder,
  "PUT /me/scanning/cloud": addWebdavFolder,
  "POST /me/clouds/{cloud}/sign-in": (campus) => addCloud(campus).then(() => ({ params })),
  "POST /me/clouds/{cloud}/permission": allowAtCloud,
  "DELETE /me/clouds/{cloud}/permission": withPermission({}),
  "POST /me/clouds/{cloud}/folder": withPermission({ path: [] }),
  "POST /me/clouds/{cloud}/documents": withPermission({ path: ["thesis.pdf"] }),
};
