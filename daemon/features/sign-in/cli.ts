// Commands `sign-in` (external sign-in services), `sign-out`, `lock`, `recovery-code` and `second-factor`.
import { readFile } from "node:fs/promises";
import { choice, command, flag, noun, text } from "#cli/declare.ts";
import { promptLine, splitWords } from "#cli/input.ts";
import { providerKinds } from "#domain/access/identity-provider.ts";
import { isUserLock, lockKinds } from "#domain/access/sign-in-lockout.ts";
import { defined } from "#domain/defined.ts";

const signInServiceCommands = noun("sign-in", [
  command("unlink <login>", {
    route: "DELETE /api/v1/users/{login}/sign-in-services",
    done: "services.unlinked",
  }),
  command("set <service>", {
    options: {
      kind: choice(providerKinds, "cli.option.kind").with({ type: "string" }),
      address: text("cli.option.address"),
      client: text("cli.option.client"),
      "secret-stdin": flag("cli.option.secret-stdin"),
      metadata: text("cli.option.metadata"),
      title: text("cli.option.service-title"),
      attribute: text("cli.option.attribute"),
      finds: choice(["login", "email"], "cli.option.finds").with({ type: "string" }),
      domain: text("cli.option.domain"),
      adds: flag("cli.option.adds").as("addsPeople"),
      operators: flag("cli.option.operators").as("forOperators"),
      on: flag("cli.option.on").as("offered"),
      "metadata-certificate": text("cli.option.metadata-certificate"),
      issuer: text("cli.option.issuer"),
      "sign-out": text("cli.option.sign-out"),
      "sign-requests": flag("cli.option.sign-requests").as("signsRequests"),
      fence: flag("cli.option.fence").as("fenced"),
      "other-domains": text("cli.option.other-domains").parse(splitWords),
      "groups-attribute": text("cli.option.groups-attribute"),
      "department-attribute": text("cli.option.department-attribute"),
    },
    route: "PUT /api/v1/sign-in-services/{service}",
    input: async ({ metadata, metadataCertificate, secretStdin, ...settings }, context) => ({
      ...settings,
      ...(await readMetadataOptions(metadata, metadataCertificate)),
      secret: secretStdin ? await promptLine(context, context.say("services.secret")) : undefined,
    }),
    done: "cli.sign-in-set",
    show: ({ say }, { register, kind }) => [
      register && say("cli.sign-in.register", { address: register.answer }),
      register && kind === "saml" && say("cli.sign-in.metadata", { address: register.entity }),
    ],
  }),
  command("refresh <service>", {
    route: "POST /api/v1/sign-in-services/{service}/refresh",
    done: "cli.sign-in-refreshed",
  }),
  command("list", {
    route: "GET /api/v1/sign-in-services",
    show: ({ say, list }, { services }) =>
      list(services, "cli.no-sign-in", [
        ["admin.name", "name"],
        ["services.kind", ({ kind }) => say(`services.kind.${kind}`)],
        ["services.address", "address"],
        [
          "services.state",
          ({ offered, problem }) =>
            say(problem ? "services.failing" : offered ? "services.on" : "services.off"),
        ],
      ]),
  }),
  command("remove <service>", {
    route: "DELETE /api/v1/sign-in-services/{service}",
    rehearsable: true,
    done: "cli.sign-in-removed",
  }),
]);

/** An address is read by the box, and a file here. An empty value removes the address or the certificate. */
async function readMetadataOptions(metadata: string | undefined, certificate: string | undefined) {
  const isAddress = metadata === undefined || /^(https?:\/\/|$)/i.test(metadata);
  return defined({
    metadataAddress: isAddress ? metadata : undefined,
    metadata: isAddress ? undefined : await readFile(metadata, "utf8"),
    metadataCertificate: certificate && (await readFile(certificate, "utf8")),
  });
}

export const signInCommands = [
  signInServiceCommands,
  command("sign-out <login>", { route: "DELETE /api/v1/users/{login}/browsers", done: "sessions.ended" }),
  noun("lock", [
    command("list", {
      route: "GET /api/v1/locks",
      show: ({ say, list }, { locks }) =>
        list(locks, "locks.none", [
          ["admin.name", "name"],
          ["locks.kind", "kind"],
          ["locks.what", ({ kind }) => say(`locks.kind.${kind}`)],
          ["locks.until", { date: "until" }],
        ]),
    }),
    command("lift <name>", {
      options: { kind: choice(lockKinds, "cli.option.lock-kind") },
      async run({ client, say }, { name, kind: given }) {
        const listed = given ? [] : (await client.call("GET /api/v1/locks")).locks;
        const kinds = listed.filter((lock) => lock.name === name).map((lock) => lock.kind);
        const kind = given ?? kinds.find(isUserLock) ?? kinds[0];
        const value = await (kind === undefined || isUserLock(kind)
          ? client.call("DELETE /api/v1/users/{login}/locks", { params: { login: name } })
          : client.call("DELETE /api/v1/locks/{kind}/{name}", { params: { kind, name } }));
        return { value, lines: say("cli.lock-lifted", { name }) };
      },
    }),
  ]),
  noun("recovery-code", [
    command("show", {
      route: "GET /api/v1/recovery-code",
      show: ({ say, date }, { login, madeAt = 0 }) =>
        login === undefined ? say("doctor.recovery-code") : say("recovery.made", { login, at: date(madeAt) }),
    }),
    command("make <login>", {
      route: "POST /api/v1/recovery-code",
      show: ({ say }, { code }) => [code, say("recovery.keep")],
    }),
  ]),
  noun("second-factor", [
    command("remove <login>", {
      route: "DELETE /api/v1/users/{login}/second-factor",
      done: "cli.second-factor-removed",
    }),
  ]),
];
