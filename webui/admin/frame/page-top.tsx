// Renders the top of every page: the slot for the page's title and buttons, and the tabs or the breadcrumbs.
import { Box } from "@mantine/core";
import { type ReactNode, useState } from "react";
import { useLocation } from "wouter";
import { useWords } from "#shared/languages/words.tsx";
import { findPlace, tabUrl } from "../pages.tsx";
import { Crumbs, HeadSlotContext } from "../parts/frame/page-head.tsx";
import { TabLinks } from "../parts/frame/tabs.tsx";
import { useShownMenu, useShownSegments } from "./shown-menu.ts";

export function PageTop({ children }: { readonly children: ReactNode }) {
  const { say } = useWords();
  const [path] = useLocation();
  const [element, setElement] = useState<HTMLElement | null>(null);
  const place = findPlace(path, useShownMenu());
  const segments = useShownSegments(place?.tab);
  // The page of a record, such as a user or a printer, renders its own title and breadcrumbs.
  if (place?.page.at !== path) return children;
  const { head, tab } = place;
  const isTab = segments.includes(place.page);
  const hasTabs = isTab && head.tabs.length > 1;
  const hasSegments = isTab && segments.length > 1;
  return (
    <HeadSlotContext value={{ element, title: hasTabs || hasSegments ? say(head.key) : undefined }}>
      {!isTab && (
        <Crumbs
          crumbs={[
            { at: tabUrl(head.tabs[0]), label: say(head.key) },
            ...(say(tab.key) === say(head.key) ? [] : [{ at: tabUrl(tab), label: say(tab.key) }]),
          ]}
        />
      )}
      <Box ref={setElement} mih={32} mb={hasTabs ? 4 : 16} />
      {hasTabs && (
        <TabLinks
          name={say(head.key)}
          tabs={head.tabs.map((each) => ({ at: tabUrl(each), label: say(each.key) }))}
          current={tabUrl(tab)}
        />
      )}
      {hasSegments && (
        <TabLinks
          name={say("page.segments")}
          tabs={segments.map(({ at, title, label = title }) => ({ at, label: say(label) }))}
          current={path}
          areSegments
        />
      )}
      {children}
    </HeadSlotContext>
  );
}
