/**
 * Emergency command and dispatch (指挥调度). The township dispatches units, or the county does for serious incidents. Units may leave only
 * after the commander confirms that the incident is over. The county reports to the next level, and its head is notified of level III and
 * above. Source: 突发事件应对法 17, 60, 72, 92.
 * Pages open incidents in server/modules/command/incidents instead. This procedure stays for stored cases and for programs (ADR 0046).
 */
import { incidentLevels } from '#contract/command/alarms'
import { incidentCategories } from '#contract/command/incidentTerms'
import { type Field, type Form, procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { dutyGroup } from './duty.ts'

const stationField = { type: 'entry', among: { register: 'stations' } } as const
const optionalUnitField = { words: { zh: '还有吗？', en: 'Any other unit?' }, ...stationField, optional: true } as const

/** The dispatched units; the first one leads. Each gets a task, but the platform does not phone them. */
const dispatchForm = {
  unit: {
    words: { zh: '派哪个单位牵头？请先电话通知，再登记', en: 'Which unit will lead? Phone them first' },
    short: { zh: '牵头单位', en: 'Lead unit' },
    ...stationField,
    listed: true,
  },
  second: {
    words: { zh: '还要哪个单位去？', en: 'Which unit will assist?' },
    short: { zh: '配合单位', en: 'Supporting unit' },
    ...stationField,
    optional: true,
  },
  third: { ...optionalUnitField, short: { zh: '其他配合单位', en: 'Other supporting unit' } },
  others: {
    words: {
      zh: '还叫了哪些不在名单里的？如派出所、消防、卫生院',
      en: 'Were any unlisted responders called, such as police, fire or medical services?',
    },
    short: { zh: '其他力量', en: 'Other responders' },
    type: 'text',
    optional: true,
  },
  task: { words: { zh: '到了先做什么？', en: 'What is to be done first?' }, short: { zh: '处置任务', en: 'Task' }, type: 'text' },
} as const satisfies Form

/** Units dispatched later. */
const reinforcementForm = {
  fourth: {
    words: { zh: '再派哪个单位？请先电话通知，再登记', en: 'Which unit will reinforce? Phone them first' },
    short: { zh: '增派单位', en: 'Reinforcement' },
    ...stationField,
  },
  fifth: { ...optionalUnitField, short: { zh: '其他增派单位', en: 'Other reinforcement' } },
} as const satisfies Form

const unitSides = ['unit', 'second', 'third', 'fourth', 'fifth'] as const

/** Source: 突发事件应对法 3, 71. */
const { I, II, III, IV } = incidentLevels.words
const levels = { IV, III, II, I }
const { NATURAL, ACCIDENT, HEALTH, SECURITY } = incidentCategories.words
const routine = { ROUTINE: { zh: '日常事件（乡镇处置）', en: 'Routine (township level)' } }
const level = {
  words: { zh: '按应急预案是哪一级？', en: 'Which level, by the emergency plan?' },
  short: { zh: '事件等级', en: 'Level' },
  type: 'one of',
  listed: true,
  options: levels,
} as const satisfies Field

const dispatchedUnitField = { type: 'entry', among: { answered: unitSides } } as const

const [isRoutine, isGrave] = ['answers.level == "ROUTINE"', 'answers.level in ["III", "II", "I"]']
const commanders = ['town', 'county', 'prefecture', 'province'] as const
/** The township commands only routine incidents. */
const commanderStep = { from: ['CALLED', 'ON_SITE'], by: commanders, whenBy: { town: isRoutine }, anytime: true } as const
const confirmationTargets = [{ when: isRoutine, to: 'TOWN_CHECKS' }, { to: 'COUNTY_CHECKS' }] as const
const dispatchTargets = [{ when: isRoutine, to: 'TOWN' }, { to: 'COUNTY' }] as const
const activeStates = ['TOWN', 'COUNTY', 'PREFECTURE', 'PROVINCE', 'CALLED', 'ON_SITE', 'TOWN_CHECKS', 'COUNTY_CHECKS'] as const
const followedByCommanders = { followedBy: [...commanders, 'head'] } as const
const responseReport = { paper: { zh: '处置报告', en: 'Response report' }, record: true } as const

const dismissStep = { words: { zh: '无需处置', en: 'Close without action' }, to: 'DISMISSED', form: 'dismissal', anytime: true } as const
const escalationStep = { form: 'worse', anytime: true, most: 3 } as const
const takeCommandStep = { words: { zh: '接管指挥', en: 'Take command' }, to: 'CALLED', again: true, form: 'respond' } as const
/** A commander who has escalated may dispatch units without waiting for the reply. */
const dispatchWithoutWaitingStep = {
  ...takeCommandStep,
  words: { zh: '先期处置', en: 'Start initial response' },
  anytime: true,
} as const

export const event = procedure({
  code: 'event',
  version: 1,
  ...dutyGroup,
  words: { zh: '指挥调度', en: 'Command and dispatch' },
  about: {
    zh: '登记突发事件的接报、指派和处置情况。系统不会自动呼叫，指派前请电话通知；有人员受伤或被困，请先拨打110、119、120。',
    en: 'Log incidents and responses. The system makes no calls, so phone the units you dispatch. If anyone is hurt or trapped, call 110, 119 or 120 first.',
  },
  basis: 'EVENT-LAW',
  grave: { by: 'level', answers: ['III', 'II', 'I'] },
  sides: {
    town: { matter: 'ANY', level: 'TOWNSHIP' },
    county: { matter: 'EMERGENCY', level: 'COUNTY' },
    // The same duty room as `county`. It is a separate side because its report to the next level has its own deadline.
    reporter: { matter: 'EMERGENCY', level: 'COUNTY' },
    head: { matter: 'GOVERNMENT', level: 'COUNTY', head: true },
    prefecture: { matter: 'EMERGENCY', level: 'PREFECTURE' },
    province: { matter: 'EMERGENCY', level: 'PROVINCE' },
    unit: { may: 'take:case', whose: 'unit' },
    second: { may: 'take:case', whose: 'second' },
    third: { may: 'take:case', whose: 'third' },
    fourth: { may: 'take:case', whose: 'fourth' },
    fifth: { may: 'take:case', whose: 'fifth' },
    machine: 'machine',
  },
  forms: {
    report: {
      what: {
        words: { zh: '发生了什么？', en: 'What has happened?' },
        short: { zh: '事件描述', en: 'Description' },
        type: 'text',
        listed: true,
      },
      where: {
        words: { zh: '在哪里？请具体到村组、路段或门牌', en: 'Where exactly? Give the hamlet, road section or house number' },
        short: { zh: '事发地点', en: 'Location' },
        type: 'text',
        listed: true,
      },
      since: {
        words: { zh: '什么时候发生的？', en: 'When did it happen?' },
        short: { zh: '发生时间', en: 'Time of incident' },
        type: 'text',
        optional: true,
      },
      caller: {
        words: { zh: '谁报的，怎么联系？', en: 'Who reported it, and what are their contact details?' },
        short: { zh: '报告人及联系方式', en: 'Reporter and contact' },
        type: 'text',
        optional: true,
      },
      kind: {
        words: { zh: '属于哪一类？', en: 'Which category?' },
        short: { zh: '类别', en: 'Category' },
        type: 'one of',
        options: {
          NATURAL,
          ACCIDENT,
          HEALTH,
          SECURITY,
          OTHER: { zh: '其他紧急事件', en: 'Other emergency' },
        },
      },
      source: {
        words: { zh: '怎么知道的？', en: 'How was it reported?' },
        short: { zh: '来源', en: 'Source' },
        type: 'one of',
        options: {
          CALL: { zh: '群众来电来访', en: 'Public call or visit' },
          HOTLINE: { zh: '12345热线', en: '12345 hotline' },
          GRID: { zh: '网格员、村组干部', en: 'Grid worker or village official' },
          SENSOR: { zh: '监测预警', en: 'Monitoring' },
          DUTY: { zh: '值班巡查', en: 'Duty patrol' },
          SUPERIOR: { zh: '上级通知', en: 'Higher-level notice' },
        },
      },
      level: {
        ...level,
        words: {
          zh: '有多严重？有人伤亡、被困的，至少选“一般”',
          en: 'How serious is it? Select at least “General” if anyone is hurt or trapped',
        },
        options: { ...routine, ...levels },
      },
    },
    call: dispatchForm,
    more: reinforcementForm,
    worse: {
      level,
      need: {
        words: { zh: '需要上级做什么？', en: 'What support is needed?' },
        short: { zh: '请求支援事项', en: 'Support needed' },
        type: 'text',
      },
    },
    respond: {
      level: { ...level, options: { ...routine, ...levels } },
      plan: {
        words: { zh: '启动哪个预案？', en: 'Which emergency plan is in force?' },
        short: { zh: '应急预案', en: 'Plan' },
        type: 'text',
        optional: true,
      },
      expected: {
        words: { zh: '响应预计到什么时候？', en: 'Until when is the response expected to last?' },
        short: { zh: '预计期限', en: 'Expected duration' },
        type: 'text',
        when: 'answers.level != "ROUTINE"',
      },
      ...dispatchForm,
      unit: {
        ...dispatchForm.unit,
        words: {
          zh: '派哪个单位牵头？含已在现场的单位。请先电话通知，再登记',
          en: 'Which unit will lead? Include units already on site, and phone them first',
        },
      },
    },
    sent: {
      reported: {
        words: { zh: '什么时候、向上级哪里报告了？', en: 'When was it reported to the next level, and to whom?' },
        short: { zh: '上报时间及单位', en: 'Report time and recipient' },
        type: 'text',
      },
    },
    instruction: {
      instruction: {
        words: { zh: '有什么批示？', en: 'Any instruction?' },
        short: { zh: '批示', en: 'Instruction' },
        type: 'text',
        optional: true,
      },
    },
    arrived: {
      whom: {
        words: { zh: '哪个单位到了？全部到场的无需选择', en: 'Which unit has arrived? Leave blank if all have' },
        short: { zh: '到场单位', en: 'Unit on site' },
        ...dispatchedUnitField,
        optional: true,
      },
    },
    finished: {
      whom: {
        words: { zh: '哪个单位处置完了？', en: 'Which unit has finished?' },
        short: { zh: '完成处置单位', en: 'Unit finished' },
        ...dispatchedUnitField,
      },
      result: {
        words: { zh: '他们报告做了什么？', en: 'What result did they report?' },
        short: { zh: '处置结果', en: 'Result' },
        type: 'text',
      },
    },
    released: {
      whom: {
        words: { zh: '不再等哪个单位？', en: 'Which unit should be released?' },
        short: { zh: '解除任务单位', en: 'Unit released' },
        ...dispatchedUnitField,
      },
      reason: { words: { zh: '为什么？', en: 'Why?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' },
    },
    over: {
      final: {
        words: { zh: '什么时候、向上级哪里报了处置结果？', en: 'When was the outcome reported to the next level, and to whom?' },
        short: { zh: '终报时间及单位', en: 'Final report time and recipient' },
        type: 'text',
      },
    },
    reason: {
      reason: {
        words: { zh: '为什么去不了？请先电话告知值班室', en: 'Why are you unable to attend? Call the duty room first' },
        short: { zh: '原因', en: 'Reason' },
        type: 'text',
      },
    },
    dismissal: {
      dismissal: {
        words: {
          zh: '为什么不用派人？重复接报的请注明原事件，已移交的请注明接收单位',
          en: 'Why is no action needed? Give the earlier report or the unit it was referred to',
        },
        short: { zh: '无需处置原因', en: 'Reason for no action' },
        type: 'text',
        must: { hold: 'size(answers.dismissal) >= 5', says: { zh: '请填写具体原因', en: 'Enter a specific reason' } },
      },
    },
    news: {
      news: { words: { zh: '现在怎么样了？', en: 'What is the latest progress?' }, short: { zh: '续报内容', en: 'Update' }, type: 'text' },
    },
    result: {
      result: {
        words: {
          zh: '做了什么？请写明已采取的措施及险情是否排除',
          en: 'What was done? State the actions taken and whether the site is safe',
        },
        short: { zh: '处置结果', en: 'Result' },
        type: 'text',
      },
    },
    rest: {
      rest: {
        words: { zh: '还有什么没做完？', en: 'What is left to do?' },
        short: { zh: '未完成事项', en: 'Outstanding work' },
        type: 'text',
      },
    },
    review: {
      cause: { words: { zh: '怎么发生的？', en: 'What caused it?' }, short: { zh: '经过和原因', en: 'Cause' }, type: 'text' },
      lesson: {
        words: { zh: '这次处置，哪里好、哪里不好？', en: 'What went well, and what did not?' },
        short: { zh: '经验教训', en: 'Lessons' },
        type: 'text',
      },
      change: {
        words: { zh: '要改什么？请写明责任人和完成期限', en: 'What will be improved? State who is responsible and the deadline' },
        short: { zh: '改进措施', en: 'Improvements' },
        type: 'text',
      },
      above: {
        words: { zh: '总结什么时候、报给了上一级政府哪里？', en: 'When and to whom was the summary submitted?' },
        short: { zh: '总结报送时间及单位', en: 'Summary date and recipient' },
        type: 'text',
      },
    },
  },
  voiding: { remedy: remedies.dutyLog },
  opens: { by: ['town', 'county'], form: 'report', state: 'RECEIVED' },
  states: {
    RECEIVED: { words: { zh: '已接报', en: 'Received' }, otherwise: 'sort' },
    TOWN: { words: { zh: '待乡镇指派', en: 'Awaiting township dispatch' }, within: 'EVENT-TIMES.call', ...followedByCommanders },
    COUNTY: {
      words: { zh: '待县级定级指派', en: 'Awaiting county dispatch' },
      within: 'EVENT-TIMES.call',
      ...followedByCommanders,
    },
    PREFECTURE: {
      words: { zh: '待州市接管', en: 'Awaiting prefecture command' },
      within: 'EVENT-TIMES.call',
      ...followedByCommanders,
    },
    PROVINCE: {
      words: { zh: '待省级接管', en: 'Awaiting provincial command' },
      within: 'EVENT-TIMES.call',
      ...followedByCommanders,
    },
    CALLED: { words: { zh: '待到场', en: 'Awaiting arrival' }, within: 'EVENT-TIMES.arrive', ...followedByCommanders },
    ON_SITE: { words: { zh: '现场处置中', en: 'On site' }, within: 'EVENT-TIMES.settle', ...followedByCommanders },
    TOWN_CHECKS: {
      words: { zh: '待乡镇确认', en: 'Awaiting township confirmation' },
      within: 'EVENT-TIMES.check',
      ...followedByCommanders,
    },
    COUNTY_CHECKS: {
      words: { zh: '待县级确认', en: 'Awaiting county confirmation' },
      within: 'EVENT-TIMES.check',
      ...followedByCommanders,
    },
    REVIEW: { words: { zh: '待复盘', en: 'Awaiting review' }, ...responseReport, within: 'EVENT-TIMES.lookBack' },
    CLOSED: { words: { zh: '已处置', en: 'Closed' }, ...responseReport, end: 'done' },
    REVIEWED: {
      words: { zh: '已复盘', en: 'Reviewed' },
      paper: { zh: '处置和复盘报告', en: 'Response and review report' },
      record: true,
      end: 'done',
    },
    DISMISSED: { words: { zh: '已关闭（无需处置）', en: 'Closed without action' }, end: 'refused' },
  },
  steps: {
    sort: {
      words: { zh: '按等级自动分派', en: 'Routed by level' },
      from: 'RECEIVED',
      by: 'machine',
      to: dispatchTargets,
    },
    call: { words: { zh: '指派', en: 'Dispatch' }, from: 'TOWN', by: 'town', to: 'CALLED', form: 'call' },
    respond: {
      words: { zh: '定级指派', en: 'Grade and dispatch' },
      from: 'COUNTY',
      by: 'county',
      to: 'CALLED',
      again: true,
      form: 'respond',
    },
    handUp: {
      words: { zh: '申请提级处置', en: 'Escalate to county' },
      from: ['TOWN', 'CALLED', 'ON_SITE', 'TOWN_CHECKS'],
      by: 'town',
      to: 'COUNTY',
      when: isRoutine,
      form: 'worse',
      anytime: true,
      most: 1,
    },
    toPrefecture: {
      words: { zh: '提请州市指挥', en: 'Escalate to prefecture' },
      from: ['COUNTY', 'CALLED', 'ON_SITE'],
      by: 'county',
      to: 'PREFECTURE',
      ...escalationStep,
    },
    toProvince: {
      words: { zh: '提请省级指挥', en: 'Escalate to province' },
      from: ['PREFECTURE', 'CALLED', 'ON_SITE'],
      by: 'prefecture',
      to: 'PROVINCE',
      ...escalationStep,
    },
    prefectureCommands: { from: 'PREFECTURE', by: 'prefecture', ...takeCommandStep },
    provinceCommands: { from: 'PROVINCE', by: 'province', ...takeCommandStep },
    takeBack: { from: ['PREFECTURE', 'PROVINCE'], by: 'county', ...dispatchWithoutWaitingStep },
    prefectureTakesBack: { from: 'PROVINCE', by: 'prefecture', ...dispatchWithoutWaitingStep },
    dismiss: { from: 'TOWN', by: 'town', ...dismissStep },
    // The township cannot dismiss an incident that waits for the county. From level III, only the county's head can.
    dismissAbove: { from: 'COUNTY', by: ['county', 'head'], whenBy: { county: `!(${isGrave})` }, ...dismissStep },
    reportUp: {
      words: { zh: '登记上报情况', en: 'Log report to higher level' },
      from: activeStates,
      by: 'reporter',
      to: 'same',
      form: 'sent',
      when: 'answers.level != "ROUTINE"',
      owed: { words: { zh: '待上报', en: 'Report to higher level due' }, within: 'EVENT-REPORT.reportUp' },
    },
    instruct: {
      words: { zh: '阅批', en: 'Review and instruct' },
      from: activeStates,
      by: 'head',
      to: 'same',
      form: 'instruction',
      when: isGrave,
      owed: { words: { zh: '待县领导阅批', en: 'Awaiting county leader’s review' }, within: 'EVENT-REPORT.instruct' },
    },
    arrive: { words: { zh: '确认到场', en: 'Confirm arrival' }, from: 'CALLED', by: unitSides, each: true, to: 'ON_SITE' },
    arriveNoted: {
      words: { zh: '代录到场', en: 'Log unit arrival' },
      from: 'CALLED',
      by: commanders,
      for: 'whom',
      to: 'ON_SITE',
      form: 'arrived',
      anytime: true,
    },
    finishNoted: {
      words: { zh: '代录处置结果', en: 'Log unit result' },
      ...commanderStep,
      for: 'whom',
      to: confirmationTargets,
      form: 'finished',
    },
    release: {
      words: { zh: '解除单位任务', en: 'Release a unit' },
      ...commanderStep,
      for: 'whom',
      leaves: true,
      to: dispatchTargets,
      form: 'released',
      most: 9,
    },
    more: { words: { zh: '增派', en: 'Send reinforcements' }, ...commanderStep, to: 'same', form: 'more', most: 1 },
    decline: {
      words: { zh: '退回任务', en: 'Decline task' },
      from: ['CALLED', 'ON_SITE'],
      by: unitSides,
      to: dispatchTargets,
      form: 'reason',
      anytime: true,
      leaves: true,
      most: 9,
    },
    tell: {
      words: { zh: '续报', en: 'Add update' },
      from: ['TOWN', 'COUNTY', 'PREFECTURE', 'PROVINCE', 'CALLED', 'ON_SITE'],
      by: [...commanders, 'head', ...unitSides],
      to: 'same',
      form: 'news',
      anytime: true,
    },
    finish: {
      words: { zh: '提交处置结果', en: 'Submit result' },
      from: 'ON_SITE',
      by: unitSides,
      each: true,
      to: confirmationTargets,
      form: 'result',
    },
    close: { words: { zh: '确认撤离', en: 'Confirm stand-down' }, from: 'TOWN_CHECKS', by: 'town', to: 'CLOSED' },
    standDown: {
      words: { zh: '解除响应', en: 'End response' },
      from: 'COUNTY_CHECKS',
      by: 'county',
      to: 'REVIEW',
      form: 'over',
      notBefore: { after: 'reportUp' },
      notWhoDid: ['finish', 'finishNoted'],
    },
    goOn: {
      words: { zh: '继续处置', en: 'Continue response' },
      from: ['TOWN_CHECKS', 'COUNTY_CHECKS'],
      by: ['town', 'county'],
      whenBy: { town: isRoutine },
      to: 'ON_SITE',
      form: 'rest',
      anytime: true,
      most: 5,
    },
    review: { words: { zh: '复盘', en: 'Review incident' }, from: 'REVIEW', by: 'county', to: 'REVIEWED', form: 'review' },
  },
  whole: [],
})
