// Presents a panel's set-up, with what to type into the copier.

import { defined } from "#domain/defined.ts";
import { type Copier, controlOf } from "#domain/printers/copier.ts";
import { panelBase, panelBindNameOf } from "#domain/printers/copier-panel.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { completeView } from "#http/complete-view.ts";
import { pageAddress } from "#runtime/network/addresses.ts";
import { type Language, say } from "#words/index.ts";
import type { PanelView } from "../routes/panel.ts";
import type { CopiersContext } from "../service.ts";
import { makeForms, type PanelField, panelFields } from "./makes.ts";

/** Gives the box's own IP address, since the site's name may lead to any box of a cluster. */
function findOwnHost({ config: { listen } }: CopiersContext): string | undefined {
  const host = (listen.ldaps ?? listen.ldap)?.host;
  return host === "0.0.0.0" || host === "::" ? new URL(pageAddress("http://localhost", host)).hostname : host;
}

export function buildPanelView(
  context: CopiersContext,
  copier: Copier,
  language: Language,
  secret?: string,
): PanelView | Refusal {
  if (!copier.panel) return refuse("panel-off");
  const { make, cards, trial } = copier.panel;
  const { server, problem } =
    copier.box === context.box ? context.panels : { server: undefined, problem: "elsewhere" as const };
  const ldapsPort = server?.portOf("ldaps");
  const startTlsPort = server?.portOf("ldap");
  const { menus, labels, values: ownValues, more = {} } = makeForms[make];
  const switchedOn = labels.tls ? "On" : "SSL/TLS";
  const values: Record<PanelField, string | undefined> = {
    server: server && findOwnHost(context),
    port: (ldapsPort ?? startTlsPort)?.toString(),
    tls: startTlsPort && !ldapsPort ? "StartTLS" : switchedOn,
    method: "Simple",
    base: panelBase,
    bindName: panelBindNameOf(copier.name),
    secret,
    login: "uid",
    card: "cardNumber",
    name: "cn",
    mail: "mail",
    ...ownValues,
  };
  const fields = panelFields.map((field) => ({
    field,
    label: labels[field] ?? say(language, `panel.field.${field}`),
    ...defined({ value: values[field] }),
  }));
  const lastRequest = server?.known.lastRequestOf(copier.name);
  const view: PanelView = completeView({
    make,
    cards,
    control: controlOf(copier),
    menus,
    fields: [...fields, ...Object.entries(more).map(([label, value]) => ({ label, value }))],
    problem,
    ldapsPort,
    startTlsPort,
    secret,
    trial,
    lastRequest,
  });
  return view;
}
