// Runs SimpleSAMLphp and LemonLDAP::NG from Debian's packages on loopback, each with settings in a folder of its own.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { promisify } from "node:util";
import { freePort } from "#test/fakes/free-port.ts";
import { needsPackages } from "#test/setup/debian.ts";
import { newDirectory, removeDirectory, until } from "../support/box-process.ts";

export const run = promisify(execFile);

/** Too large for every run, so only sweeps install them. */
const packages = [
  "simplesamlphp",
  "php-cli",
  "php-xml",
  "php-mbstring",
  "liblemonldap-ng-portal-perl",
  "liblasso-perl",
  "libemail-sender-perl",
  "libgd-securityimage-perl",
  "libglib-perl",
  "libimage-magick-perl",
  "libio-string-perl",
  "libmime-tools-perl",
  "libunicode-string-perl",
  "libstring-random-perl",
  "libxml-libxml-perl",
  "libxml-simple-perl",
  "xmlsec1",
];

/** Installs the providers where it can, and returns a reason to skip if some are still missing. */
export const needsDebianProviders = (): string | false => needsPackages(packages);

export async function newFolder(t: TestContext): Promise<string> {
  const folder = await newDirectory();
  t.after(() => removeDirectory(folder));
  return folder;
}

/** Writes `NAME.key` and `NAME.crt`, and returns their texts. */
export async function makeKey(folder: string, name: string): Promise<{ key: string; certificate: string }> {
  const [key, certificate] = [join(folder, `${name}.key`), join(folder, `${name}.crt`)];
  const request = "req -x509 -newkey rsa:2048 -nodes -days 2 -subj".split(" ");
  await run("openssl", [...request, `/CN=${name}`, "-keyout", key, "-out", certificate]);
  return { key: await readFile(key, "utf8"), certificate: await readFile(certificate, "utf8") };
}

async function serve(
  t: TestContext,
  [program = "", ...args]: readonly string[],
  address: string,
  env: object,
): Promise<void> {
  const child = spawn(program, args, {
    env: { ...process.env, ...env },
    stdio: "ignore",
  });
  const exited = once(child, "exit");
  t.after(async () => {
    child.kill();
    await exited;
  });
  await until(`${program} to listen`, () => fetch(address, { redirect: "manual" }).catch(() => undefined));
}

/** `people` maps each login to its attributes. Every password is "secret". */
export async function startSimpleSamlPhp(t: TestContext, people: Readonly<Record<string, object>>) {
  const folder = await newFolder(t);
  const host = `127.0.0.1:${await freePort()}`;
  const address = `http://${host}/`;
  const writePhp = (name: string, variable: string, value: object): Promise<void> =>
    writeFile(
      join(folder, `${name}.php`),
      `<?php $${variable} = json_decode('${JSON.stringify(value)}', true);`,
    );
  const folders = [
    "certdir",
    "loggingdir",
    "datadir",
    "tempdir",
    "metadatadir",
    "session.phpsession.savepath",
  ];
  await writePhp("config", "config", {
    ...Object.fromEntries(folders.map((setting) => [setting, folder])),
    baseurlpath: address,
    secretsalt: "a salt",
    "auth.adminpassword": "unused",
    "admin.checkforupdates": false,
    timezone: "UTC",
    "logging.handler": "stderr",
    "enable.saml20-idp": true,
    "module.enable": { exampleauth: true },
    "session.cookie.secure": false,
    "metadata.sources": [{ type: "flatfile" }, { type: "xml", file: join(folder, "service.xml") }],
  });
  const accounts = Object.entries(people).map(([login, attributes]) => [`${login}:secret`, attributes]);
  await writePhp("authsources", "config", {
    people: { 0: "exampleauth:UserPass", ...Object.fromEntries(accounts) },
  });
  const entity = `${address}saml2/idp/metadata.php`;
  /** Sets the provider's options. `key` names the key that it signs with, which is made if it is new. */
  const configure = async (options: object, key = "first"): Promise<void> => {
    if (!existsSync(join(folder, `${key}.key`))) await makeKey(folder, key);
    const hosted = {
      host: "__DEFAULT__",
      privatekey: `${key}.key`,
      certificate: `${key}.crt`,
      auth: "people",
    };
    await writePhp("saml20-idp-hosted", "metadata", { [entity]: { ...hosted, ...options } });
  };
  const register = (metadata: string): Promise<void> => writeFile(join(folder, "service.xml"), metadata);
  await configure({});
  await register('<EntitiesDescriptor xmlns="urn:oasis:names:tc:SAML:2.0:metadata"/>');
  const php = [
    "php",
    "-d",
    "error_reporting=1",
    "-d",
    "opcache.enable=0",
    "-S",
    host,
    "-t",
    "/usr/share/simplesamlphp/www",
  ];
  await serve(t, php, address, { SIMPLESAMLPHP_CONFIG_DIR: folder });
  return { address, entity, configure, register };
}

/**
 * Starts the portal with Debian's first configuration and its demonstration users, such as dwho, whose password is
 * their login. `settings` is what an administrator adds in the manager.
 */
export async function startLemonLdap(t: TestContext, settings: object): Promise<string> {
  const folder = await newFolder(t);
  const host = `127.0.0.1:${await freePort()}`;
  const portal = `http://${host}/`;
  for (const name of ["conf", "sessions/lock", "psessions/lock", "cache", "notifications"])
    await mkdir(join(folder, name), { recursive: true });
  const moved = async (path: string): Promise<string> =>
    (await readFile(path, "utf8")).replaceAll("/var/lib/lemonldap-ng", folder);
  const { key, certificate } = await makeKey(folder, "portal");
  const configuration = {
    ...JSON.parse(await moved("/var/lib/lemonldap-ng/conf/lmConf-1.json")),
    portal,
    domain: "127.0.0.1",
    samlServicePrivateKeySig: key,
    samlServicePublicKeySig: certificate,
    ...settings,
  };
  await writeFile(join(folder, "conf/lmConf-1.json"), JSON.stringify(configuration));
  await writeFile(join(folder, "settings.ini"), await moved("/etc/lemonldap-ng/lemonldap-ng.ini"));
  const plackup = [
    "plackup",
    "-E",
    "deployment",
    "--listen",
    host,
    "/usr/share/lemonldap-ng/portal/htdocs/index.psgi",
  ];
  await serve(t, plackup, portal, {
    LLNG_DEFAULTCONFFILE: join(folder, "settings.ini"),
    LLNG_DEFAULTLOGGER: "Lemonldap::NG::Common::Logger::Std",
  });
  return portal;
}
