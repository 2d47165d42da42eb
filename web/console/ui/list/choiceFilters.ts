/** List filters for the choice fields of a form. */
import type { Words } from '#contract/vocabulary'
import { useT } from '../../../shared/i18n.ts'
import type { Filter, Filters } from './filters.tsx'
import './filterTranslations.ts'

type Options = Readonly<Record<string, Words>>
type Fields = Readonly<Record<string, { words: Words; short?: Words | undefined; options?: Options | undefined }>>

/** Keeps a field named `kind` or `state` apart from the page's own URL parameters. */
const prefix = 'by.'

/** Returns a function that builds a dropdown filter for the column with this name. */
export function useOptionFilter(): (name: string, options?: Options) => Filter & { type: 'one of' } {
  const t = useT()
  return (name, options = {}) => ({
    type: 'one of',
    label: t('listFilters.by', { name }),
    none: t('listFilters.any', { name }),
    options: Object.keys(options),
    nameOf: (option: string) => t(options[option] ?? { zh: option, en: option }),
  })
}

/** Returns a filter for each field that has options, by URL parameter name. */
export function useChoiceFilters(fields: Fields): Record<`by.${string}`, Filter> {
  const t = useT()
  const optionFilter = useOptionFilter()
  return Object.fromEntries(
    Object.entries(fields).flatMap(([key, { words, short = words, options }]) =>
      options === undefined ? [] : [[prefix + key, optionFilter(t(short), options)]],
    ),
  )
}

/** Formats the selected options as the API's `choices` parameter. */
export const formatChoices = ({ values }: Filters): string | undefined =>
  Object.entries(values)
    .flatMap(([name, option]) => (name.startsWith(prefix) && option !== undefined ? `${name.slice(prefix.length)}:${option}` : []))
    .join() || undefined
