/** Checks that a member's dates are consistent with each other and with the stage. */
import type { putMember } from '#contract/directory/members'
import type { BodyOf } from '#contract/operation'
import { DomainError } from '#platform'

type Input = Pick<BodyOf<typeof putMember>, 'stage' | 'bornOn' | 'joinedOn' | 'fullMemberOn' | 'contact' | 'lostContactSince'> &
  Partial<Pick<BodyOf<typeof putMember>, 'branchSince'>>
type DateCheck = readonly [wrong: boolean, field: keyof Input, zh: string, en: string]

/** Dates that must not be in the future. */
const pastDateFields = [
  ['bornOn', '出生日期', 'birth'],
  ['branchSince', '进入当前党支部日期', 'joining the branch'],
  ['joinedOn', '入党日期', 'joining'],
  ['fullMemberOn', '转正日期', 'becoming a full member'],
  ['lostContactSince', '失去联系日期', 'losing contact'],
] as const

/**
 * @param today the legal date, Asia/Shanghai
 * @throws DomainError DATES_DISAGREE, listing every invalid date
 */
export function checkDates(input: Input, today: string): void {
  const { stage, bornOn, joinedOn, fullMemberOn, contact, lostContactSince } = input
  const isMember = stage === 'FULL' || stage === 'PROBATIONARY'
  const all: readonly DateCheck[] = [
    ...pastDateFields.map(([field, zh, en]): DateCheck => [
      (input[field] ?? '') > today,
      field,
      `${zh}不能晚于今天`,
      `the date of ${en} is in the future`,
    ]),
    [isMember && joinedOn === null, 'joinedOn', '党员须填写入党日期', 'the joining date is required'],
    [joinedOn !== null && joinedOn <= bornOn, 'joinedOn', '入党日期应晚于出生日期', 'the date of joining must be after birth'],
    [stage === 'FULL' && fullMemberOn === null, 'fullMemberOn', '正式党员须填写转正日期', 'the full membership date is required'],
    [
      stage === 'PROBATIONARY' && fullMemberOn !== null,
      'fullMemberOn',
      '预备党员不应填写转正日期',
      'a probationary member cannot have a full membership date',
    ],
    [
      joinedOn !== null && fullMemberOn !== null && fullMemberOn < joinedOn,
      'fullMemberOn',
      '转正日期不能早于入党日期',
      'the full membership date cannot be before the joining date',
    ],
    [
      contact === 'IN_CONTACT' && lostContactSince !== null,
      'lostContactSince',
      '未失联党员不应填写失去联系日期',
      'the lost contact date applies only to members out of contact',
    ],
    [
      contact === 'LOST_CONTACT' && lostContactSince === null,
      'lostContactSince',
      '失联党员须填写失去联系日期',
      'the lost contact date is required',
    ],
  ]
  const failures = all.filter(([isWrong]) => isWrong)
  const [first] = failures
  if (first === undefined) return
  throw new DomainError('DATES_DISAGREE', {
    status: 400,
    sentence: { zh: `${first[2]}，请核对日期。`, en: `Please check the dates: ${first[3]}.` },
    fields: failures.map(([, field, zh, en]) => ({ path: `body.${field}`, message: `${zh} / ${en}` })),
  })
}
