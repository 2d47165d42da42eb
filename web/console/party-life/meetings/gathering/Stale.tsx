import { nameOfField } from '#contract/portal/sync'
import { useLocalize } from '../../../../shared/i18n.ts'
import { Differing } from '../../../ui/list/Differing.tsx'

/** Display text for each field of a request body. */
export type Lines<Sent> = Readonly<Record<keyof Sent, string>>

interface StaleProps<Sent> {
  mine: Lines<Sent>
  theirs: Lines<Sent>
  onKeepMine: () => void
  onTake: () => void
}

/** Shows the differences when another user has saved the plan or the record first. */
export function Stale<Sent extends object>({ mine, theirs, onKeepMine, onTake }: StaleProps<Sent>) {
  const localize = useLocalize()
  const fields = (Object.keys(mine) as (keyof Sent & string)[])
    .filter((key) => mine[key] !== theirs[key])
    .map((key) => ({ key, name: localize(nameOfField(key)), mine: mine[key], theirs: theirs[key] }))
  return <Differing fields={fields} onKeepMine={onKeepMine} onTake={onTake} />
}
