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
  words: { zh: '共建项目', en: 'Needs and projects' },
  about: {
    zh: '社区写下居民的需求，从共建资源里找合适的，单位认领后就是项目。花了多少钱、多少工都公开，听过居民意见才算完。',
    en: 'The community writes down a need and finds a resource; once a unit takes it on it is a project. Money and hours are public, and residents are heard before it ends.',
  },
  basis: 'COBUILD-TIMES',
  local: true,
  agencies: true,
  sides: { community: { may: 'take:case' }, unit: { may: 'take:case', whose: 'resource' }, machine: 'machine' },
  forms: {
    need: {
      what: {
        words: { zh: '居民需要什么？会公开，不要写姓名', en: 'What is needed? It will be public: name nobody' },
        short: { zh: '需求', en: 'Need' },
        type: 'text',
        listed: true,
      },
      kind: {
        words: { zh: '属于哪一类？', en: 'Of which kind?' },
        short: { zh: '类别', en: 'Kind' },
        type: 'one of',
        options: helpCategories,
      },
      day: {
        words: { zh: '哪天要用？', en: 'For which day?' },
        short: { zh: '要用的日期', en: 'Needed on' },
        type: 'day',
        notBefore: 'today',
        within: 'DAY-RANGE.longest',
        listed: true,
      },
      time: { words: { zh: '什么时段？', en: 'At what time?' }, short: { zh: '时段', en: 'Time' }, type: 'one of', options: helpTimeSlots },
    },
    match: {
      resource: {
        words: { zh: '用哪项资源？对口、有空、离得近的在前面', en: 'Which resource? The right kind, free and near come first' },
        short: { zh: '资源', en: 'Resource' },
        type: 'entry',
        among: { found: 'resources' },
        listed: true,
      },
    },
    plan: {
      ...planForm,
      budget: { words: { zh: '预计花多少元？', en: 'How many yuan will it cost?' }, short: { zh: '预算', en: 'Budget' }, type: 'money' },
    },
    result: {
      ...resultForm,
      spent: {
        words: { zh: '一共花了多少元？', en: 'How many yuan were spent in all?' },
        short: { zh: '花费', en: 'Spent' },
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
  opens: { by: 'community', form: 'need', state: 'NEEDED' },
  states: {
    NEEDED: { words: { zh: '待找资源', en: 'A resource is to be found' }, within: 'COBUILD-TIMES.answer' },
    ASKED: { words: { zh: '待认领', en: 'To be taken on' }, within: 'COBUILD-TIMES.answer' },
    DOING: { words: { zh: '正在办', en: 'Under way' }, shown, until: 'dueOn' },
    HEARING: {
      words: { zh: '办完了，请居民说说', en: 'Done: residents have their say' },
      shown,
      within: 'COBUILD-TIMES.remark',
      otherwise: 'heard',
    },
    REVIEW: { words: { zh: '待社区评价', en: 'The community is to rate it' }, shown, within: 'COBUILD-TIMES.lookBack' },
    RATED: { words: { zh: '已评价', en: 'Rated' }, shown, within: 'COBUILD-TIMES.shown', otherwise: 'rest' },
    OVER: { words: { zh: '已结束', en: 'Over' }, end: 'done' },
    DROPPED: { words: { zh: '不办了', en: 'Dropped' }, end: 'withdrawn' },
  },
  steps: {
    ask: { words: { zh: '找资源', en: 'Find a resource' }, from: 'NEEDED', by: 'community', to: 'ASKED', form: 'match' },
    claim: { words: { zh: '认领', en: 'Take it on' }, from: 'ASKED', by: 'unit', to: 'DOING', form: 'plan' },
    decline: { words: { zh: '这次帮不了', en: 'Not this time' }, from: 'ASKED', by: 'unit', to: 'NEEDED', form: 'reason', most: 9 },
    finish: { words: { zh: '办完了', en: 'Done' }, from: 'DOING', by: 'unit', to: 'HEARING', form: 'result', again: true },
    heard: { words: { zh: '听意见期满', en: 'Residents have had their time' }, from: 'HEARING', by: 'machine', to: 'REVIEW' },
    rate: { words: { zh: '评价', en: 'Rate the result' }, from: 'REVIEW', by: 'community', to: 'RATED', form: 'verdict' },
    goOn: { words: { zh: '还没完，接着办', en: 'Not done yet' }, from: 'REVIEW', by: 'community', to: 'ASKED', form: 'reason', most: 2 },
    rest: { words: { zh: '公开期满', en: 'Its time is over' }, from: 'RATED', by: 'machine', to: 'OVER' },
    drop: {
      words: { zh: '不办了', en: 'Drop it' },
      from: ['NEEDED', 'ASKED', 'DOING'],
      by: 'community',
      to: 'DROPPED',
      form: 'reason',
      anytime: true,
    },
  },
  whole: [],
})
