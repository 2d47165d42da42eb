/** 谁讲党课: asked wherever a lecture is planned, and kept as an item of the agenda. */
import type { Gathering } from '#contract/party-life/meetings'
import type { z } from 'zod'
import { lectureBy, lecturerIn } from '#rules'
import { newId } from '../../device.ts'
import { useLocalize } from '../../i18n.ts'

type Agenda = z.output<typeof Gathering>['agenda']

export const lecturerOn = (agenda: Agenda): string => agenda.map(({ title }) => lecturerIn(title)).find((name) => name !== undefined) ?? ''

/** The agenda with the name of who lectures on it. */
export function useLecturer(): (agenda: Agenda, name: string) => Agenda {
  const localize = useLocalize()
  return (agenda, name) => {
    const item = agenda.find(({ title }) => lecturerIn(title) !== undefined) ?? { id: newId(), title: '', note: '' }
    const named = { ...item, title: localize(lectureBy(name)) }
    return agenda.includes(item) ? agenda.map((each) => (each === item ? named : each)) : [...agenda, named]
  }
}
