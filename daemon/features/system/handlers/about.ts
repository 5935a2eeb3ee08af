// What runs on this box, and which packages it is made of.
import { statfs } from "node:fs/promises";
import { nodeVersion } from "../../../runtime/machine.ts";
import type { aboutRoutes } from "../routes/about.ts";
import type { Handlers } from "../../../http/handler.ts";
import { printAddress } from "../../../runtime/addresses.ts";
import own from "../../../../package.json" with { type: "json" };
import type { SystemContext } from "../service.ts";
import { installedPackages } from "../packages.ts";

export const aboutHandlers: Handlers<typeof aboutRoutes, SystemContext> = {
  "GET /api/v1/about": async (deps) => {
    const [{ ipp, ipps, ...status }, { bavail, blocks, bsize }] = await Promise.all([
      deps.status(),
      statfs(deps.data),
    ]);
    return {
      ...status,
      ipp: printAddress(ipp),
      ...(ipps === undefined ? {} : { ipps: printAddress(ipps) }),
      license: own.license,
      node: nodeVersion,
      now: deps.clock.now(),
      data: deps.data,
      disk: { free: bavail * bsize, total: blocks * bsize },
    };
  },

  "GET /api/v1/about/packages": async () => ({ packages: await installedPackages() }),
};
