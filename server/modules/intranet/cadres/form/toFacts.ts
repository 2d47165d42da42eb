/** Extracts facts from an imported form. Text that fits no structured fact is kept as it is, and every assumption is reported in a note. */
import { type FactKind, factKinds, type sexes } from '#contract/intranet/personnel'
import { factForms } from '#procedures/intranet'
import { addCareerFacts, type Placement } from './careerFacts.ts'
import { addAssessments, addRewardsAndSanctions } from './conductFacts.ts'
import { type ApprovalForm, unknownText } from './content.ts'
import { type Elements, toElements } from './elements.ts'
import { FactCollector, firstDayOf, type ImportedFact } from './factCollector.ts'
import { buildApprovalForm, registrationsAsOffices } from './fromFacts.ts'
import type { ImportedWording } from './importedWording.ts'
import type { Establishment } from './titles.ts'

/** Returns an option's code from its Chinese label. 汉 also matches 汉族. */
export const findOptionCode = (kind: FactKind, key: string, label: string): string | undefined =>
  Object.entries(factForms[kind][key]?.options ?? {}).find(([code, { zh }]) => [zh, code].includes(label) || zh === `${label}族`)?.[0]

/**
 * Extracts the facts of a form. Its dates may be months or days.
 * @param establishment the office's units and positions, to which the titles are matched
 */
export function extractFacts(
  form: ApprovalForm,
  today: string,
  establishment: Establishment = { units: [], positions: [] },
  placement: Placement = {},
): Pick<FactCollector, 'facts' | 'notes' | 'seatNotes'> {
  const collector = new FactCollector(today)
  const isMember = firstDayOf(form.joinedPartyIn) !== ''
  collector.add('PARTICULARS', factKinds.words.PARTICULARS.zh, {
    bornOn: collector.day(form.bornIn),
    ethnicity: findOptionCode('PARTICULARS', 'ethnicity', form.ethnicity),
    nativePlace: form.nativePlace,
    birthPlace: form.birthplace,
    joinedOn: isMember ? collector.day(form.joinedPartyIn) : '',
    otherParty: isMember ? '' : form.joinedPartyIn,
    workingSince: collector.day(form.beganWorkIn),
    health: form.health,
    title: form.professionalTitle,
    expertise: form.speciality,
  })
  if (!isMember && /\d/.test(form.joinedPartyIn))
    collector.note(
      `入党时间“${form.joinedPartyIn}”已照录为政治面貌。属中共党员的，请只填年月。`,
      `“${form.joinedPartyIn}” is kept as the political status. For a party member, enter only the month of joining.`,
    )
  addCareerFacts(collector, form, establishment, placement)
  for (const { bornIn, relation, name, ...rest } of form.kin)
    collector.add('KIN', `${relation} ${name}`, {
      ...rest,
      relation: relation || unknownText,
      name: name || unknownText,
      bornOn: collector.day(bornIn),
    })
  addAssessments(collector, form.assessments)
  addRewardsAndSanctions(collector, form.rewards)
  return { facts: collector.facts, notes: collector.notes, seatNotes: collector.seatNotes }
}

/** Pairs the elements of an imported form with the elements that its facts give. The identity number is stored encrypted instead. */
export function wordingOf(
  elements: Elements,
  person: { name: string; sex: (typeof sexes)[number]; facts: readonly ImportedFact[] },
  today: string,
  units: Establishment['units'],
): ImportedWording {
  const facts = registrationsAsOffices(
    person.facts.toSorted((a, b) => a.from.localeCompare(b.from)),
    units,
  )
  const { ShenFenZheng: _number, ...original } = elements
  const { ShenFenZheng: _empty, ...derived } = toElements(buildApprovalForm({ ...person, facts }, today, '', {}))
  return { original, derived }
}
