// QR code to stick on a printer: a phone's camera opens the portal with that printer chosen.
import { Button, Group, Stack, Text } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useRef } from "react";
import Code from "../../shared/code.tsx";
import { save } from "../../shared/download.ts";
import { useWords } from "../../shared/words.tsx";
import classes from "./printer-code.module.css";

/** Returns the address in a printer's code. On paper it never changes: it says which printer, and not that its reader is there now. */
const addressOf = (printer: string): string =>
  `${location.origin}/?${new URLSearchParams({ printer, code: "" })}`;

export function PrinterCode({ name }: { readonly name: string }) {
  const { say } = useWords();
  const drawing = useRef<HTMLDivElement>(null);
  const take = (): void => {
    const svg = drawing.current?.querySelector("svg");
    if (!svg) return;
    svg.setAttribute("xmlns", "http://www.w3.org/2000/svg");
    save(`${name}.svg`, new Blob([svg.outerHTML], { type: "image/svg+xml" }));
  };
  return (
    <Group wrap="nowrap" align="center">
      <div ref={drawing}>
        <Code className={classes.code} text={addressOf(name)} label={say("admin.printer.code")} />
      </div>
      <Stack gap="xs" align="flex-start">
        <Text size="sm">{say("admin.printer.code.hint")}</Text>
        <Button variant="default" leftSection={<IconDownload size={18} aria-hidden />} onClick={take}>
          {say("admin.printer.code.take")}
        </Button>
      </Stack>
    </Group>
  );
}
