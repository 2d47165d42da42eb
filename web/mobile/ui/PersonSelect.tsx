/** Selects one member from a roster or branch. */
import { NativeSelect } from './NativeSelect.tsx'

interface MemberSelectProps {
  id: string
  'aria-invalid': boolean
  'aria-describedby': string | undefined
  /** Label of the empty option. If omitted, there is no empty option. */
  none?: string
  people: readonly { memberId: string; name: string }[]
  value: string
  onChange: (memberId: string) => void
}

export function PersonSelect({ people, ...attributes }: MemberSelectProps) {
  return <NativeSelect {...attributes} options={people.map(({ memberId, name }) => ({ value: memberId, name }))} />
}
