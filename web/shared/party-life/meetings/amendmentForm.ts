/** The form for amending a confirmed record, shared by the phone app and the console. */
import { attendanceStates } from '#contract/party-life/meetings'
import { amendable } from '#contract/party-life/record'
import { hasAnnualKind, yearOfWork, yearsOfWork } from '#rules'
import { dayOf, endAt, momentAt, timeOf } from '../../dates.ts'
import { newId } from '../../device.ts'
import { useCorrectionPreview } from './correctionPreview.ts'
import type { Gathering } from './gathering.ts'
import { useT } from '../../i18n.ts'
import { type FormState, optionsFrom, type Questions } from '../../questions.ts'
import './sharedTranslations.ts'
import './photoTranslations.ts'

type Field = (typeof amendable)[number]

/** The attendance states that an amendment can set. */
const finalAttendanceStates = [
  'PRESENT_ONSITE',
  'PRESENT_ONLINE',
  'LEAVE',
  'ABSENT',
] as const satisfies readonly (typeof attendanceStates)[number][]

export interface AmendmentInput {
  id: string
  /** The field to amend, such as `minutes`, or a field and an item ID, such as `agenda:<item>`. */
  what: string
  /** The member's ID, when amending attendance. */
  of: string
  /** The new value: text, a day, `HH:MM` or an attendance state. */
  new: string
  agree: number
  against: number
  abstain: number
  reason: string
}

type CurrentValue = Pick<AmendmentInput, 'new' | 'agree' | 'against' | 'abstain'>

/** Returns the field's current value in the record. */
function currentValue(gathering: Gathering, what: string, of: string): CurrentValue {
  const [field, item] = what.split(':')
  const { agree = 0, against = 0, abstain = 0 } = gathering.resolutions.find(({ itemId }) => itemId === item) ?? {}
  const readers: Record<Field, () => string> = {
    minutes: () => gathering.minutes,
    place: () => gathering.place,
    title: () => gathering.title,
    heldOn: () => gathering.heldOn ?? '',
    forYear: () => String(yearOfWork(gathering.heldOn ?? '', gathering.forYear)),
    actualStart: () => timeOf(gathering.actualStart ?? gathering.plannedStart),
    actualEnd: () => timeOf(gathering.actualEnd ?? gathering.plannedStart),
    attendance: () => gathering.roster.find(({ memberId }) => memberId === of)?.state ?? '',
    agenda: () => gathering.agenda.find(({ id }) => id === item)?.note ?? '',
    votes: () => '',
    attachment: () => '',
  }
  return { new: readers[field as Field](), agree, against, abstain }
}

/** Returns the form's initial values. */
export const initialAmendment = (gathering: Gathering): AmendmentInput => ({
  id: newId(),
  what: 'minutes',
  of: '',
  ...currentValue(gathering, 'minutes', ''),
  reason: '',
})

export function useAmendmentForm(gathering: Gathering, { value: typed, change }: FormState<AmendmentInput>) {
  const t = useT()
  const [field, item = null] = typed.what.split(':') as [Field, string?]
  const options = amendable.flatMap((each): [string, string][] => {
    if (each === 'agenda') return gathering.agenda.map(({ id, title }) => [`agenda:${id}`, t('shared.amend.agenda', { title })])
    if (each === 'votes') return gathering.resolutions.map(({ itemId, title }) => [`votes:${itemId}`, t('shared.amend.votes', { title })])
    if (each === 'forYear' && !hasAnnualKind(gathering.segments)) return []
    if (each === 'attachment')
      return gathering.state === 'ARCHIVED'
        ? []
        : gathering.files.map(({ fileId, name }, n) => [`attachment:${fileId}`, t('recordPhotos.amend', { n: n + 1, name })])
    return [[each, t(`shared.amend.${each}`)]]
  })
  const current = currentValue(gathering, typed.what, typed.of)
  const start = gathering.actualStart ?? gathering.plannedStart
  const day = dayOf(new Date(start))
  const isVotes = field === 'votes'
  const serialized: Partial<Record<Field, string>> = {
    votes: `${typed.agree} ${typed.against} ${typed.abstain}`,
    actualStart: momentAt(day, typed.new),
    actualEnd: endAt(day, timeOf(start), typed.new),
  }
  const label = t('shared.amend.new')
  const isNewDay = field === 'heldOn' && Boolean(typed.new) && typed.new !== current.new
  const preview = useCorrectionPreview(gathering, isNewDay ? { heldOn: typed.new } : undefined)
  const years = yearsOfWork(day).map((year): [string, string] => [String(year), t('shared.plan.year', { year })])
  const roster = optionsFrom(gathering.roster.map(({ memberId, name }) => [memberId, name]))
  return {
    /** True while the input equals the current value. */
    isSame: field !== 'attachment' && (['new', 'agree', 'against', 'abstain'] as const).every((name) => typed[name] === current[name]),
    preview,
    fields: {
      what: {
        type: 'one of',
        label: t('shared.amend.what'),
        ...optionsFrom(options),
        also: (what) => ({ of: '', ...currentValue(gathering, what ?? '', '') }),
      },
      of: field === 'attendance' && {
        type: 'one of',
        label: t('shared.amend.whom'),
        none: t('shared.amend.choose'),
        ...roster,
        also: (of) => currentValue(gathering, typed.what, of ?? ''),
      },
      new:
        !isVotes &&
        field !== 'attachment' &&
        (field === 'attendance'
          ? {
              type: 'one of',
              label,
              none: t('shared.amend.choose'),
              ...optionsFrom(finalAttendanceStates.map((state) => [state, t(attendanceStates.words[state])])),
            }
          : field === 'actualStart' || field === 'actualEnd'
            ? { type: 'time', label }
            : field === 'heldOn'
              ? { type: 'day', label, needed: true }
              : field === 'forYear'
                ? { type: 'one of', label, ...optionsFrom(years) }
                : { type: 'text', label, longest: 50_000, lines: 4 }),
      agree: isVotes && { type: 'count', label: t('shared.vote.agree'), short: true, sentAs: 'new' },
      against: isVotes && { type: 'count', label: t('shared.vote.against'), short: true },
      abstain: isVotes && { type: 'count', label: t('shared.vote.abstain'), short: true },
      reason: { type: 'text', label: t('shared.amend.reason'), longest: 200 },
    } satisfies Questions<AmendmentInput>,
    /** The request body. */
    body: { field, of: field === 'attendance' ? typed.of || null : item, new: serialized[field] ?? typed.new, reason: typed.reason },
    change,
  }
}
