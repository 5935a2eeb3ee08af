// Field for a factor of a price, as people type it; the value is permille, or undefined where it is no such number.
import { TextInput, type TextInputProps } from "@mantine/core";
import { useState } from "react";
import { useWords } from "../../shared/words.tsx";
import { readTimes, showTimes } from "./times.ts";

interface Props extends Omit<TextInputProps, "value" | "onChange"> {
  readonly first: number | undefined;
  /** 0 will do: nothing is paid. */
  readonly free?: boolean;
  readonly change: (permille: number | undefined) => void;
}

export function Times({ first = 1000, free = false, change, ...rest }: Props) {
  const { say, language } = useWords();
  const [typed, setTyped] = useState(showTimes(language, first));
  return (
    <TextInput
      {...rest}
      value={typed}
      onChange={(event) => {
        setTyped(event.currentTarget.value);
        change(readTimes(event.currentTarget.value, free));
      }}
      error={
        readTimes(typed, free) === undefined
          ? say(free ? "admin.price.group.wrong" : "admin.price.times.wrong")
          : undefined
      }
      leftSection="×"
      inputMode="decimal"
      autoComplete="off"
    />
  );
}
