/** The lecturer field (谁讲党课). Every lecture plan asks for it, and it is stored as an agenda item. */
import type { Gathering } from '#contract/party-life/meetings'
import type { z } from 'zod'
import { formatLectureItem, parseLecturer } from '#rules'
import { newId } from '../../device.ts'
import { useLocalize } from '../../i18n.ts'

type Agenda = z.output<typeof Gathering>['agenda']

export const lecturerOn = (agenda: Agenda): string =>
  agenda.map(({ title }) => parseLecturer(title)).find((name) => name !== undefined) ?? ''

/** Returns a function that adds or updates the lecturer's agenda item. */
export function useLecturer(): (agenda: Agenda, name: string) => Agenda {
  const localize = useLocalize()
  return (agenda, name) => {
    const item = agenda.find(({ title }) => parseLecturer(title) !== undefined) ?? { id: newId(), title: '', note: '' }
    const named = { ...item, title: localize(formatLectureItem(name)) }
    return agenda.includes(item) ? agenda.map((each) => (each === item ? named : each)) : [...agenda, named]
  }
}
