/**
 * Neighbourhood topics (社区议事). The community discusses a recurring problem, makes a plan, carries it out and reviews the result.
 * Residents can see each stage.
 */
import { procedure } from '../engine/procedure.ts'
import { planForm, reasonForm, resultForm, verdictForm, residentGroup } from './community.ts'

const shown = 'everybody'

export const topic = procedure({
  code: 'topic',
  version: 1,
  ...residentGroup,
  words: { zh: '社区议事', en: 'Neighbourhood topic' },
  about: {
    zh: '反复出现的问题，社区请大家一起商量，定方案，办完再回头看。每一步居民都看得到，也都能说话。',
    en: 'What keeps coming back is discussed by all, planned, done and reviewed. Residents see each step and can have their say.',
  },
  basis: 'COBUILD-TIMES',
  sides: { community: { may: 'take:case' }, machine: 'machine' },
  forms: {
    topic: {
      what: {
        words: { zh: '商量什么事？会公开，不要写姓名', en: 'What is to be discussed? It is public: name nobody' },
        short: { zh: '议题', en: 'Topic' },
        type: 'text',
        listed: true,
      },
      why: { words: { zh: '为什么要商量？', en: 'Why does it need discussing?' }, short: { zh: '起因', en: 'Why' }, type: 'text' },
    },
    views: {
      views: {
        words: { zh: '怎么商量的？大家怎么说？', en: 'How was it discussed, and what was said?' },
        short: { zh: '大家的意见', en: 'Views' },
        type: 'text',
      },
    },
    plan: planForm,
    result: resultForm,
    verdict: verdictForm,
    reason: reasonForm,
  },
  opens: { by: 'community', form: 'topic', state: 'DISCUSSING' },
  states: {
    DISCUSSING: { words: { zh: '正在商量', en: 'Being discussed' }, shown, within: 'COBUILD-TIMES.discuss' },
    PLANNING: { words: { zh: '待定方案', en: 'To be planned' }, shown, within: 'COBUILD-TIMES.answer' },
    DOING: { words: { zh: '正在办', en: 'Under way' }, shown, until: 'dueOn' },
    REVIEW: { words: { zh: '待回头看', en: 'To be reviewed' }, shown, within: 'COBUILD-TIMES.verify' },
    REVIEWED: { words: { zh: '已回头看', en: 'Reviewed' }, shown, within: 'COBUILD-TIMES.shown', otherwise: 'rest' },
    OVER: { words: { zh: '已结束', en: 'Over' }, end: 'done' },
    DROPPED: { words: { zh: '不再商量', en: 'Dropped' }, end: 'withdrawn' },
  },
  steps: {
    sumUp: {
      words: { zh: '记下大家的意见', en: 'Sum up what was said' },
      from: 'DISCUSSING',
      by: 'community',
      to: 'PLANNING',
      form: 'views',
    },
    plan: { words: { zh: '定方案', en: 'Make the plan' }, from: 'PLANNING', by: 'community', to: 'DOING', form: 'plan' },
    finish: { words: { zh: '办完了', en: 'Done' }, from: 'DOING', by: 'community', to: 'REVIEW', form: 'result' },
    review: { words: { zh: '回头看', en: 'Review it' }, from: 'REVIEW', by: 'community', to: 'REVIEWED', form: 'verdict' },
    again: {
      words: { zh: '不管用，再商量', en: 'Discuss it again' },
      from: 'REVIEW',
      by: 'community',
      to: 'DISCUSSING',
      form: 'reason',
      most: 2,
    },
    rest: { words: { zh: '公开期满', en: 'Its time is over' }, from: 'REVIEWED', by: 'machine', to: 'OVER' },
    drop: {
      words: { zh: '不再商量', en: 'Drop it' },
      from: ['DISCUSSING', 'PLANNING', 'DOING'],
      by: 'community',
      to: 'DROPPED',
      form: 'reason',
      anytime: true,
    },
  },
  whole: [],
})
