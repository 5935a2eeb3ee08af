// The page behind the link that a visitor gets by mail. It opens their visit in this browser.
import { Button, Text, Title } from "@mantine/core";
import { useEffect } from "react";
import { useApiAction } from "#shared/actions.ts";
import { Problem } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { PageSpinner, ProblemNotice } from "#shared/layout/states.tsx";
import { placeCharges } from "#words/place-usage.ts";
import { VisitFrame } from "./visit-frame.tsx";
import { EarlierVisits } from "./visit-memory.tsx";

export function VisitLinkPage({ link }: { readonly link: string }) {
  const { say } = useWords();
  const { mutate, error } = useApiAction("POST /api/v1/visits/link", () => ({ body: { link } }), {
    onSuccess: () => location.replace("/guest"),
    refetch: false,
  });
  useEffect(() => mutate(), [mutate]);
  if (!error) return <PageSpinner />;
  return (
    <VisitFrame
      foot={
        <Button component="a" href="/guest" size="lg">
          {say("visit.link.again")}
        </Button>
      }
    >
      {error instanceof Problem && error.status === 404 ? (
        <>
          <Title order={1} size="h2">
            {say("visit.link.ended")}
          </Title>
          {placeCharges() && <Text>{say("visit.link.money")}</Text>}
        </>
      ) : (
        <ProblemNotice error={error} />
      )}
      <EarlierVisits />
    </VisitFrame>
  );
}
