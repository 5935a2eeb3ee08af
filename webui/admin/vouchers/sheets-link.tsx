// Link to the printable sheets of a batch. They show the vouchers' codes, so the box may ask for
// re-authentication first.
import { Button, type ButtonProps } from "@mantine/core";
import { apiUrl } from "#shared/api.ts";
import { useFileLinks } from "#shared/file-links.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

export function SheetsLink({ batch, ...look }: { readonly batch: string } & ButtonProps) {
  const { say } = useWords();
  const url = apiUrl("GET /api/v1/vouchers/{batch}/sheets", { batch });
  const { linkTo, error, pendingUrl } = useFileLinks();
  return (
    <>
      <Button {...look} component="a" {...linkTo(url)} loading={pendingUrl !== undefined}>
        {say("voucher.sheets")}
      </Button>
      <ProblemNotice error={error} />
    </>
  );
}
