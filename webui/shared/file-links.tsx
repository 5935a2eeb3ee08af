// Links to files that the box writes in the page's language. A plain link would ask in the browser's language.
import { Group } from "@mantine/core";
import type { MouseEvent } from "react";
import { useAction } from "./actions.ts";
import { DownloadLink } from "./buttons.tsx";
import { downloadBlob, fetchFile } from "./download.ts";
import { ProblemNotice } from "./layout/states.tsx";

/**
 * `linkTo` gives the properties of such a link. If the box asks for re-authentication first, the user is asked
 * for it.
 */
export function useFileLinks() {
  const { mutate, error, isPending, variables } = useAction((url: string) => fetchFile(url), {
    onSuccess: ({ name, content }) => downloadBlob(name, content),
    refetch: false,
  });
  const linkTo = (href: string) => ({
    href,
    onClick: (event: MouseEvent): void => {
      event.preventDefault();
      mutate(href);
    },
  });
  return { linkTo, error, pendingUrl: isPending ? variables : undefined };
}

export function FileButton({ href, children }: { readonly href: string; readonly children: string }) {
  const { linkTo, error, pendingUrl } = useFileLinks();
  return (
    <Group gap="xs">
      <DownloadLink {...linkTo(href)} loading={pendingUrl !== undefined}>
        {children}
      </DownloadLink>
      <ProblemNotice error={error} />
    </Group>
  );
}
