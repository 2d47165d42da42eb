/**
 * Needs and projects (需求、项目清单). A need becomes a project when a unit accepts it and provides a resource. Residents can see the cost
 * and comment before the project closes.
 */
import { procedure } from '../engine/procedure.ts'
import { helpCategories, planForm, reasonForm, resultForm, helpTimeSlots, verdictForm, coBuildingGroup } from './community.ts'

const shown = 'everybody'

export const project = procedure({
  code: 'project',
  version: 1,
  ...coBuildingGroup,
  words: { zh: '共建项目', en: 'Partnership projects' },
  about: {
    zh: '社区发布需求，共建单位认领实施。经费和用工情况公开，征求居民意见后结项。',
    en: 'Partners take on community needs. Costs and hours are published, and residents comment before closure.',
  },
  basis: 'COBUILD-TIMES',
  local: true,
  agencies: true,
  sides: { community: { may: 'take:case' }, unit: { may: 'take:case', whose: 'resource' }, machine: 'machine' },
  forms: {
    need: {
      what: {
        words: { zh: '居民需要什么？此项将公开，请勿填写姓名', en: 'What is needed? This is public; do not include names' },
        short: { zh: '需求内容', en: 'Need' },
        type: 'text',
        listed: true,
      },
      kind: {
        words: { zh: '属于哪一类？', en: 'Which category?' },
        short: { zh: '类别', en: 'Category' },
        type: 'one of',
        options: helpCategories,
      },
      day: {
        words: { zh: '哪天要用？', en: 'For which day?' },
        short: { zh: '需求日期', en: 'Date needed' },
        type: 'day',
        notBefore: 'today',
        within: 'DAY-RANGE.longest',
        listed: true,
      },
      time: { words: { zh: '什么时段？', en: 'At what time?' }, short: { zh: '时段', en: 'Time' }, type: 'one of', options: helpTimeSlots },
    },
    match: {
      resource: {
        words: { zh: '用哪项资源？按类别、时段和距离排序', en: 'Which resource? Best matches are listed first' },
        short: { zh: '匹配资源', en: 'Resource' },
        type: 'entry',
        among: { found: 'resources' },
        listed: true,
      },
    },
    plan: {
      ...planForm,
      budget: {
        words: { zh: '预计花多少元？', en: 'How many yuan will it cost?' },
        short: { zh: '预算金额', en: 'Budget' },
        type: 'money',
      },
    },
    result: {
      ...resultForm,
      spent: {
        words: { zh: '一共花了多少元？', en: 'How many yuan were spent in all?' },
        short: { zh: '实际支出', en: 'Actual cost' },
        type: 'money',
      },
      hours: {
        words: { zh: '大家一共干了几小时？', en: 'How many hours in all?' },
        short: { zh: '用工（小时）', en: 'Hours' },
        type: 'number',
        between: [0, 100_000],
        fractions: true,
      },
    },
    verdict: verdictForm,
    reason: reasonForm,
  },
  inner: ['reason'],
  voiding: 'all',
  opens: { by: 'community', form: 'need', state: 'NEEDED' },
  states: {
    NEEDED: { words: { zh: '待匹配资源', en: 'Awaiting match' }, within: 'COBUILD-TIMES.answer' },
    ASKED: { words: { zh: '待认领', en: 'Awaiting partner' }, within: 'COBUILD-TIMES.answer' },
    DOING: { words: { zh: '实施中', en: 'In progress' }, shown, until: 'dueOn' },
    HEARING: {
      words: { zh: '征求意见中', en: 'Open for comments' },
      shown,
      within: 'COBUILD-TIMES.remark',
      otherwise: 'heard',
    },
    REVIEW: { words: { zh: '待社区评价', en: 'Awaiting community rating' }, shown, within: 'COBUILD-TIMES.lookBack' },
    RATED: { words: { zh: '已评价', en: 'Rated' }, shown, within: 'COBUILD-TIMES.shown', otherwise: 'rest' },
    OVER: { words: { zh: '已结束', en: 'Ended' }, end: 'done' },
    DROPPED: { words: { zh: '已终止', en: 'Terminated' }, end: 'withdrawn' },
  },
  steps: {
    ask: { words: { zh: '匹配资源', en: 'Match resource' }, from: 'NEEDED', by: 'community', to: 'ASKED', form: 'match' },
    claim: { words: { zh: '认领', en: 'Accept project' }, from: 'ASKED', by: 'unit', to: 'DOING', form: 'plan' },
    decline: { words: { zh: '暂不认领', en: 'Decline' }, from: 'ASKED', by: 'unit', to: 'NEEDED', form: 'reason', most: 9 },
    finish: { words: { zh: '提交结果', en: 'Submit result' }, from: 'DOING', by: 'unit', to: 'HEARING', form: 'result', again: true },
    heard: { words: { zh: '征求意见期满', en: 'Comment period ended' }, from: 'HEARING', by: 'machine', to: 'REVIEW' },
    rate: { words: { zh: '评价', en: 'Rate' }, from: 'REVIEW', by: 'community', to: 'RATED', form: 'verdict' },
    goOn: { words: { zh: '继续办理', en: 'Continue work' }, from: 'REVIEW', by: 'community', to: 'ASKED', form: 'reason', most: 2 },
    rest: { words: { zh: '公开期满', en: 'Publication ended' }, from: 'RATED', by: 'machine', to: 'OVER' },
    drop: {
      words: { zh: '终止', en: 'Terminate' },
      from: ['NEEDED', 'ASKED', 'DOING'],
      by: 'community',
      to: 'DROPPED',
      form: 'reason',
      anytime: true,
    },
  },
  whole: [],
})
