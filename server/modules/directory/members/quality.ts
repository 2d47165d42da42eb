/** Data quality rules for member records. They find what validation must let through, because it is rare but possible. */
import { type QualityRule, type RawBuilder, sql } from '#platform'
import { ledgerRules } from './corrections/quality.ts'
import { isAssumedRegistrationSql } from './ledger.ts'
import { isOnRoster } from './roster.ts'

/** Builds a rule from a condition on member `m`, who is on a roster now. */
const memberRule = (rule: Pick<QualityRule, 'key' | 'kind' | 'label' | 'remedy'>, isFaulty: RawBuilder<unknown>): QualityRule => ({
  ...rule,
  listens: ['members.member.'],
  findings: (nodes) => sql`
    select m.organisation_id as node_id, m.id as record_id, m.name from members.member m
    where (m.county, m.organisation_id) in (${nodes}) and ${isOnRoster} and ${isFaulty}`,
  link: (nodeId, memberId) => `/o/${nodeId}/members?member=${nodeId}~${memberId}`,
})

/** `offset 0` forces the index on name and birthday, also just after an import, when the planner's statistics describe an empty table. */
const hasTwin = sql`exists (
  select from (select * from members.member where plain = m.plain and born_on = m.born_on offset 0) t
  where t.county = m.county and t.id <> m.id and t.left_on is null and t.membership = 'NORMAL')`

/**
 * The stay in the current branch began before birth, or before the member joined. An applicant belongs to the branch before admission, and
 * an import assumes 31 December. Month-only dates are stored as the first of the month, so months are compared.
 */
const hasImpossibleBranchSince = sql`exists (
  select from members.affiliation a where a.county = m.county and a.member_id = m.id and a.organisation_id = m.organisation_id
    and a.valid_from < date_trunc('month', m.joined_on) and a.valid_from is distinct from a.valid_to
    and (a.valid_from < date_trunc('month', m.born_on) or (m.earlier_stages = '[]' and not exists (
      select from members.change c where c.county = m.county and c.member_id = m.id
        and (c.kind = 'ADMITTED' or (${isAssumedRegistrationSql} and c.on_day = a.valid_from))))))`

export const qualityRules: readonly QualityRule[] = [
  memberRule(
    {
      key: 'members.noContact',
      kind: 'MISSING',
      label: { zh: '党员缺少联系电话', en: 'Member without a telephone number' },
      remedy: { zh: '请补填手机号或固定电话，可填家属号码。', en: 'Enter a mobile or landline number. A relative’s number will do.' },
    },
    sql`m.phone_masked = '' and m.landline = ''`,
  ),
  memberRule(
    {
      key: 'members.noAddress',
      kind: 'MISSING',
      label: { zh: '党员缺少家庭住址', en: 'Member without a home address' },
      remedy: { zh: '请补填家庭住址。', en: 'Enter the home address.' },
    },
    sql`m.address = ''`,
  ),
  memberRule(
    {
      key: 'members.joinedAsMinor',
      kind: 'CONTRADICTORY',
      label: { zh: '入党时未满18周岁', en: 'Joined before the age of 18' },
      remedy: { zh: '请对照档案核对出生日期和入党日期。', en: 'Check the dates of birth and joining against the file.' },
    },
    // Source: 党章 1. Month-only dates are stored as the first of the month, so months are compared.
    sql`date_trunc('month', m.joined_on) < date_trunc('month', m.born_on + interval '18 years')`,
  ),
  memberRule(
    {
      key: 'members.inBranchBeforeJoining',
      kind: 'CONTRADICTORY',
      label: { zh: '进入当前党支部日期早于入党或出生日期', en: 'In the branch before joining the Party, or before birth' },
      remedy: {
        zh: '请对照档案核对进入当前党支部日期和入党日期。',
        en: 'Check the dates of joining the branch and the Party against the file.',
      },
    },
    hasImpossibleBranchSince,
  ),
  memberRule(
    {
      key: 'members.lostBeforeJoining',
      kind: 'CONTRADICTORY',
      label: { zh: '失去联系日期早于入党日期', en: 'Out of contact before joining' },
      remedy: { zh: '请核对失去联系日期和入党日期。', en: 'Check the dates of losing contact and joining.' },
    },
    sql`m.lost_contact_since < date_trunc('month', m.joined_on)`,
  ),
  memberRule(
    {
      key: 'members.sameNameAndBirthday',
      kind: 'DUPLICATE',
      label: { zh: '本县有姓名和出生日期相同的党员', en: 'Same name and birthday as another member in the county' },
      remedy: {
        zh: '请核对身份证号。重复登记的，点“合并重复记录”，分属两个支部的由共同上级办理；确为两人的，选择“核实无误”。',
        en: 'Check the identity number. Merge a double entry, or confirm that they are two people. A common superior merges records of two branches.',
      },
    },
    hasTwin,
  ),
  memberRule(
    {
      key: 'members.longProbation',
      kind: 'STALE',
      label: { zh: '预备期超过两年仍未转正', en: 'On probation for more than two years' },
      remedy: { zh: '请登记转正日期，或登记取消预备党员资格。', en: 'Record the date of full membership, or the end of the probation.' },
    },
    // Source: 党章 7. Probation lasts a year and can be extended by at most another.
    sql`m.stage = 'PROBATIONARY' and m.joined_on < platform.today() - interval '2 years'`,
  ),
  memberRule(
    {
      key: 'members.overHundred',
      kind: 'STALE',
      label: { zh: '在册党员年龄超过100周岁', en: 'Member older than 100' },
      remedy: { zh: '请核对出生日期；已去世的，请办理党员信息变更。', en: 'Check the date of birth, or record the death.' },
    },
    sql`m.born_on <= platform.today() - interval '101 years'`,
  ),
  ...ledgerRules,
]
