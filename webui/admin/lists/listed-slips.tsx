// Shows the first slips of each class of a list before it is imported. Their passwords do not exist yet.
import { ActionIcon, Group, Text, Title } from "@mantine/core";
import { IconChevronLeft, IconChevronRight, IconQrcode } from "@tabler/icons-react";
import { useState } from "react";
import type { ImportPreview } from "#features/lists/routes/imports.ts";
import { useWords } from "#shared/languages/words.tsx";
import classes from "./listed-slips.module.css";

export function ListedSlips({
  departments,
}: {
  readonly departments: NonNullable<ImportPreview["departments"]>;
}) {
  const { say } = useWords();
  const [turns, setTurns] = useState(0);
  const shown = departments.at(turns % departments.length);
  if (!shown) return null;
  return (
    <section className={classes.panel} aria-label={say("import.slips")}>
      <Group gap={4} wrap="nowrap" mih={32}>
        <Title order={2} fz={16} mr="auto">
          {say("import.slips")}
        </Title>
        {departments.length > 1 &&
          (
            [
              ["previous", -1, IconChevronLeft],
              ["next", 1, IconChevronRight],
            ] as const
          ).map(([way, step, Icon]) => (
            <ActionIcon
              key={way}
              variant="subtle"
              color="gray"
              aria-label={say(`import.slips.${way}`)}
              data-repeats
              onClick={() => setTurns(turns + step)}
            >
              <Icon size={16} aria-hidden />
            </ActionIcon>
          ))}
      </Group>
      <Text fz={13}>{say("import.slips.hint")}</Text>
      <div className={classes.paper}>
        <Text fz={13} px={16} py={12} aria-live="polite">
          <b>{shown.name}</b> {say("import.slips.people", { n: shown.people })}
        </Text>
        {shown.first.map(({ name, login }) => (
          <div key={login} className={classes.slip}>
            <div>
              <b>{name}</b>
              <dl>
                <dt>{say("slips.paper.login")}</dt>
                <dd>{login}</dd>
                <dt>{say("slips.paper.password")}</dt>
                <dd>••••••••</dd>
                <dt>{say("slips.paper.code")}</dt>
                <dd>••••••</dd>
              </dl>
            </div>
            <IconQrcode size={48} stroke={1.25} style={{ flex: "none" }} aria-hidden />
          </div>
        ))}
      </div>
    </section>
  );
}
