// The "+" of the portal: files chosen here are on their way at once.
import { Button } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { type ChangeEvent, type ReactNode, useRef } from "react";
import type { MeView } from "../../daemon/features/people/routes/me.ts";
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
export const accepted = (formats: readonly string[] = []): string =>
  [always, ...formats.flatMap((format) => endings[format] ?? [])].join();

export interface FileChoice {
  /** Has to stay on the page while a person chooses, also when the button that opened it goes: the files come to this element. */
  readonly field: ReactNode;
  open(): void;
}

/** Lets a person choose files, and uploads them. */
export function useFileChoice(me: MeView | undefined): FileChoice {
  const client = useQueryClient();
  const input = useRef<HTMLInputElement>(null);
  const send = ({ currentTarget }: ChangeEvent<HTMLInputElement>): void => {
    add([...(currentTarget.files ?? [])], me?.documentBytes, client);
    currentTarget.value = ""; // the same file may be chosen again
  };
  return {
    field: (
      <input ref={input} type="file" multiple hidden accept={accepted(me?.documentFormats)} onChange={send} />
    ),
    open: () => input.current?.click(),
  };
}

/** `size`: large where the page has nothing else. */
export function SendButton({
  choice,
  size = "md",
}: {
  readonly choice: FileChoice;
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
