// Shuts an appliance down, after saying what follows.
import { Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useApiAction } from "#shared/actions.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { statusQuery } from "../parts/queries.ts";

export function ShutdownForm() {
  const { say } = useWords();
  const shutDown = useApiAction("POST /api/v1/box/shutdown", {});
  const printing = useQuery(statusQuery).data?.jobs.printing ?? 0;
  const { data: cluster } = useApi("GET /api/v1/cluster");
  if (shutDown.data) return <Text role="status">{say("shutdown.done")}</Text>;
  const hasOthers = cluster?.boxes.some(({ here, state }) => !here && state !== "removed");
  return (
    <Form action={shutDown}>
      <Text>{say("shutdown.hint")}</Text>
      {cluster?.role === "voter" && hasOthers && (
        <Text>{say(cluster.mayFail > 0 ? "shutdown.main.spare" : "shutdown.main.needed")}</Text>
      )}
      {printing > 0 && <Text fw={600}>{say("settings.restart.printing", { n: printing })}</Text>}
      <FormFoot label={say("shutdown.title")} />
    </Form>
  );
}
