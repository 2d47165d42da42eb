import { contacts, genders, type MemberDate, memberships, mobilities, stages, standingItems } from '#contract/directory/members'
import { listChildOrganisations } from '#contract/directory/organisations'
import { formatMonthOnly } from '../../../shared/dates.ts'
import { dynamicKey, useLanguage, useT } from '../../../shared/i18n.ts'
import type { LabelledOptions, Question, Questions } from '../../../shared/questions.ts'
import { useOperation } from '../../../shared/query.ts'
import type { Draft } from '../../../shared/form/draft.ts'
import { educations, ethnicities, withCurrentCode } from './codes.ts'
import { bornOnOf, type MemberFormValues } from './input.ts'
import type { Member } from './member.ts'
import { useCodeWords } from './translations.ts'

/** Returns the fields of the member form: personal details, and four independent statuses (stage, membership, contact, mobility). */
export function useMemberQuestions(
  branchId: string,
  { value: input }: Draft<MemberFormValues>,
  stored: Member | null,
): { title: string; fields: Questions<MemberFormValues> }[] {
  const t = useT()
  const labels = useCodeWords()
  const children = useOperation(listChildOrganisations, { params: { organisationId: branchId }, query: {} }).data?.items ?? []
  const groups = children.filter(({ kind }) => kind === 'GROUP')
  const isCorrection = stored !== null && standingItems.some((item) => input[item] !== stored[item])
  const text = (name: keyof MemberFormValues, longest: number, wide = false): Question<MemberFormValues> => ({
    type: 'text',
    label: t(dynamicKey(`console.member.${name}`)),
    longest,
    wide,
  })
  const language = useLanguage()
  function day(name: MemberDate): Question<MemberFormValues> {
    const month = stored !== null && input[name] === stored[name] ? formatMonthOnly(stored, name, language) : undefined
    return { type: 'day', label: t(`console.member.${name}`), ...(month !== undefined && { hint: t('memberDates.monthOnly', { month }) }) }
  }
  const choice = (name: keyof MemberFormValues, named: LabelledOptions): Question<MemberFormValues> => ({
    type: 'one of',
    label: t(dynamicKey(`console.member.${name}`)),
    ...named,
  })
  return [
    {
      title: t('console.member.person'),
      fields: {
        name: text('name', 60),
        gender: choice('gender', { options: genders }),
        identityNumber: {
          type: 'digits',
          label: t('console.member.identity'),
          hint: t('console.member.identityHint'),
          longest: 18,
          wide: true,
          // Never overwrite an entered date of birth with the one in the identity number.
          also: (number) => (input.bornOn === '' ? { bornOn: bornOnOf(number ?? '') ?? '' } : {}),
        },
        bornOn: { ...day('bornOn'), also: (bornOn) => ({ bornOn: bornOn ?? '' }) },
        ethnicity: choice('ethnicity', { options: withCurrentCode(ethnicities, input.ethnicity), nameOf: labels.ethnicity }),
        education: choice('education', { options: withCurrentCode(educations, input.education), nameOf: labels.education }),
        work: text('work', 80),
        phone: { type: 'digits', label: t('console.member.phone'), longest: 11, also: (phone) => ({ phone: phone || null }) },
        landline: text('landline', 20),
        address: text('address', 120, true),
      },
    },
    {
      title: t('console.member.standing'),
      fields: {
        stage: choice('stage', { options: stages }),
        membership: choice('membership', { options: memberships }),
        joinedOn: day('joinedOn'),
        fullMemberOn: day('fullMemberOn'),
        branchSince: { ...day('branchSince'), hint: t('console.member.branchSinceHint') },
        contact: {
          ...choice('contact', { options: contacts }),
          also: (contact) => (contact === 'IN_CONTACT' ? { lostContactSince: null } : {}),
        },
        lostContactSince: input.contact === 'LOST_CONTACT' && day('lostContactSince'),
        mobility: {
          ...choice('mobility', { options: mobilities }),
          also: (mobility) => (mobility === 'RESIDENT' ? { flowDestination: '' } : {}),
        },
        flowDestination: input.mobility !== 'RESIDENT' && text('flowDestination', 80),
        reason: isCorrection && { ...text('reason', 200, true), hint: t('console.member.reasonHint') },
        groupId: groups.length > 0 && {
          type: 'one of',
          label: t('console.member.groupId'),
          none: t('console.member.noGroup'),
          options: groups.map(({ id }) => id),
          nameOf: (id) => groups.find((group) => group.id === id)?.shortName ?? id,
          also: (groupId) => ({ groupId: groupId || null }),
        },
      },
    },
  ]
}
