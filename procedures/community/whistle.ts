/**
 * Whistle (吹哨报到): a community or township calls departments and co-building units for help. If a unit refuses, the caller's superior
 * makes a binding ruling. Each unit progresses independently, even while a ruling is pending.
 */
import { type Form, procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { reasonForm, resultForm, verdictForm, coBuildingGroup } from './community.ts'

const unitField = { type: 'entry', among: { found: 'units' } } as const
const supportingUnitField = { ...unitField, optional: true } as const
const calledUnitFields = {
  unit: {
    words: { zh: '请哪个单位牵头？', en: 'Which unit will lead?' },
    short: { zh: '牵头单位', en: 'Lead unit' },
    ...unitField,
    listed: true,
  },
  second: { words: { zh: '配合单位一', en: 'Supporting unit 1' }, ...supportingUnitField },
  third: { words: { zh: '配合单位二', en: 'Supporting unit 2' }, ...supportingUnitField },
  fourth: { words: { zh: '配合单位三', en: 'Supporting unit 3' }, ...supportingUnitField },
} as const satisfies Form
const unitSides = ['unit', 'second', 'third', 'fourth'] as const
const activeStates = ['CALLED', 'DISPUTED', 'COMING', 'WORKING'] as const

/** Builds the settings of an active state: the time limit depends on the kind of call, and the caller follows the case. */
const activeStateSettings = (time: string) =>
  ({
    followedBy: ['caller'],
    within: `WHISTLE-EVERYDAY.${time}`,
    varies: { by: 'kind', times: { EMERGENCY: `WHISTLE-EMERGENCY.${time}`, HARD: `WHISTLE-HARD.${time}` } },
  }) as const

export const whistle = procedure({
  code: 'whistle',
  version: 1,
  ...coBuildingGroup,
  words: { zh: '吹哨报到', en: 'Joint response' },
  about: {
    zh: '社区（村）或乡镇党组织吹哨，部门和共建单位到场联办。应急哨不得拒绝，紧急事项请先电话联系。',
    en: 'Community or township Party organisations call in departments and partners. Emergency calls cannot be declined; phone first.',
  },
  basis: 'WHISTLE',
  grave: { by: 'kind', answers: ['EMERGENCY'] },
  local: true,
  agencies: true,
  sides: {
    caller: { may: 'take:case' },
    arbiter: { may: 'decide:case', above: true },
    unit: { may: 'take:case', whose: 'unit' },
    second: { may: 'take:case', whose: 'second' },
    third: { may: 'take:case', whose: 'third' },
    fourth: { may: 'take:case', whose: 'fourth' },
  },
  forms: {
    call: {
      what: {
        words: { zh: '什么事，在哪里？', en: 'What is it, and where?' },
        short: { zh: '事由及地点', en: 'Issue and location' },
        type: 'text',
        listed: true,
      },
      kind: {
        words: { zh: '吹哪种哨？紧急事项选应急哨，疑难问题选攻坚哨', en: 'Which kind of call? Choose by urgency and difficulty' },
        short: { zh: '吹哨类型', en: 'Call type' },
        type: 'one of',
        listed: true,
        options: {
          EMERGENCY: { zh: '应急哨', en: 'Emergency' },
          EVERYDAY: { zh: '日常哨', en: 'Routine' },
          HARD: { zh: '攻坚哨', en: 'Complex issue' },
        },
      },
      ...calledUnitFields,
      report: {
        words: { zh: '居民反映问题的编号', en: 'Number of the resident’s report, if any' },
        short: { zh: '随手拍编号', en: 'Report number' },
        type: 'text',
        optional: true,
      },
    },
    ruling: {
      ruling: { words: { zh: '该谁去，理由是什么？', en: 'Who must go, and why?' }, short: { zh: '裁定意见', en: 'Ruling' }, type: 'text' },
      ...calledUnitFields,
    },
    news: {
      news: {
        words: { zh: '现在怎么样了？', en: 'What is the latest progress?' },
        short: { zh: '办理进展', en: 'Progress' },
        type: 'text',
      },
    },
    released: {
      whom: {
        words: { zh: '不再等哪个单位？', en: 'Which unit should be released?' },
        short: { zh: '解除任务单位', en: 'Unit released' },
        type: 'entry',
        among: { answered: unitSides },
      },
      ...reasonForm,
    },
    reason: reasonForm,
    result: resultForm,
    verdict: verdictForm,
  },
  voiding: { remedy: remedies.answered },
  opens: { by: 'caller', form: 'call', state: 'CALLED' },
  states: {
    CALLED: { words: { zh: '待应哨', en: 'Awaiting response' }, ...activeStateSettings('answer') },
    DISPUTED: { words: { zh: '待上级裁定', en: 'Awaiting ruling' }, ...activeStateSettings('decide'), meanwhile: true },
    COMING: { words: { zh: '待到场', en: 'Awaiting arrival' }, ...activeStateSettings('arrive') },
    WORKING: { words: { zh: '办理中', en: 'In progress' }, ...activeStateSettings('settle') },
    FINISHED: { words: { zh: '待评价', en: 'Awaiting rating' }, within: 'COBUILD-TIMES.lookBack' },
    RATED: { words: { zh: '已评价', en: 'Rated' }, end: 'done' },
    DISMISSED: { words: { zh: '已裁定无需到场', en: 'No attendance required' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    acknowledge: { words: { zh: '确认应哨', en: 'Accept call' }, from: 'CALLED', by: unitSides, each: true, to: 'COMING' },
    refuse: {
      words: { zh: '提出职责异议', en: 'Dispute responsibility' },
      from: 'CALLED',
      by: unitSides,
      to: 'DISPUTED',
      // A unit cannot refuse an emergency call. Responsibility is settled afterwards.
      when: 'answers.kind != "EMERGENCY"',
      form: 'reason',
      anytime: true,
    },
    appeal: {
      words: { zh: '提请上级裁定', en: 'Request ruling' },
      from: ['CALLED', 'COMING', 'WORKING'],
      by: 'caller',
      to: 'DISPUTED',
      form: 'reason',
      anytime: true,
      most: 2,
    },
    release: {
      words: { zh: '解除单位任务', en: 'Release a unit' },
      from: ['CALLED', 'COMING', 'WORKING'],
      by: 'caller',
      for: 'whom',
      leaves: true,
      to: 'WITHDRAWN',
      form: 'released',
      anytime: true,
    },
    rule: { words: { zh: '裁定承办单位', en: 'Assign units' }, from: 'DISPUTED', by: 'arbiter', to: 'COMING', form: 'ruling', again: true },
    dismiss: { words: { zh: '裁定无需到场', en: 'Dismiss call' }, from: 'DISPUTED', by: 'arbiter', to: 'DISMISSED', form: 'reason' },
    arrive: { words: { zh: '确认到场', en: 'Confirm arrival' }, from: 'COMING', by: unitSides, each: true, to: 'WORKING' },
    finish: { words: { zh: '提交结果', en: 'Submit result' }, from: 'WORKING', by: unitSides, each: true, to: 'FINISHED', form: 'result' },
    tell: {
      words: { zh: '反馈进展', en: 'Update progress' },
      from: activeStates,
      by: ['caller', ...unitSides],
      to: 'same',
      form: 'news',
      anytime: true,
    },
    rate: { words: { zh: '评价', en: 'Rate' }, from: 'FINISHED', by: 'caller', to: 'RATED', form: 'verdict' },
    goOn: { words: { zh: '继续办理', en: 'Continue work' }, from: 'FINISHED', by: 'caller', to: 'WORKING', form: 'reason', most: 2 },
    withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: activeStates, by: 'caller', to: 'WITHDRAWN', form: 'reason', anytime: true },
  },
  whole: [],
})
