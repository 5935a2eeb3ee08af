// The routes that the benchmark does not measure, each with the reason.
import type { ShortName } from "./caller.ts";

const routesByReason: Readonly<Record<string, readonly ShortName[]>> = {
  "it searches the network, or asks its name servers": ["GET /discovery/printers", "POST /queues/zone/check"],
  "it waits for a card at a reader that is really plugged in": ["POST /discovery/card-readings"],
  "it restarts the box, or changes its address or certificate": [
    "PUT /certificate",
    "DELETE /certificate",
    "PUT /certificate/acme",
    "POST /certificate/acme/order",
    "PUT /network",
    "POST /network/confirmation",
    "PUT /place",
    "POST /box/restart",
    "POST /box/shutdown",
    "POST /box/disk/{id}/installation",
    "POST /update",
    "POST /update/all",
    "PATCH /update/all",
    "POST /restore",
    "DELETE /restore",
    "POST /restore/start",
  ],
  "it needs a person who pays at IZLY, and begins one payment as the portal does": [
    "POST /payment-contracts/{contract}/test-payment",
  ],
  "it needs the QR code of a locked copier, and reads only one visitor's account": [
    "GET /me/visit/copier",
    "POST /me/visit/copier",
    "POST /visits/receipt",
  ],
  "it needs the role of the print room, and reads one document as its owner's routes do": [
    "GET /orders/{order}/picture",
    "GET /orders/{order}/file",
  ],
  "it reads one document as the route of its picture does, and one price": [
    "GET /me/jobs/{job}/preview",
    "GET /kiosk/jobs/{job}/preview",
  ],
  "it reads only one visitor's account": [
    "GET /me/visit/receipt",
    "POST /visits/receipt/voucher",
    "POST /tills/{till}/vouchers",
  ],
  "it needs names that an earlier release left behind": ["DELETE /dangling-names"],
  "it needs boxes whose settings differ": ["POST /settings/choice"],
  "it waits for a sign-in by LDAP, for which the university's box has no port": [
    "POST /copiers/{copier}/panel/trial",
  ],
  "it writes one administrator's records, a few times in the life of a site": [
    "POST /me/recovery-code",
    "POST /recovery-code",
    "POST /recovery-code/stick",
    "POST /session/recovery",
  ],
  "it works once in the life of a box": [
    "POST /setup",
    "POST /setup/membership",
    "DELETE /box/disk/recovery-key",
  ],
  "it founds or changes a cluster, and the university has one box": [
    "POST /cluster",
    "PUT /cluster/cut-plan",
    "POST /cluster/tokens",
    "POST /cluster/membership",
    "DELETE /cluster/membership",
    "POST /cluster/boxes/{box}/vote",
    "DELETE /cluster/boxes/{box}/vote",
    "DELETE /cluster/boxes/{box}",
    "POST /cluster/boxes/{box}/passed-over",
    "DELETE /cluster/boxes/{box}/holdings",
    "POST /cluster/recovery",
    "POST /cluster/search",
    "POST /cluster/takeover",
    "POST /cluster/resumption",
    "POST /ledger/suspense/clearings",
    "POST /cluster/payments/{payment}/booking",
    "POST /cluster/payments/{payment}/dismissal",
    "POST /cluster/invitations",
    "DELETE /cluster/invitations/{name}",
  ],
  "it asks for a token at a fixed public address of Microsoft or Google": ["POST /mail/oauth/trial"],
};

export const unmeasuredRoutes: Readonly<Partial<Record<ShortName, string>>> = Object.fromEntries(
  Object.entries(routesByReason).flatMap(([reason, names]) => names.map((name) => [name, reason])),
);
