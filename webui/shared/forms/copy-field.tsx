// Read-only field with a copy button.
import { Button, Group, Textarea, TextInput } from "@mantine/core";
import { type FocusEvent, useEffect, useRef, useState } from "react";
import { useWords } from "../languages/words.tsx";

interface Props {
  readonly label: string;
  readonly value: string;
  /** Use a multi-line monospace field, as for shell commands. */
  readonly long?: boolean;
  /** Copies the value as the field appears. A browser allows that only shortly after a click. */
  readonly copiesAtOnce?: boolean;
}

export function CopyField({ label, value, long = false, copiesAtOnce = false }: Props) {
  const { say } = useWords();
  const inputRef = useRef<HTMLInputElement>(null);
  const textareaRef = useRef<HTMLTextAreaElement>(null);
  const [copied, setCopied] = useState(false);
  const copy = (): void => {
    (inputRef.current ?? textareaRef.current)?.select();
    // Use the deprecated execCommand, because the Clipboard API is unavailable on pages without TLS.
    setCopied(document.execCommand("copy"));
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: copies once, not after every render
  useEffect(() => {
    if (copiesAtOnce) copy();
  }, [copiesAtOnce]);
  const fieldProps = {
    flex: long ? "1 1 320px" : 1,
    label,
    value,
    readOnly: true,
    onFocus: (event: FocusEvent<HTMLInputElement | HTMLTextAreaElement>) => event.currentTarget.select(),
  };
  return (
    <Group align="flex-end" wrap={long ? "wrap" : "nowrap"}>
      {long ? (
        <Textarea
          ref={textareaRef}
          autosize
          maxRows={14}
          styles={{ input: { fontFamily: "var(--mantine-font-family-monospace)" } }}
          {...fieldProps}
        />
      ) : (
        <TextInput ref={inputRef} {...fieldProps} />
      )}
      <Button variant="default" onClick={copy}>
        {say(copied ? "page.copied" : "page.copy")}
      </Button>
    </Group>
  );
}
