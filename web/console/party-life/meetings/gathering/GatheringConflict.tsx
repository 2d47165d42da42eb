import { nameOfField } from '#contract/portal/sync'
import { useLocalize } from '../../../../shared/i18n.ts'
import { ConflictTable } from '../../../../shared/form/ConflictTable.tsx'

/** Display text for each field of a request body. */
export type FieldTexts<Body> = Readonly<Record<keyof Body, string>>

interface GatheringConflictProps<Body> {
  mine: FieldTexts<Body>
  theirs: FieldTexts<Body>
  onKeepMine: () => void
  onTake: () => void
}

/** Shows the differences when another user has saved the plan or the record first. */
export function GatheringConflict<Body extends object>({ mine, theirs, onKeepMine, onTake }: GatheringConflictProps<Body>) {
  const localize = useLocalize()
  const fields = (Object.keys(mine) as (keyof Body & string)[])
    .filter((key) => mine[key] !== theirs[key])
    .map((key) => ({ key, name: localize(nameOfField(key)), mine: mine[key], theirs: theirs[key] }))
  return <ConflictTable fields={fields} onKeepMine={onKeepMine} onTake={onTake} />
}
