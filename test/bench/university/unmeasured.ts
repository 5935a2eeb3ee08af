// The routes that the benchmark does not measure, each with the reason.
import type { ShortName } from "./caller.ts";

const routesByReason: Readonly<Record<string, readonly ShortName[]>> = {
  "it searches the network, or asks its name servers": [
    "GET /discovery/printers",
    "POST /discovery/printers",
    "POST /network/trial",
    "POST /queues/zone/check",
  ],
  "it restarts the box, or changes its address or certificate": [
    "PUT /certificate",
    "DELETE /certificate",
    "PUT /certificate/acme",
    "POST /certificate/acme/order",
    "PUT /network",
    "POST /network/confirmation",
    "PUT /place",
    "POST /box/restart",
    "POST /update",
    "POST /restore",
    "DELETE /restore",
    "POST /restore/start",
    "POST /first-run/terminal",
  ],
  "the university's terminals stand in its settings file, and the box refuses to change those": [
    "POST /terminals/{terminal}/devices",
    "PATCH /terminals/{terminal}/devices/{device}",
    "DELETE /terminals/{terminal}/devices/{device}",
  ],
  "it needs a port for SNMP or for scanners that the university's settings do not name": [
    "POST /copiers/proposal",
    "PUT /scans/{scan}/owner",
    "POST /me/scans/{scan}/claim",
  ],
  "it watches one copier's counters for as long as somebody copies": ["POST /copiers/{copier}/trial"],
  "it needs a printer that counts wrongly, and the university's printers count right": [
    "PUT /jobs/{job}/approval",
    "DELETE /overruns/{job}",
  ],
  "it works once in the life of a box": ["POST /setup", "DELETE /box/disk/recovery-key"],
  "it founds or changes a cluster, and the university has one box": [
    "POST /cluster",
    "POST /cluster/tokens",
    "POST /cluster/membership",
    "DELETE /cluster/membership",
    "POST /cluster/boxes/{box}/vote",
    "DELETE /cluster/boxes/{box}/vote",
    "DELETE /cluster/boxes/{box}",
    "POST /cluster/boxes/{box}/passed-over",
    "DELETE /cluster/boxes/{box}/holdings",
    "POST /cluster/recovery",
    "POST /cluster/takeover",
    "POST /cluster/resumption",
    "POST /cluster/payments/{payment}/booking",
    "POST /cluster/payments/{payment}/dismissal",
    "POST /cluster/invitations",
    "DELETE /cluster/invitations/{name}",
  ],
  "it points the box at the public servers of Microsoft, Google or a browser's maker": [
    "PUT /mail/oauth",
    "DELETE /mail/oauth",
    "POST /mail/oauth/trial",
    "PUT /me/push",
    "DELETE /me/push",
  ],
};

export const unmeasuredRoutes: Readonly<Partial<Record<ShortName, string>>> = Object.fromEntries(
  Object.entries(routesByReason).flatMap(([reason, names]) => names.map((name) => [name, reason])),
);
