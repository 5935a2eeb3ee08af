// Lists the site's settings of which a box has a value of its own, and lets the administrator choose.
import { Button, Group, Stack, Text } from "@mantine/core";
import type { SettingsView } from "#features/settings/routes/settings.ts";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { Section } from "../parts/frame/section.tsx";

export function SettingDifferences({ view: { differences, settings } }: { readonly view: SettingsView }) {
  const { say } = useWords();
  const { mutate, error, isPending } = useApiAction(
    "POST /api/v1/settings/choice",
    (body: { setting: string; box?: string }) => ({ body }),
  );
  if (differences.length === 0) return null;
  return (
    <Section title={say("settings.differences")}>
      <Stack gap="sm">
        {differences.map(({ setting, box, boxName, value, siteValue, where }) => (
          <Group key={`${setting} ${box}`} justify="space-between">
            <div>
              <Text fw={500}>{settings.find(({ name }) => name === setting)?.label}</Text>
              <Text lineClamp={3}>
                {say("settings.difference", { name: boxName, value, site: siteValue })}
              </Text>
              {where !== undefined && <Hint>{say("settings.fixed", { where })}</Hint>}
            </div>
            <Group gap="xs">
              <Button variant="default" disabled={isPending} onClick={() => mutate({ setting, box })}>
                {say("settings.difference.take")}
              </Button>
              {where === undefined && (
                <Button variant="subtle" disabled={isPending} onClick={() => mutate({ setting })}>
                  {say("settings.difference.drop")}
                </Button>
              )}
            </Group>
          </Group>
        ))}
        {differences.some(({ setting }) => setting.startsWith("mail")) && (
          <Hint>{say("settings.differences.hint")}</Hint>
        )}
        <ProblemNotice error={error} />
      </Stack>
    </Section>
  );
}
