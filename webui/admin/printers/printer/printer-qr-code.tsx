// QR code to stick on a printer: a phone's camera opens the portal with that printer chosen.
import { Button, Group, Stack, Text } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useRef } from "react";
import { statusQuery } from "#admin/parts/queries.ts";
import { downloadBlob } from "#shared/download.ts";
import { useWords } from "#shared/languages/words.tsx";
import { useLinkOrigin } from "#shared/layout/establishment-mark.tsx";
import Code from "#shared/qr-code.tsx";
import classes from "./printer-code.module.css";

/**
 * Returns the URL in a printer's QR code. A printed code never changes, so it identifies the printer but does
 * not prove that the user is standing at it.
 */
const printerCodeUrl = (origin: string, printer: string): string =>
  `${origin}/?${new URLSearchParams({ printer, code: "" })}`;

export function PrinterQrCode({ name }: { readonly name: string }) {
  const { say } = useWords();
  // The address in this browser, such as localhost, may lead no phone to the box.
  const { data: status } = useQuery(statusQuery);
  const origin = useLinkOrigin(status?.https ?? status?.http ?? "");
  const drawing = useRef<HTMLDivElement>(null);
  const downloadSvg = (): void => {
    const svg = drawing.current?.querySelector("svg");
    if (!svg) return;
    svg.setAttribute("xmlns", "http://www.w3.org/2000/svg");
    downloadBlob(`${name}.svg`, new Blob([svg.outerHTML], { type: "image/svg+xml" }));
  };
  if (origin === "") return null;
  return (
    <Group wrap="nowrap">
      <div ref={drawing}>
        <Code
          className={classes.code}
          text={printerCodeUrl(origin, name)}
          label={say("admin.printer.code")}
        />
      </div>
      <Stack gap="xs" align="flex-start">
        <Text size="sm">{say("admin.printer.code.hint")}</Text>
        <Button variant="default" leftSection={<IconDownload aria-hidden />} onClick={downloadSvg}>
          {say("admin.printer.code.take")}
        </Button>
      </Stack>
    </Group>
  );
}
