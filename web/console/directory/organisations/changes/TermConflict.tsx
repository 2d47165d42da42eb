/** The term is edited as a copy, while the request carries the organisation's latest version. So the page compares the terms itself. */
import { same } from '#contract/portal/merge'
import { changeKinds } from '#contract/directory/organisations'
import { ConflictTable } from '../../../../shared/form/ConflictTable.tsx'
import { useT } from '../../../../shared/i18n.ts'
import type { Organisation } from '../organisation/organisation.ts'
import type { ChangeFormValues } from './document.ts'

export const hasTermConflict = ({ kind, termBefore }: ChangeFormValues, { term }: Organisation): boolean =>
  kind === 'TERM' && termBefore !== undefined && !same(termBefore, term)

const formatTerm = (term: Organisation['term']): string =>
  term === null ? '' : [`${term.startOn} – ${term.extendedTo ?? term.nominalEndOn}`, ...term.seats.map(({ name }) => name)].join('\n')

interface TermConflictProps {
  values: ChangeFormValues
  organisation: Organisation
  onChange: (part: Partial<ChangeFormValues>) => void
}

export function TermConflict({ values, organisation, onChange }: TermConflictProps) {
  const t = useT()
  const stored = organisation.term
  if (!hasTermConflict(values, organisation)) return null
  return (
    <ConflictTable
      fields={[{ key: 'term', name: t(changeKinds.words.TERM), mine: formatTerm(values.term), theirs: formatTerm(stored) }]}
      onKeepMine={() => onChange({ termBefore: stored })}
      onTake={() => onChange({ termBefore: stored, term: stored ?? values.term })}
    />
  )
}
