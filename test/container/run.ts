// `npm run test:container [-- ARCHIVE]`: runs the container's image with Podman and runc, in a network that leads
// nowhere. Without ARCHIVE it builds the image first.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { endFailuresWithSentence } from "#image/build-command.ts";
import { requirePackages } from "#image/host-packages.ts";
import { installEtcd } from "#test/setup/etcd.ts";
import { needsOwnNetwork } from "#test/setup/own-network.ts";
import { toolPath } from "#test/setup/tools.ts";
import { rerunInPrivateNetwork, serveNames } from "#test/vm/private-network.ts";
import { tryContainer } from "./steps.ts";

const buildImage = (): string =>
  execFileSync(process.execPath, [join(import.meta.dirname, "../../image/container-image.ts")], {
    encoding: "utf8",
    stdio: ["ignore", "pipe", 2],
  }).trim();

endFailuresWithSentence();
const [named] = parseArgs({ allowPositionals: true }).positionals;
if (named !== undefined && !existsSync(named)) throw new Error(`there is no archive ${named}`);
// Debian's runc would displace the one that Docker's own packages install.
const runtime = toolPath("runc") === undefined ? ["runc"] : [];
requirePackages("the container's test", [
  "cups",
  "cups-client",
  "curl",
  "dnsmasq-base",
  "iproute2",
  "podman",
  "skopeo",
  "umoci",
  ...runtime,
]);
const lacking = needsOwnNetwork() || installEtcd(console.log);
if (lacking) throw new Error(`the container's test cannot run: ${lacking}`);
const archive = resolve(named ?? buildImage());
rerunInPrivateNetwork([archive]);
serveNames();
try {
  await tryContainer(archive);
  console.log("everything works");
} catch (error) {
  console.error(error);
  process.exit(1);
}
