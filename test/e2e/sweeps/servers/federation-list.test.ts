// Tests a real box with federations' lists that xmlsec1 has signed: long ones, and each way of signing. Also goes
// through the console's form and trial with SimpleSAMLphp as the chosen provider.

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { readSamlMetadata } from "#features/sign-in/providers/metadata-reader.ts";
import { systemClock } from "#runtime/clock.ts";
import {
  makeKey,
  needsDebianProviders,
  newFolder,
  run,
  startSimpleSamlPhp,
} from "#test/e2e/identity-providers/debian-providers.ts";
import { startNamedBox } from "#test/e2e/identity-providers/named-box.ts";
import { hallConfig } from "#test/e2e/support/box-process.ts";
import { openBrowser, openWindow } from "#test/e2e/support/browser/browser.ts";
import { openConsole } from "#test/e2e/support/browser/console.ts";
import { tab } from "#test/e2e/support/browser/portal-person.ts";
import { startHall } from "#test/e2e/support/hall.ts";
import { createJumpingClock } from "#test/e2e/support/jumping-clock.ts";
import { serveList } from "#test/fakes/sign-in/federation.ts";
import { describeSamlProvider } from "#test/fakes/sign-in/saml-provider.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";

const options = {
  skip: needsDebianProviders() || needs("openssl", "faketime", "chromium-headless-shell"),
  timeout: 480_000,
};
const metadata = "urn:oasis:names:tc:SAML:2.0:metadata";
const dsig = "http://www.w3.org/2000/09/xmldsig#";
const exclusive = "http://www.w3.org/2001/10/xml-exc-c14n#";
const issuer = "https://idp.school.example/idp/shibboleth";

/** A member with what canonical XML has rules for: namespaces, order of attributes, escapes, comments and CDATA. */
const memberOf = (n: number, certificate: string): string =>
  describeSamlProvider(`https://idp${n}.example/sso`, certificate).replace(
    "<md:IDPSSODescriptor",
    `<Extensions><!-- ${n} --><?note  kept ?><ui:UIInfo xmlns="" xmlns:z="urn:a" xmlns:a="urn:z" a:k="1" z:k='"&#9;\n' b="&lt;>">
<ui:DisplayName xml:lang="fr" xsi:type="xs:string">Université n° ${n} &amp; 学校 😀&#13;<![CDATA[<&>]]></ui:DisplayName><plain/>
${'<ui:Keywords xml:lang="en">research teaching</ui:Keywords>\r\n'.repeat(40)}<ui:Logo>${"A".repeat(3_000)}</ui:Logo></ui:UIInfo></Extensions>$&`,
  );

async function signWithXmlsec(
  folder: string,
  members: readonly string[],
  { method = exclusive, uri = "#list", prefixes = "" } = {},
): Promise<string> {
  const inclusive = prefixes && `<ec:InclusiveNamespaces xmlns:ec="${exclusive}" PrefixList="${prefixes}"/>`;
  const signature = `<ds:Signature xmlns:ds="${dsig}"><ds:SignedInfo>
<ds:CanonicalizationMethod Algorithm="${method}">${inclusive}</ds:CanonicalizationMethod>
<ds:SignatureMethod Algorithm="http://www.w3.org/2001/04/xmldsig-more#rsa-sha256"/><ds:Reference URI="${uri}"><ds:Transforms>
<ds:Transform Algorithm="${dsig}enveloped-signature"/><ds:Transform Algorithm="${method}">${inclusive}</ds:Transform></ds:Transforms>
<ds:DigestMethod Algorithm="http://www.w3.org/2001/04/xmlenc#sha256"/><ds:DigestValue/></ds:Reference></ds:SignedInfo><ds:SignatureValue/></ds:Signature>`;
  const [template, signed] = [join(folder, "template.xml"), join(folder, "signed.xml")];
  await writeFile(
    template,
    `<?xml version="1.0" encoding="UTF-8"?>\n<?xml-stylesheet href="list.xsl"?>
<EntitiesDescriptor xmlns="${metadata}" xmlns:ui="urn:oasis:names:tc:SAML:metadata:ui" xmlns:xs="urn:xs" xmlns:xsi="urn:xsi" validUntil="2999-01-01T00:00:00Z" ID="list">
${signature}\n${members.join("\n")}</EntitiesDescriptor><?after all?>`,
  );
  const key = [
    "--privkey-pem",
    join(folder, "federation.key"),
    "--id-attr:ID",
    `${metadata}:EntitiesDescriptor`,
  ];
  await run("xmlsec1", ["--sign", ...key, "--output", signed, template]);
  return readFile(signed, "utf8");
}

