// The portal's "+" button, which uploads the chosen files immediately.
import { Button } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { type ChangeEvent, type ReactNode, useRef } from "react";
import type { MeView } from "#features/people/routes/me.ts";
import { useWords } from "#shared/languages/words.tsx";
import { queueUploads } from "./upload-queue.ts";

/** Formats that are always accepted: every box prints them, or the browser converts them first. */
const baseFormats = "application/pdf,image/*,.pdf,.jpg,.jpeg,.png";
/** File extensions by media type, because browsers do not recognise every type. */
const extensions: Readonly<Record<string, string>> = {
  "application/msword": ".doc,.xls,.ppt",
  "application/postscript": ".ps",
  "application/rtf": ".rtf",
  "application/vnd.ms-xpsdocument": ".xps,.oxps",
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
/** Builds a file input's `accept` attribute from the formats that the box supports. */
export const buildAcceptAttribute = (formats: readonly string[] = []): string =>
  [baseFormats, ...formats.flatMap((format) => extensions[format] ?? [])].join();

export interface FilePicker {
  /**
   * The hidden file input, which receives the chosen files. It must stay mounted while the browser's file
   * dialog is open, even if the upload button is gone.
   */
  readonly field: ReactNode;
  open(): void;
}

/** Lets the user pick files, and uploads them. `started` is called once the uploads have begun. */
export function useFilePicker(me: MeView | undefined, started?: () => void): FilePicker {
  const client = useQueryClient();
  const input = useRef<HTMLInputElement>(null);
  const send = ({ currentTarget }: ChangeEvent<HTMLInputElement>): void => {
    void queueUploads([...(currentTarget.files ?? [])], client);
    currentTarget.value = ""; // Reset the input, so that the same file can be picked again.
    started?.();
  };
  return {
    field: (
      <input
        ref={input}
        type="file"
        multiple
        hidden
        accept={buildAcceptAttribute(me?.documentFormats)}
        onChange={send}
      />
    ),
    open: () => input.current?.click(),
  };
}

/** Button that opens the file picker. Use size "lg" when the page is otherwise empty. */
export function UploadButton({
  choice,
  size = "md",
}: {
  readonly choice: FilePicker;
  readonly size?: "md" | "lg";
}) {
  const { say } = useWords();
  return (
    <Button
      onClick={choice.open}
      size={size}
      px="sm"
      flex="none"
      variant={size === "lg" ? "filled" : "light"}
      leftSection={<IconPlus size={20} aria-hidden />}
    >
      {say("portal.send.title")}
    </Button>
  );
}
