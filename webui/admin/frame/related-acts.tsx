// One quiet line under a tab, with the search's actions that people look for there but that stand elsewhere.
import { Anchor, Box } from "@mantine/core";
import { useState } from "react";
import { useLocation } from "wouter";
import { useAddressParams } from "../../shared/address.ts";
import { lazySection } from "../../shared/lazy-section.tsx";
import { useWords } from "../../shared/words.tsx";
import { listActs, listPersonActs } from "../find/places.ts";
import type { ActName } from "../find/vocabulary.ts";
import { listNamedPages } from "../pages.tsx";
import type { MenuTab } from "../parts/console-page.ts";
import { Aside } from "../parts/drawer.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { useHiddenTabs } from "../parts/tab-topics.ts";
import { accountUrl } from "../parts/urls.ts";
import classes from "./navigation.module.css";
import { PageLink } from "../../shared/links.tsx";

const PersonSelect = lazySection(() =>
  import("../parts/person-select.tsx").then((file) => file.PersonSelect),
);

const actsOfTab: Partial<Record<MenuTab["key"], readonly ActName[]>> = {
  "menu.documents": ["refund", "why", "keeping", "by-mail", "scanning"],
  "menu.by-place": ["alerts", "meters", "computers", "scanning", "coins"],
  "admin.page.queues": ["rule", "keeping", "by-mail"],
  "admin.page.everybody": ["unlock", "allowance", "new-year", "leavers", "library"],
  "admin.page.groups": ["groups", "allowance", "colour", "add-budget", "role"],
  "menu.arrivals": ["add-person", "groups", "guest", "close", "leavers", "library"],
  "admin.page.visitors": ["visits", "keeping", "prices", "refund"],
  "menu.group-cards": ["role", "limits", "rule", "delegate", "prices"],
  "admin.page.cash-desk": ["refund", "grant", "statement", "add-vouchers", "takings", "card"],
  "menu.prices": ["allowance", "colour", "rule"],
  "admin.page.budgets": ["allowance", "grant", "spending", "export"],
  "menu.payments": ["refund", "top-up", "online", "takings"],
  "admin.page.ledger": ["statement", "grant", "takings", "add-budget"],
  "menu.costs": ["remaining", "meters", "export", "takings"],
  "menu.report.takings": ["spending", "meters", "export"],
  "admin.page.establishment": ["role", "new-year", "prices", "visits"],
  "menu.services": ["alerts", "keeping", "role"],
  "admin.page.security": ["role", "password", "sign-in", "data", "audit", "backup"],
  "menu.advanced": ["backup", "update", "address", "https", "alerts", "keeping"],
};

export function RelatedActs({ tab }: { readonly tab: MenuTab }) {
  const { say } = useWords();
  const [, navigate] = useLocation();
  const { params, put } = useAddressParams();
  const may = usePermissions();
  const hidden = useHiddenTabs();
  // On a phone the links would take four rows, so a button unfolds them.
  const [unfolded, unfold] = useState<string>();
  const isUnfolded = unfolded === tab.key;
  const personActs = listPersonActs(may);
  const permitted = [
    ...listActs({ pages: listNamedPages(may), may }).filter(({ topic }) => !topic || !hidden.includes(topic)),
    ...personActs.map(({ name }) => ({ name, at: `?whose=${name}` })),
  ];
  const links = actsOfTab[tab.key]?.flatMap((name) => permitted.filter((act) => act.name === name));
  const asked = personActs.find(({ name }) => name === params.get("whose"));
  if (!links?.length) return null;
  return (
    <div className={classes.related}>
      <Box visibleFrom="sm">{say("find.also")}</Box>
      <Anchor
        component="button"
        type="button"
        hiddenFrom="sm"
        inherit
        aria-expanded={isUnfolded}
        onClick={() => unfold(isUnfolded ? undefined : tab.key)}
      >
        {say("find.also.more")}
      </Anchor>
      {links.map(({ name, at }) => (
        <PageLink key={name} href={at} inherit {...(!isUnfolded && { visibleFrom: "sm" })}>
          {say(`find.act.${name}`)}
        </PageLink>
      ))}
      <Aside title={asked ? say(`find.act.${asked.name}`) : ""} close={() => put({ whose: "" })}>
        {asked && (
          <PersonSelect
            label={say("find.who")}
            autoFocus
            chosen={undefined}
            choose={(login) => login && navigate(`${accountUrl(login)}?${asked.opens}`)}
          />
        )}
      </Aside>
    </div>
  );
}
