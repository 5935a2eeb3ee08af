// Drawer that shows one item, such as a printer or a queue, beside the list of all such items. The URL names
// the open item, so the link can be shared and survives a reload.
import { Button, type ButtonProps, Drawer, Group } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import type { ReactNode } from "react";
import { useSearchParams } from "wouter";
import { useAddressParams } from "#shared/address.ts";
import { useWords } from "#shared/languages/words.tsx";

interface AsideControls {
  /** The item that is open in the drawer, as the URL names it. */
  readonly open: string | undefined;
  /** The drawer shows the form that adds a new item. */
  readonly adding: boolean;
  readonly show: (record: string) => void;
  readonly add: () => void;
  readonly close: () => void;
  /** Returns the URL that opens an item in the drawer. */
  readonly addressOf: (record: string) => string;
}

/**
 * Reads from the URL which item is open in the drawer, or whether a new one is being added. Also returns
 * functions that change this. `keepsTab` is for a list in a tab of a record's page.
 */
export function useAside({ keepsTab = false } = {}): AsideControls {
  const [search, setSearch] = useSearchParams();
  const buildParams = (change: Record<string, string>) => withDrawer(search, change, keepsTab);
  return {
    open: search.get("open") ?? undefined,
    adding: search.has("add"),
    show: (record) => setSearch(buildParams({ open: record })),
    add: () => setSearch(buildParams({ add: "1" })),
    close: () => setSearch(buildParams({})),
    addressOf: (record) => `?${buildParams({ open: record })}`,
  };
}

function withDrawer(search: URLSearchParams | string, change: Record<string, string>, keepsTab = false) {
  const params = new URLSearchParams(search);
  for (const name of ["open", "add", "field", ...(keepsTab ? [] : ["tab"])]) params.delete(name);
  return new URLSearchParams([...params, ...Object.entries(change)]);
}

/** The URL that opens an item in the drawer of the page that is shown. */
export const drawerUrl = (open: string): string => `?${withDrawer(location.search, { open })}`;

const usualWidth = 520;

interface Props {
  readonly title: string;
  /** By default, the drawer is open while it has content. */
  readonly opened?: boolean;
  readonly close: () => void;
  readonly children: ReactNode;
  readonly side?: "left" | "right";
  readonly size?: number;
  /** A small button after the title. */
  readonly beside?: ReactNode;
  /** What the Escape key does instead of closing the drawer. */
  readonly onEscape?: (() => void) | undefined;
}

/** Drawer with a title, shown beside a list. It holds the details of one item of the list, or a form. */
export function Aside({
  title,
  close,
  children,
  opened = Boolean(children),
  side = "right",
  size = usualWidth,
  beside,
  onEscape,
}: Props) {
  const { say } = useWords();
  return (
    <Drawer.Root
      opened={opened}
      onClose={close}
      closeOnEscape={!onEscape}
      onKeyDown={({ key }) => key === "Escape" && onEscape?.()}
      position={side}
      size={size}
      transitionProps={{ duration: 120 }}
    >
      <Drawer.Overlay />
      <Drawer.Content bg="var(--quoin-card)">
        {/* Not Mantine's Drawer.Header, which would give the page a second header landmark. */}
        <Group gap="xs" wrap="nowrap" px="md" py="sm">
          <Drawer.Title fw={600} fz="lg" className="wraps">
            {title}
          </Drawer.Title>
          {beside}
          <Drawer.CloseButton ml="auto" aria-label={say("page.close")} />
        </Group>
        <Drawer.Body>{children}</Drawer.Body>
      </Drawer.Content>
    </Drawer.Root>
  );
}

interface AsideButtonProps extends Pick<ButtonProps, "variant" | "leftSection" | "mt" | "size"> {
  readonly label: string;
  /** The drawer's title, if it differs from the label. */
  readonly title?: string;
  readonly width?: number;
  /** Lets a link open the drawer, with this name in `?edit=`. */
  readonly name?: string;
  readonly children: ReactNode | ((close: () => void) => ReactNode);
}

/** A button with the drawer that it opens. */
export function AsideButton({
  label,
  title = label,
  width = usualWidth,
  name,
  children,
  ...button
}: AsideButtonProps) {
  const [isPressed, { open, close: release }] = useDisclosure(false);
  const { params, put } = useAddressParams();
  const isLinked = params.get("edit") === name;
  const close = isLinked ? () => put({ edit: "" }) : release;
  return (
    <>
      <Button variant="default" onClick={open} {...button}>
        {label}
      </Button>
      <Aside title={title} opened={isPressed || isLinked} close={close} size={width}>
        {typeof children === "function" ? children(close) : children}
      </Aside>
    </>
  );
}
