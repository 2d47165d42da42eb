/**
 * Whistle (吹哨报到): a community or township calls departments and co-building units for help. If a unit refuses, the caller's superior
 * makes a binding ruling. Each unit progresses independently, even while a ruling is pending.
 */
import { type Form, procedure } from '../engine/procedure.ts'
import { reasonForm, resultForm, verdictForm, coBuildingGroup } from './community.ts'

const unitField = { type: 'entry', among: { found: 'units' } } as const
const supportingUnitField = { ...unitField, short: { zh: '配合单位', en: 'Also called' }, optional: true } as const
const calledUnitFields = {
  unit: { words: { zh: '请哪个单位牵头？', en: 'Who is to lead?' }, short: { zh: '牵头单位', en: 'Leads' }, ...unitField, listed: true },
  second: { words: { zh: '第二个单位（可以不选）', en: 'A second unit, if any' }, ...supportingUnitField },
  third: { words: { zh: '第三个单位（可以不选）', en: 'A third unit, if any' }, ...supportingUnitField },
  fourth: { words: { zh: '第四个单位（可以不选）', en: 'A fourth unit, if any' }, ...supportingUnitField },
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
  words: { zh: '吹哨报到', en: 'Whistle' },
  about: {
    zh: '一家办不了的事，由社区（村）或乡镇党组织吹哨，部门和共建单位到场一起办，办完由吹哨的评价。应急哨不能推，急事先打电话。',
    en: 'For what nobody can solve alone, the party organisation of a community or township calls departments and co-building units, and rates the result. An emergency call cannot be refused; ring them first.',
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
        words: { zh: '什么事？在哪里？', en: 'What is it, and where?' },
        short: { zh: '事情', en: 'What' },
        type: 'text',
        listed: true,
      },
      kind: {
        words: { zh: '吹哪种哨？急事用应急哨，老大难用攻坚哨', en: 'Which kind of call?' },
        short: { zh: '类别', en: 'Kind' },
        type: 'one of',
        listed: true,
        options: {
          EMERGENCY: { zh: '应急哨', en: 'Emergency' },
          EVERYDAY: { zh: '日常哨', en: 'Everyday' },
          HARD: { zh: '攻坚哨', en: 'Hard case' },
        },
      },
      ...calledUnitFields,
      report: {
        words: { zh: '居民反映的编号（没有就不填）', en: 'Number of the resident’s report, if any' },
        short: { zh: '反映编号', en: 'Report' },
        type: 'text',
        optional: true,
      },
    },
    ruling: {
      ruling: { words: { zh: '该谁去？为什么？', en: 'Who must go, and why?' }, short: { zh: '裁定', en: 'Ruling' }, type: 'text' },
      ...calledUnitFields,
    },
    news: { news: { words: { zh: '现在怎么样了？', en: 'How do things stand?' }, short: { zh: '进展', en: 'News' }, type: 'text' } },
    released: {
      whom: {
        words: { zh: '不再等哪个单位？', en: 'Which unit is waited for no more?' },
        short: { zh: '不再等', en: 'Released' },
        type: 'entry',
        among: { answered: unitSides },
      },
      ...reasonForm,
    },
    reason: reasonForm,
    result: resultForm,
    verdict: verdictForm,
  },
  opens: { by: 'caller', form: 'call', state: 'CALLED' },
  states: {
    CALLED: { words: { zh: '待应哨', en: 'To be acknowledged' }, ...activeStateSettings('answer') },
    DISPUTED: { words: { zh: '待上级裁定', en: 'The superior is to rule' }, ...activeStateSettings('decide'), meanwhile: true },
    COMING: { words: { zh: '待到场', en: 'Not there yet' }, ...activeStateSettings('arrive') },
    WORKING: { words: { zh: '正在办', en: 'Under way' }, ...activeStateSettings('settle') },
    FINISHED: { words: { zh: '待评价', en: 'To be rated' }, within: 'COBUILD-TIMES.lookBack' },
    RATED: { words: { zh: '已评价', en: 'Rated' }, end: 'done' },
    DISMISSED: { words: { zh: '上级裁定不用去', en: 'Ruled that nobody need go' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    acknowledge: { words: { zh: '收到，我们来', en: 'We will come' }, from: 'CALLED', by: unitSides, each: true, to: 'COMING' },
    refuse: {
      words: { zh: '不该我们去', en: 'It is not for us' },
      from: 'CALLED',
      by: unitSides,
      to: 'DISPUTED',
      // A unit cannot refuse an emergency call. Responsibility is settled afterwards.
      when: 'answers.kind != "EMERGENCY"',
      form: 'reason',
      anytime: true,
    },
    appeal: {
      words: { zh: '有单位不来，请上级裁定', en: 'Somebody stays away: ask for a ruling' },
      from: ['CALLED', 'COMING', 'WORKING'],
      by: 'caller',
      to: 'DISPUTED',
      form: 'reason',
      anytime: true,
      most: 2,
    },
    release: {
      words: { zh: '不再等某个单位', en: 'Release a unit' },
      from: ['CALLED', 'COMING', 'WORKING'],
      by: 'caller',
      for: 'whom',
      leaves: true,
      to: 'WITHDRAWN',
      form: 'released',
      anytime: true,
    },
    rule: { words: { zh: '裁定谁去', en: 'Rule who goes' }, from: 'DISPUTED', by: 'arbiter', to: 'COMING', form: 'ruling', again: true },
    dismiss: { words: { zh: '都不用去', en: 'Nobody need go' }, from: 'DISPUTED', by: 'arbiter', to: 'DISMISSED', form: 'reason' },
    arrive: { words: { zh: '已到场', en: 'On site' }, from: 'COMING', by: unitSides, each: true, to: 'WORKING' },
    finish: { words: { zh: '办完了', en: 'Our part is done' }, from: 'WORKING', by: unitSides, each: true, to: 'FINISHED', form: 'result' },
    tell: {
      words: { zh: '写进展', en: 'Say how it goes' },
      from: activeStates,
      by: ['caller', ...unitSides],
      to: 'same',
      form: 'news',
      anytime: true,
    },
    rate: { words: { zh: '评价', en: 'Rate the result' }, from: 'FINISHED', by: 'caller', to: 'RATED', form: 'verdict' },
    goOn: { words: { zh: '还没完，接着办', en: 'Not done yet' }, from: 'FINISHED', by: 'caller', to: 'WORKING', form: 'reason', most: 2 },
    withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: activeStates, by: 'caller', to: 'WITHDRAWN', form: 'reason', anytime: true },
  },
  whole: [],
})
