// Shows the user's code for copiers that manage their own codes. It appears only if the site has such
// copiers.
import { Group, Paper, Text } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";

/** Shows the user's personal digits to type at a copier: either a single code, or an id with its PIN. */
export function CopierCode() {
  const { say } = useWords();
  const { data: { code, department } = {} } = useApi("GET /api/v1/me/copier-code");
  if (code === undefined && department === undefined) return null;
  return (
    <Paper withBorder p="md">
      <Text fw={550}>{say("portal.copier-code")}</Text>
      {code !== undefined && <Digits digits={code} />}
      {department && (
        <Group gap="xl" mt="xs">
          {(["id", "pin"] as const).map((part) => (
            <div key={part}>
              <Text size="sm">{say(`portal.copier-code.${part}`)}</Text>
              <Digits digits={department[part]} />
            </div>
          ))}
        </Group>
      )}
    </Paper>
  );
}

const Digits = ({ digits }: { readonly digits: string }) => (
  <Text fz="xl" className="figures">
    {digits.replace(/(\d{4})(?=\d)/, "$1 ")}
  </Text>
);
