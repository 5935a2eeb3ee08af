// Tests a box behind Squid, with a password and with TLS inspection. Squid passes everything on to the simulated
// clouds, and resolves no name itself.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chmod, mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { removeDirectory, until } from "#test/e2e/support/box-process.ts";
import { sizes } from "#test/e2e/support/browser/browser.ts";
import { openConsole } from "#test/e2e/support/browser/console.ts";
import { changeSettings, setUpWebFeatures, tryNetwork } from "#test/e2e/support/browser/proxy-buttons.ts";
import { startHallInOwnProcess } from "#test/e2e/support/hall.ts";
import { type Clouds, startClouds } from "#test/fakes/clouds/clouds.ts";
import { createCertificate, createSelfSigned } from "#test/fakes/clouds/self-signed.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { needsPackages } from "#test/setup/debian.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("openssl", "chromium-headless-shell") || needsPackages(["squid-openssl"]);
const password = 'p@ss: "/%41#é\\';
const filter = createCertificate("rsa", ["School filter"], {
  issuer: createSelfSigned("rsa", ["School root"]),
  isAuthority: true,
});

/** Returns the addresses of a port that tunnels and of one that inspects. Only the account `quoin` gets through. */
async function startSquid(t: TestContext, clouds: Clouds, method: "basic" | "ntlm") {
  // Squid gives up root, and must still reach its folder.
  const folder = await mkdtemp(`${tmpdir()}/quoin-squid-`);
  await chmod(folder, 0o777);
  const [tunnelling, inspecting] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  const hash = execFileSync("openssl", ["passwd", "-6", "-stdin"], { input: password });
  const helper = method === "basic" ? `basic_ncsa_auth ${folder}/accounts` : "ntlm_fake_auth";
  const files = {
    accounts: `quoin:${hash}pupil:${hash}`,
    "filter.pem": filter.cert + filter.key,
    "clouds.pem": clouds.tls.cert,
    conf: `http_port ${tunnelling}
http_port ${inspecting} ssl-bump tls-cert=${folder}/filter.pem generate-host-certificates=on
sslcrtd_program /usr/lib/squid/security_file_certgen
sslcrtd_children 1
tls_outgoing_options cafile=${folder}/clouds.pem
acl first at_step SslBump1
ssl_bump peek first
ssl_bump bump all
auth_param ${method} program /usr/lib/squid/${helper}
acl box proxy_auth quoin
http_access allow box
http_access deny all
cache_peer 127.0.0.1 parent ${clouds.proxy.split(":")[1]} 0 no-query no-digest no-netdb-exchange
never_direct allow all
dns_nameservers 127.0.0.1
visible_hostname squid.school.example
pinger_enable off
pid_filename none
access_log none
cache_log /dev/null
shutdown_lifetime 0 seconds
`,
  };
  for (const [name, text] of Object.entries(files)) {
    await writeFile(join(folder, name), text);
    await chmod(join(folder, name), 0o644);
  }
  const options = ["-N", "-d1", "-n", `quoin${process.pid}${method}`, "-f", join(folder, "conf")];
  const squid = spawn("/usr/sbin/squid", options, { stdio: ["ignore", "ignore", "pipe"] });
  const exited = once(squid, "exit");
  t.after(async () => {
    squid.kill();
    await exited;
    await removeDirectory(folder);
  });
  let log = "";
  squid.stderr.on("data", (chunk) => (log += chunk));
  await until("Squid's start", async () => /Accepting SSL bumped|FATAL/.exec(log)?.[0]);
  assert.doesNotMatch(log, /FATAL/);
  return { tunnelling, inspecting };
}

test("behind Squid, each refusal is named, and a directory is read with the password and the authority", {
  skip,
  timeout: 240_000,
}, async (t) => {
  await using clouds = await startClouds();
  const { box } = await startHallInOwnProcess(t, {
    box: { args: ["--https", `127.0.0.1:${await freePort()}`] },
  });
  const { tunnelling, inspecting } = await startSquid(t, clouds, "basic");
  const signIn = (proxy: string, user: string, typed = password) =>
    changeSettings(box, {
      "network.proxy": proxy,
      "network.proxyUser": user,
      "network.proxyPassword": typed,
    });
  const { directory, identity, tenant } = clouds.microsoft;
  const { clientId, secret } = identity.register();
  directory.addUser("nora");
  const source = { cloud: { preset: "entra", tenant: tenant.id, clientId }, password: secret } as const;
  const readDirectory = () => box.client.call("POST /api/v1/sources/trial", { body: source });
  await changeSettings(box, { "network.proxy": tunnelling, "network.authority": clouds.tls.cert });
  const assertOthersRefused = await setUpWebFeatures(box, "login.microsoftonline.com");
  const assertRefused = async (expected: RegExp): Promise<void> => {
    assert.match((await readDirectory()).problem?.sentence ?? "", expected);
    await assertOthersRefused(expected);
  };
  const assertWorks = async (proxy: string): Promise<void> => {
    assert.match(
      (await tryNetwork(box, "proxy", proxy)).sentence,
      /the box reaches login\.microsoftonline\.com/,
    );
    assert.equal((await readDirectory()).people.length, 1);
  };

  await assertRefused(/asks for an account and a password/);
  await signIn(tunnelling, "quoin", "wrong");
  await assertRefused(/refuses the account or its password/);
  await signIn(tunnelling, "pupil");
  await assertRefused(/The proxy blocks login\.microsoftonline\.com:443/);
  await signIn(tunnelling, "quoin");
  await assertWorks(tunnelling);

  await signIn(inspecting, "quoin");
  await assertRefused(/If the proxy inspects connections, add its authority/);
  await changeSettings(box, { "network.authority": filter.cert });
  await assertWorks(inspecting);
  await signIn(inspecting, "pupil");
  await assertRefused(/The proxy blocks login\.microsoftonline\.com:443/);
  await signIn((await startSquid(t, clouds, "ntlm")).tunnelling, "quoin");
  await assertRefused(/a sign-in that the box can't do \(NTLM\)/);

  const { page, picture, assertAccessible } = await openConsole(t, box, { language: "en" }, "/admin/network");
  await page.getByRole("link", { name: "Proxy to the internet" }).click();
  await page.getByRole("dialog").getByLabel("Proxy", { exact: true }).fill(inspecting);
  await page.getByLabel("Password at the proxy").fill(password);
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await page.goBack();
  await page.getByText(inspecting, { exact: true }).waitFor();
  await page.getByRole("button", { name: "Try it: Proxy" }).click();
  await page.getByText("the box reaches login.microsoftonline.com").waitFor();
  await assertAccessible();
  await picture("admin-network-proxy");
  await page.setViewportSize(sizes.phone);
  await page.getByRole("cell", { name: "login.microsoftonline.com" }).scrollIntoViewIfNeeded();
  await picture("admin-phone-network-hosts");
  assert.doesNotMatch(box.log(), /p@ss|cXVvaW46/);
});
