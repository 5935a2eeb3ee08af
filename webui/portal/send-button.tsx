// The "+" of the portal: files chosen here are on their way at once.
import { Button, FileButton } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import type { MeView } from "../../daemon/api/contract/people.ts";
import { useWords } from "../shared/words.tsx";
import { add } from "./sending.ts";

/** Printed by every box, or made into that by the page. */
const always = "application/pdf,image/*,.pdf,.jpg,.jpeg,.png";
/** File endings by format: browsers do not know them all by type. */
const endings: Readonly<Record<string, string>> = {
  "application/msword": ".doc,.xls,.ppt",
  "application/postscript": ".ps",
  "application/rtf": ".rtf",
  "application/vnd.oasis.opendocument.presentation": ".odp",
  "application/vnd.oasis.opendocument.spreadsheet": ".ods",
  "application/vnd.oasis.opendocument.text": ".odt",
  "application/vnd.openxmlformats-officedocument.presentationml.presentation": ".pptx",
  "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": ".xlsx",
  "application/vnd.openxmlformats-officedocument.wordprocessingml.document": ".docx",
  "image/heic": ".heic",
  "image/tiff": ".tif,.tiff",
  "text/plain": "text/plain,.txt,.log,.csv,.md",
};
/** Returns the `accept` attribute of a file field for the formats that the box takes. */
export const accepted = (formats: readonly string[] = []): string => [always, ...formats.flatMap((format) => endings[format] ?? [])].join();

/** Button that chooses files and uploads them. `size`: large where the page has nothing else. */
export function SendButton({ me, size = "md" }: { readonly me: MeView | undefined; readonly size?: "md" | "lg" }) {
  const { say } = useWords();
  const client = useQueryClient();
  return (
    <FileButton onChange={(files) => add(files, me?.documentBytes, client)} accept={accepted(me?.documentFormats)} multiple>
      {(props) => (
        <Button
          {...props}
          size={size}
          px="sm"
          flex="none"
          variant={size === "lg" ? "filled" : "light"}
          leftSection={<IconPlus size={20} aria-hidden />}
        >
          {say("portal.send.title")}
        </Button>
      )}
    </FileButton>
  );
}
