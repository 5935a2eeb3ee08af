// The API handlers of the diagnosis feature.

import { givesSlips } from "#domain/people/password-sources.ts";
import { describeTestResult, testNameOfBoxes, testPublicAddress } from "#features/network/index.ts";
import { dropDanglingNames } from "#http/dangling-names.ts";
import type { Handlers } from "#http/handler.ts";
import own from "#package.json" with { type: "json" };
import { finishInTurns } from "#runtime/event-loop.ts";
import { nodeVersion } from "#runtime/machine.ts";
import { printAddress } from "#runtime/network/addresses.ts";
import { listDestinationViews } from "./connections/destinations.ts";
import { testAuthority, testProxy } from "./connections/web-trials.ts";
import { readDiskSpace } from "./disk-space.ts";
import { listFindings } from "./findings.ts";
import { findLogLines, readLogPage } from "./log-search.ts";
import { listInstalledPackages } from "./packages.ts";
import type { routes } from "./routes.ts";
import type { DiagnosisContext } from "./service.ts";
import { listServices, listUnusedServices, testService } from "./services/service-list.ts";
import { listHiddenTabs } from "./services/tabs.ts";
import { buildStatusView } from "./status-view.ts";
import { packDiagnostics } from "./support-bundle.ts";

export const handlers: Handlers<typeof routes, DiagnosisContext> = {
  // What runs on this box, and which packages it is made of.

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

  // Searches the log, and hands out the bundle for support.

  "GET /api/v1/log": (context, { query }) => readLogPage(context, query),

  "GET /api/v1/log/lines": async function* (context, { query }) {
    for await (const line of findLogLines(context, query)) yield JSON.stringify(line);
  },

  "GET /api/v1/diagnostics": (context, { language }) => packDiagnostics(context, language),

  // List the services and test them.

  "GET /api/v1/services": async (context, { language }) => ({
    services: await listServices(context, language),
  }),

  "GET /api/v1/unused-services": (context) => ({
    names: listUnusedServices(context),
    hiddenTabs: listHiddenTabs(context),
    givesSlips: givesSlips(context.accounting.query({ name: "sources" })),
    holdsMoney: context.books.hasMoney() || context.accounting.query({ name: "holds-money" }),
  }),

  "POST /api/v1/services/{name}/test": (context, { params, body, by, language }) =>
    testService(context, params.name, by, language, body.card),

  // The box's outgoing connections.

  "GET /api/v1/network/hosts": async (context) => ({ hosts: await listDestinationViews(context) }),

  "POST /api/v1/network/trial": async (context, { body, language }) => {
    const { network } = context;
    const result = await {
      name: () => network.tryName(body.what, body.server),
      time: () => network.tryTime(body.what),
      proxy: () => testProxy(context, body.what),
      authority: () => testAuthority(context, body.what),
      syslog: () => network.trySyslog(body.what),
      "box-name": () => testNameOfBoxes(context, body.what),
      "public-address": () => testPublicAddress(context, body.what),
    }[body.try]();
    const results = [result].flat();
    const sentences = new Set(results.map((each) => describeTestResult(language, each)));
    return { ok: results.every(({ ok }) => ok), sentence: [...sentences].join(" ") };
  },

  // The box's status and the list of its problems.

  "GET /api/v1/status": async (context) => buildStatusView(context, await context.status()),

  "GET /api/v1/findings": async (context, { language }) => ({
    findings: await listFindings(context, language),
  }),

  "DELETE /api/v1/dangling-names": async (context, { by }) => {
    const dangling = await finishInTurns(context.accounting.query({ name: "dangling-names" }));
    return dropDanglingNames(
      context,
      dangling.filter(({ isNeeded }) => !isNeeded),
      by,
    );
  },
};
