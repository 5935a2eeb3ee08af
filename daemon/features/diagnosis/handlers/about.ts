// What runs on this box, and which packages it is made of.
import own from "../../../../package.json" with { type: "json" };
import type { Handlers } from "../../../http/handler.ts";
import { printAddress } from "../../../runtime/addresses.ts";
import { nodeVersion } from "../../../runtime/machine.ts";
import { readDiskSpace } from "../disk-space.ts";
import { listInstalledPackages } from "../packages.ts";
import type { aboutRoutes } from "../routes/about.ts";
import type { DiagnosisContext } from "../service.ts";

export const aboutHandlers: Handlers<typeof aboutRoutes, DiagnosisContext> = {
  "GET /api/v1/about": async (context) => {
    const [{ ipp, ipps, ...status }, disk] = await Promise.all([
      context.status(),
      readDiskSpace(context.data),
    ]);
    return {
      ...status,
      ipp: printAddress(ipp),
      ...(ipps === undefined ? {} : { ipps: printAddress(ipps) }),
      license: own.license,
      node: nodeVersion,
      now: context.clock.now(),
      data: context.data,
      disk,
    };
  },

  "GET /api/v1/about/packages": async () => ({ packages: await listInstalledPackages() }),
};
