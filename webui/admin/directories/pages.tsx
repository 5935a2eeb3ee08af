// Console pages for user sources: the directories and list files from which users are synced.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";
import { sourceUrl } from "../parts/urls.ts";

export const directoryPages: readonly ConsolePage[] = [
  {
    at: "/admin/sources",
    title: "admin.page.sources",
    permissions: ["people.import"],
    service: "directory",
    setUpWith: "people.import",
    help: "directories#sources",
    fixes: [
      {
        codes: [
          "source-awaits",
          "source-doubt",
          "source-entry-doubt",
          "source-problem",
          "source-secret-ends",
          "source-certificate-ends",
          "secret-exposed-source",
        ],
        label: "admin.fix.source",
        at: sourceUrl,
      },
    ],
    Page: lazySection(() => import("./sources.tsx").then((file) => file.SourcesPage)),
  },
];
