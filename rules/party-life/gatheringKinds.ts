/**
 * The kinds of gathering, each with its organiser, audience, quorum, duty and default agenda. To add a kind, add one entry here; the
 * compiler checks that it is complete.
 */
import type { QuorumRule } from './quorum.ts'
import type { LocalizedText } from '../rule.ts'

interface GatheringKindDefinition extends LocalizedText {
  /** Branches, committees above branches, or both. */
  heldBy: readonly ('BRANCH' | 'COMMITTEE')[]
  /** The audience. `ANY` takes the audience of the gathering and combines with any kind. Other audiences cannot be mixed. */
  people: 'ALL' | 'COMMITTEE' | 'GROUP' | 'ANY'
  /** The quorum rule for a branch. If null, one attendee is enough. */
  quorum: QuorumRule | null
  /** The rule that requires a branch to hold this kind, and a label for the activity. Null if no rule does. */
  duty: { ruleId: string; activity: LocalizedText } | null
  /** The default agenda, which the secretary can edit. */
  agenda: readonly LocalizedText[]
}

export const gatheringKinds = {
  GENERAL_MEETING: {
    zh: '支部党员大会',
    en: 'General meeting',
    heldBy: ['BRANCH'],
    people: 'ALL',
    quorum: 'MEET-GENERAL-Q',
    duty: { ruleId: 'MEET-GENERAL', activity: { zh: '召开支部党员大会', en: 'general meeting' } },
    agenda: [
      { zh: '支委会报告本季度工作', en: 'Quarterly committee report' },
      { zh: '讨论需要表决的事项', en: 'Matters to be voted on' },
    ],
  },
  COMMITTEE_MEETING: {
    zh: '支委会',
    en: 'Committee meeting',
    heldBy: ['BRANCH', 'COMMITTEE'],
    people: 'COMMITTEE',
    quorum: 'MEET-COMMITTEE-Q',
    duty: { ruleId: 'MEET-COMMITTEE', activity: { zh: '召开支部委员会会议', en: 'committee meeting' } },
    agenda: [
      { zh: '研究本月重点工作', en: 'Monthly priorities' },
      { zh: '商定党员大会和主题党日的议题', en: 'Agendas for the general meeting and theme day' },
    ],
  },
  GROUP_MEETING: {
    zh: '党小组会',
    en: 'Group meeting',
    heldBy: ['BRANCH'],
    people: 'GROUP',
    quorum: null,
    duty: { ruleId: 'MEET-GROUP', activity: { zh: '召开党小组会', en: 'group meeting' } },
    agenda: [
      { zh: '传达支部安排', en: 'Briefing on branch plans' },
      { zh: '汇报思想和工作', en: 'Report on thoughts and work' },
    ],
  },
  PARTY_LECTURE: {
    zh: '党课',
    en: 'Party lecture',
    heldBy: ['BRANCH', 'COMMITTEE'],
    people: 'ANY',
    quorum: null,
    duty: { ruleId: 'MEET-LECTURE', activity: { zh: '开展党课', en: 'party lecture' } },
    agenda: [{ zh: '党课', en: 'Lecture' }],
  },
  THEME_DAY: {
    zh: '主题党日',
    en: 'Theme day',
    heldBy: ['BRANCH'],
    people: 'ALL',
    quorum: null,
    duty: { ruleId: 'MEET-THEME', activity: { zh: '开展主题党日', en: 'theme day' } },
    agenda: [
      { zh: '集中学习', en: 'Group study' },
      { zh: '民主议事', en: 'Discussion of branch affairs' },
      { zh: '志愿服务', en: 'Voluntary work' },
    ],
  },
  ORG_LIFE_MEETING: {
    zh: '组织生活会',
    en: 'Organisational-life meeting',
    heldBy: ['BRANCH'],
    people: 'ANY',
    quorum: null,
    duty: { ruleId: 'LIFE-ORG-MEETING', activity: { zh: '召开组织生活会', en: 'organisational life meeting' } },
    agenda: [
      { zh: '通报上次整改情况', en: 'Update on previous corrective actions' },
      { zh: '批评和自我批评', en: 'Criticism and self-criticism' },
      { zh: '制定整改清单', en: 'Corrective action list' },
    ],
  },
  DEMOCRATIC_REVIEW: {
    zh: '民主评议党员',
    en: 'Democratic review',
    heldBy: ['BRANCH'],
    people: 'ANY',
    quorum: null,
    duty: { ruleId: 'LIFE-REVIEW', activity: { zh: '开展民主评议党员', en: 'democratic review' } },
    agenda: [
      { zh: '个人自评、党员互评', en: 'Self-assessment and peer review' },
      { zh: '民主测评', en: 'Ballot' },
    ],
  },
  THEORY_STUDY: {
    zh: '理论学习中心组学习',
    en: 'Theory study',
    heldBy: ['COMMITTEE'],
    people: 'ANY',
    quorum: null,
    duty: null,
    agenda: [{ zh: '集体学习研讨', en: 'Group study and discussion' }],
  },
} as const satisfies Record<string, GatheringKindDefinition>

export type GatheringKind = keyof typeof gatheringKinds

/** Returns a kind's definition, or undefined for a kind that this release does not know. */
export const findGatheringKind = (kind: string): GatheringKindDefinition | undefined =>
  (gatheringKinds as Readonly<Record<string, GatheringKindDefinition>>)[kind]

export const kindNames = Object.keys(gatheringKinds) as GatheringKind[]

/** Returns whether only the committee or one group attends. Such a kind cannot share a gathering with the whole branch. */
export const hasLimitedAudience = (kind: string): boolean => ['COMMITTEE', 'GROUP'].includes(findGatheringKind(kind)?.people ?? '')