test("federation metadata is verified with each signature method", options, async (t) => {
  const folder = await newFolder(t);
  const { certificate } = await makeKey(folder, "federation");
  const members = [memberOf(1, certificate), describeSamlProvider(issuer, certificate)];
  for (const way of [
    {},
    { uri: "" },
    { method: `${exclusive}WithComments` },
    { prefixes: "xs #default unknown" },
    { method: "http://www.w3.org/TR/2001/REC-xml-c14n-20010315" },
  ]) {
    const list = await signWithXmlsec(folder, members, way);
    const read = await readSamlMetadata([list], { issuer, signers: certificate });
    assert.equal("problem" in read ? read.told : read.described.address, issuer, JSON.stringify(way));
  }
});

test(
  "federation metadata with 11,000 entities is read in little memory and refreshed automatically",
  options,
  async (t) => {
    const folder = await newFolder(t);
    const [{ certificate }, next] = [await makeKey(folder, "federation"), await makeKey(folder, "next")];
    const members = Array.from({ length: 11_000 }, (_, n) => memberOf(n, certificate));
    const list = await serveList(t);
    list.text = await signWithXmlsec(folder, [...members, describeSamlProvider(issuer, certificate)]);
    const clock = await createJumpingClock(t);
    const { box, set } = await startNamedBox(t, [], { env: clock.env });
    const readMiB = async (field: string): Promise<number> =>
      Number(new RegExp(`${field}:\\s+(\\d+)`).exec(await readFile(`/proc/${box.pid}/status`, "utf8"))?.[1]) /
      1024;
    const before = await readMiB("VmRSS");
    const signer = join(folder, "federation.crt");
    const began = performance.now();
    let isRead = false;
    const reading = set(
      "--kind",
      "saml",
      "--metadata",
      list.address,
      "--metadata-certificate",
      signer,
      "--issuer",
      issuer,
    ).finally(() => {
      isRead = true;
    });
    const waits: number[] = [];
    while (!isRead) {
      const asked = performance.now();
      await (await fetch(`${box.ready.http}/healthz`)).text();
      waits.push(performance.now() - asked);
      await systemClock.sleep(50);
    }
    await reading;
    const grownMiB = (await readMiB("VmHWM")) - before;
    const figures = {
      megabytes: Buffer.byteLength(list.text) / 1e6,
      seconds: (performance.now() - began) / 1000,
      grownMiB,
      medianWaitMs: waits.toSorted((a, b) => a - b)[waits.length >> 1],
      longestWaitMs: Math.max(...waits),
    };
    await writeFile(join(tmpdir(), "quoin-federation-list.json"), JSON.stringify(figures));
    assert.ok(grownMiB < 256, JSON.stringify(figures));

    list.text = await signWithXmlsec(folder, [
      memberOf(1, certificate),
      describeSamlProvider(issuer, next.certificate),
    ]);
    await clock.forward(box, 5 * 3600);
    await untilEqual(
      "the new key to be read",
      async () => {
        const { services } = await box.client.call("GET /api/v1/sign-in-services", {});
        return services[0]?.certificate;
      },
      next.certificate.trim(),
    );
  },
);

