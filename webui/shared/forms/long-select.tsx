// A drop-down for a list that grows with the site. A short list uses the browser's own control, and a long
// one is searched.
import { NativeSelect } from "@mantine/core";
import { lazySection } from "../layout/lazy-section.tsx";
import type { ChoiceProps } from "./searched-select.tsx";

const SearchedSelect = lazySection(
  () => import("./searched-select.tsx").then((file) => file.SearchedSelect),
  60,
);

const maxListedChoices = 40;

export function LongSelect({ search, ...props }: ChoiceProps) {
  if (search || props.data.length > maxListedChoices)
    return <SearchedSelect {...props} {...(search ? { search } : {})} />;
  const { change, isOptional: _isOptional, ...rest } = props;
  return <NativeSelect {...rest} onChange={(event) => change(event.currentTarget.value)} />;
}
