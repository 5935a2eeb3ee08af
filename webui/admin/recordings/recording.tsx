// Records a device's answers, and shows the whole file before it is downloaded.

import { Button, Code, Menu, Stack, Text } from "@mantine/core";
import { useEffect } from "react";
import { useAction } from "#shared/actions.ts";
import { downloadBlob, fetchFile } from "#shared/download.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { AsideButton } from "../parts/frame/drawer.tsx";
import type { Slots } from "../parts/frame/slots.tsx";

interface Props {
  readonly device: `${"printers" | "copiers" | "scanning/scanners"}/${string}`;
}

function Recording({ device }: Props) {
  const { say } = useWords();
  const record = async () => {
    const file = await fetchFile(`/api/v1/${device}/recording`, {});
    return { ...file, text: await file.content.text() };
  };
  const { mutate, data, error } = useAction(record, { refetch: false });
  useEffect(() => mutate(), [mutate]);
  if (error) return <ProblemNotice error={error} />;
  if (!data) return <Text role="status">{say("recording.asking")}</Text>;
  return (
    <Stack>
      <Text>{say("recording.hint")}</Text>
      <Button onClick={() => downloadBlob(data.name, data.content)}>{say("recording.download")}</Button>
      <Code block style={{ whiteSpace: "pre-wrap", overflowWrap: "anywhere" }}>
        {data.text}
      </Code>
    </Stack>
  );
}

export const RecordingButton = (props: Props) => (
  <AsideButton label={useWords().say("recording.title")} mt="md">
    <Recording {...props} />
  </AsideButton>
);

export function RecordingMenuItem({ printer, showAside }: Slots["printer-menu"]) {
  const title = useWords().say("recording.title");
  return (
    <Menu.Item onClick={() => showAside(title, <Recording device={`printers/${printer}`} />)}>
      {title}
    </Menu.Item>
  );
}