for (const size of ["desk", "phone"] as const)
  test(
    `on a ${size}, an administrator picks a SAML provider from a federation and tests it`,
    options,
    async (t) => {
      const folder = await newFolder(t);
      const { certificate } = await makeKey(folder, "federation");
      const idp = await startSimpleSamlPhp(t, {
        amelie: { uid: ["amelie"], isMemberOf: ["choir"] },
        odile: { uid: ["odile"] },
      });
      const own = (await (await fetch(idp.entity)).text()).replace(/<\?.*\?>/, "");
      const list = await serveList(t);
      list.text = await signWithXmlsec(folder, [memberOf(1, certificate), own]);
      const { box } = await startHall(t, { box: { config: `${hallConfig}names: [localhost]\n` } });
      const origin = box.ready.http.replace("127.0.0.1", "localhost");
      const named = { ...box, ready: { ...box.ready, http: origin } };
      const { page, picture, assertAccessible } = await openConsole(t, named, { size }, "/admin/sign-in");
      await page.getByRole("button", { name: say("fr", "services.add") }).click();
      const form = page.getByRole("dialog");
      await form.getByLabel(say("fr", "admin.name"), { exact: true }).fill("idp");
      for (const key of ["services.kind.saml", "services.metadata.source.list", "settings.advanced"] as const)
        await form.getByText(say("fr", key), { exact: true }).click();
      await form.getByLabel(say("fr", "services.metadata.list")).fill(list.address);
      await form.getByLabel(say("fr", "field.metadataCertificate")).fill(certificate);
      await form.getByLabel(say("fr", "services.issuer")).fill("universite");
      await form.getByLabel(say("fr", "services.domain")).fill("school.example");
      await form.getByLabel(say("fr", "services.groups")).fill("isMemberOf");
      await form.getByLabel(say("fr", "services.department")).fill("ou");
      await form.getByRole("button", { name: say("fr", "services.add") }).click();
      await form.getByText("https://idp1.example/sso").scrollIntoViewIfNeeded();
      await picture(`federation-suggestion-${size}`);
      await form.getByLabel(say("fr", "services.issuer")).fill(idp.entity);
      await form.getByRole("button", { name: say("fr", "services.add") }).click();
      await form.getByRole("button", { name: say("fr", "services.metadata.refresh") }).click();
      await picture(`federation-service-${size}`);
      await assertAccessible();
      await idp.register(await (await fetch(`${origin}/sign-in/idp/metadata`)).text());
      const logIn = async (at: typeof page, login: string): Promise<void> => {
        await at.locator("#username").fill(login);
        await at.locator("#password").fill("secret");
        await at.locator("#password").press("Enter");
      };
      await form.getByRole("link", { name: say("fr", "services.try") }).click();
      await logIn(page, "amelie");
      await page.getByText(say("fr", "advice.no-department", { value: "ou" })).waitFor();
      await picture(`federation-trial-${size}`);
      await assertAccessible();
      await page.getByRole("link", { name: say("fr", "services.trial.sign-out") }).click();
      await page.getByText(say("fr", "services.trial.sign-out.unsigned")).waitFor();

      await box.quoin("sign-in", "set", "idp", "--on");
      const portalLink = `${idp.address}saml2/idp/SSOService.php?spentityid=${origin}/sign-in/idp/metadata`;
      await page.goto(portalLink);
      await logIn(page, "amelie");
      await tab(page, "portal.account").waitFor();
      const { login } = await page.evaluate(
        async () => (await fetch("/api/v1/session")).json() as Promise<{ login: string }>,
      );
      assert.equal(login, "amelie", "not the administrator, whose session was still open");

      const shared = await openWindow(t, await openBrowser(t), { size });
      await shared.page.goto(portalLink);
      await logIn(shared.page, "amelie");
      await tab(shared.page, "portal.account").click();
      await shared.page
        .getByRole("button", { name: say("fr", "portal.leave") })
        .first()
        .click();
      await shared.page.getByRole("link", { name: /idp/ }).click();
      await shared.page.locator("#password").waitFor();
    },
  );
