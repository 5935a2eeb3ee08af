// Queries about the establishment's name and logo, and about the first steps that it declined.

import type { OutsidePrinting } from "#domain/access/outside-printing.ts";
import { type ClientNetwork, findClientNetwork, openNetworks } from "#domain/access/place-networks.ts";
import type { PlainDeviceList } from "#domain/access/plain-device.ts";
import type { Establishment, Letterhead } from "#domain/boxes/establishment.ts";
import type { DeclinableStep } from "#domain/boxes/first-steps.ts";
import { defined } from "#domain/defined.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryTable } from "../query-table.ts";

export interface EstablishmentQueries {
  /** What a client at this IP address may do. */
  "client-network": { input: { address: string }; answer: ClientNetwork };
  "public-address": { input: object; answer: string | undefined };
  "plain-devices": { input: object; answer: PlainDeviceList };
  /** Undefined unless personal addresses print from any network. */
  "outside-printing": { input: object; answer: OutsidePrinting | undefined };
  "declined-steps": { input: object; answer: readonly DeclinableStep[] };
  /** Undefined until an administrator has named or described the establishment. */
  establishment: { input: object; answer: Establishment | undefined };
  /** The name together with the logo's picture. Undefined while there is no name. */
  letterhead: { input: object; answer: Letterhead | undefined };
}

export const establishmentQueries: QueryTable<EstablishmentQueries> = {
  establishment: { answer: (state) => state.get(keys.establishment), scope: "unscoped" },
  "client-network": {
    answer: (state, { address }) =>
      findClientNetwork(state.get(keys.establishment)?.networks ?? openNetworks, address),
    scope: "unscoped",
  },
  "public-address": {
    answer: (state) => state.get(keys.establishment)?.publicAddress || undefined,
    scope: "unscoped",
  },
  "plain-devices": { answer: (state) => state.get(keys.plainDevices) ?? {}, scope: "unscoped" },
  "outside-printing": { answer: readOutsidePrinting, scope: "unscoped" },
  "declined-steps": { answer: (state) => state.get(keys.declinedSteps) ?? [], scope: "unscoped" },
  letterhead: { answer: readLetterhead, scope: "unscoped" },
};

function readOutsidePrinting(state: StateReader): OutsidePrinting | undefined {
  const { publicAddress: pages, outsidePrintPort: port } = state.get(keys.establishment) ?? {};
  return pages && port ? { host: new URL(pages).hostname, port, pages } : undefined;
}

function readLetterhead(state: StateReader): Letterhead | undefined {
  const establishment = state.get(keys.establishment);
  if (establishment?.name === undefined) return undefined;
  const { name, subtitle, logo } = establishment;
  const png = state.get(keys.logo);
  return { name, ...defined({ subtitle, logo: logo && png ? { ...logo, png } : undefined }) };
}
