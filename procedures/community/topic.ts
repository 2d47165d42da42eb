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
  words: { zh: '社区议事', en: 'Community consultation' },
  about: {
    zh: '社区就反复出现的问题组织协商、制定方案、评估成效。全程公开，居民可发表意见。',
    en: 'Discuss recurring issues, agree a plan and review results. Residents can follow and comment.',
  },
  basis: 'COBUILD-TIMES',
  sides: { community: { may: 'take:case' }, machine: 'machine' },
  forms: {
    topic: {
      what: {
        words: { zh: '商量什么事？此项将公开，请勿填写姓名', en: 'What is the topic? This is public; do not include names' },
        short: { zh: '议题', en: 'Topic' },
        type: 'text',
        listed: true,
      },
      why: {
        words: { zh: '为什么要商量？', en: 'Why does it need discussing?' },
        short: { zh: '议题背景', en: 'Background' },
        type: 'text',
      },
    },
    views: {
      views: {
        words: { zh: '怎么商量的？请写明协商方式和各方观点', en: 'How was it discussed? State the method and the views heard' },
        short: { zh: '协商意见', en: 'Discussion summary' },
        type: 'text',
      },
    },
    plan: planForm,
    result: resultForm,
    verdict: verdictForm,
    reason: reasonForm,
  },
  voiding: 'all',
  opens: { by: 'community', form: 'topic', state: 'DISCUSSING' },
  states: {
    DISCUSSING: { words: { zh: '协商中', en: 'In discussion' }, shown, within: 'COBUILD-TIMES.discuss' },
    PLANNING: { words: { zh: '待制定方案', en: 'Awaiting plan' }, shown, within: 'COBUILD-TIMES.answer' },
    DOING: { words: { zh: '实施中', en: 'In progress' }, shown, until: 'dueOn' },
    REVIEW: { words: { zh: '待评估', en: 'Awaiting review' }, shown, within: 'COBUILD-TIMES.verify' },
    REVIEWED: { words: { zh: '已评估', en: 'Reviewed' }, shown, within: 'COBUILD-TIMES.shown', otherwise: 'rest' },
    OVER: { words: { zh: '已结束', en: 'Ended' }, end: 'done' },
    DROPPED: { words: { zh: '已终止', en: 'Terminated' }, end: 'withdrawn' },
  },
  steps: {
    sumUp: {
      words: { zh: '汇总意见', en: 'Summarise discussion' },
      from: 'DISCUSSING',
      by: 'community',
      to: 'PLANNING',
      form: 'views',
    },
    plan: { words: { zh: '制定方案', en: 'Create plan' }, from: 'PLANNING', by: 'community', to: 'DOING', form: 'plan' },
    finish: { words: { zh: '提交结果', en: 'Submit result' }, from: 'DOING', by: 'community', to: 'REVIEW', form: 'result' },
    review: { words: { zh: '评估成效', en: 'Review results' }, from: 'REVIEW', by: 'community', to: 'REVIEWED', form: 'verdict' },
    again: {
      words: { zh: '重新协商', en: 'Reopen discussion' },
      from: 'REVIEW',
      by: 'community',
      to: 'DISCUSSING',
      form: 'reason',
      most: 2,
    },
    rest: { words: { zh: '公开期满', en: 'Publication ended' }, from: 'REVIEWED', by: 'machine', to: 'OVER' },
    drop: {
      words: { zh: '终止协商', en: 'End discussion' },
      from: ['DISCUSSING', 'PLANNING', 'DOING'],
      by: 'community',
      to: 'DROPPED',
      form: 'reason',
      anytime: true,
    },
  },
  whole: [],
})
