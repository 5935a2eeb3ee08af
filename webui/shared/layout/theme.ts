// Mantine theme for all pages, light and dark, with one accent colour and the status colours.
import { createTheme, type MantineColorsTuple } from "@mantine/core";

const teal: MantineColorsTuple = [
  "#ecfbf8",
  "#d5f3ee",
  "#a8e6dd",
  "#76d8ca",
  "#4fcbb9",
  "#35b5a3",
  "#1f9486",
  "#0f766e",
  "#0b5f59",
  "#074843",
];

/** Blue-black shades: the text colour of the light theme and the backgrounds of the dark one. */
const ink: MantineColorsTuple = [
  "#e6e9ee",
  "#c3c9d3",
  "#9aa3b2",
  "#727d90",
  "#4d586c",
  "#39445a",
  "#2a3346",
  "#1d2433",
  "#151b27",
  "#0e131c",
];

/** The room between an open list and the edge of the screen. */
const padding = 8;

/**
 * A list or menu opens on the side where it has room, changes sides when a phone's keyboard takes that room, and
 * scrolls if neither side is high enough. The larger padding of `flip` lets it notice a list that `size` has shortened.
 */
const listProps = {
  preventPositionChangeWhenVisible: false,
  middlewares: { flip: { padding: padding + 1 }, shift: { padding, mainAxis: true }, size: { padding } },
};

export const theme = createTheme({
  primaryColor: "teal",
  primaryShade: 7,
  colors: { teal, dark: ink },
  autoContrast: true,
  defaultRadius: 8,
  fontFamily: "'Wider Space', 'Inter Variable', system-ui, sans-serif",
  fontFamilyMonospace: "ui-monospace, monospace",
  respectReducedMotion: true,
  cursorType: "pointer",
  focusRing: "auto",
  headings: { fontWeight: "650" },
  components: {
    Card: { defaultProps: { bg: "var(--quoin-card)" } },
    // Lists and menus are popovers too. A popover is laid out once before its place is known, and unless it is fixed,
    // that widens the page. A phone then zooms out, and the page jumps.
    Popover: {
      defaultProps: {
        floatingStrategy: "fixed",
        middlewares: { shift: { padding, crossAxis: true }, size: { padding } },
      },
    },
    Combobox: { defaultProps: { ...listProps, position: "bottom-start" } },
    Menu: { defaultProps: listProps },
    Tooltip: { defaultProps: { floatingStrategy: "fixed" } },
    // Older browsers lack the unit of Mantine's own offset.
    ModalRoot: { defaultProps: { yOffset: "5vh" } },
  },
  shadows: { xs: "none", sm: "0 1px 3px rgb(21 27 39 / 12%)", md: "0 1px 3px rgb(21 27 39 / 12%)" },
});

/**
 * Status tones for printers, boxes, devices and jobs, each with its own icon. `held` is for a job that waits
 * to be released, which is normal and so not shown as a warning.
 */
export type Tone = "ready" | "held" | "waiting" | "needs" | "cutoff" | "unknown";
export const toneColor: Readonly<Record<Tone, string>> = {
  ready: "green",
  held: "gray",
  waiting: "yellow",
  needs: "red",
  cutoff: "violet",
  unknown: "gray",
};
