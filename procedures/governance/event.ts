/**
 * Emergency command and dispatch (指挥调度). The township dispatches units, or the county does for serious incidents. Units may leave only
 * after the commander confirms that the incident is over. The county reports to the next level, and its head is notified of level III and
 * above. Source: 突发事件应对法 17, 60, 72, 92.
 */
import { type Field, type Form, procedure } from '../engine/procedure.ts'
import { dutyGroup } from './duty.ts'

const stationField = { type: 'entry', among: { register: 'stations' } } as const
const optionalUnitField = { words: { zh: '还有吗？', en: 'Anybody else?' }, ...stationField, optional: true } as const

/** The dispatched units; the first one leads. Each gets a task, but the platform does not phone them. */
const dispatchForm = {
  unit: {
    words: { zh: '派哪个单位牵头？先打电话叫人，再记在这里', en: 'Who goes, and leads? Call them by telephone first, then write it down' },
    short: { zh: '牵头单位', en: 'Leads' },
    ...stationField,
    listed: true,
  },
  second: {
    words: { zh: '还要哪个单位去？', en: 'Who else goes?' },
    short: { zh: '配合单位', en: 'Also goes' },
    ...stationField,
    optional: true,
  },
  third: { ...optionalUnitField, short: { zh: '配合单位', en: 'Also goes' } },
  others: {
    words: {
      zh: '还叫了哪些不在名单里的？如派出所、消防、卫生院',
      en: 'Who else was called that is not listed, such as police, fire brigade or hospital?',
    },
    short: { zh: '其他力量', en: 'Also called' },
    type: 'text',
    optional: true,
  },
  task: { words: { zh: '到了先做什么？', en: 'What is to be done first?' }, short: { zh: '任务', en: 'Task' }, type: 'text' },
} as const satisfies Form

/** Units dispatched later. */
const reinforcementForm = {
  fourth: {
    words: { zh: '再派哪个单位？先打电话叫人，再记在这里', en: 'Who else goes? Call them by telephone first, then write it down' },
    short: { zh: '增派单位', en: 'Called later' },
    ...stationField,
  },
  fifth: { ...optionalUnitField, short: { zh: '增派单位', en: 'Called later' } },
} as const satisfies Form

const unitSides = ['unit', 'second', 'third', 'fourth', 'fifth'] as const

/** Source: 突发事件应对法 3, 71. */
const levels = {
  IV: { zh: '一般（Ⅳ级）', en: 'Ordinary (IV)' },
  III: { zh: '较大（Ⅲ级）', en: 'Larger (III)' },
  II: { zh: '重大（Ⅱ级）', en: 'Grave (II)' },
  I: { zh: '特别重大（Ⅰ级）', en: 'Very grave (I)' },
}
const routine = { ROUTINE: { zh: '日常急事，乡镇处置得了', en: 'Routine: the township can deal with it' } }
const level = {
  words: { zh: '按应急预案是哪一级？', en: 'Which level, by the emergency plan?' },
  short: { zh: '级别', en: 'Level' },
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
const responseReport = { paper: { zh: '处置报告', en: 'Report on the response' }, record: true } as const

const dismissStep = { words: { zh: '不用派人', en: 'Nobody need go' }, to: 'DISMISSED', form: 'dismissal', anytime: true } as const
const escalationStep = { form: 'worse', anytime: true, most: 3 } as const
const takeCommandStep = { words: { zh: '接手指挥', en: 'Take command' }, to: 'CALLED', again: true, form: 'respond' } as const
/** A commander who has escalated may dispatch units without waiting for the reply. */
const dispatchWithoutWaitingStep = {
  ...takeCommandStep,
  words: { zh: '不等上级，先派人', en: 'Call who goes without waiting' },
  anytime: true,
} as const

export const event = procedure({
  code: 'event',
  version: 1,
  ...dutyGroup,
  words: { zh: '指挥调度', en: 'Command and dispatch' },
  about: {
    zh: '灾害、事故和急事，从接报、派人到处置完，一条线记到底。这里只作记录，不会自动叫人：有人受伤被困的，先打110、119、120；派人也先打电话。',
    en: 'Disasters, accidents and whatever is urgent, on one line from the report to the end. It is a record and calls nobody: where somebody is hurt, ring 110, 119 or 120 first, and ring whoever you send.',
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
      what: { words: { zh: '发生了什么？', en: 'What has happened?' }, short: { zh: '事情', en: 'What' }, type: 'text', listed: true },
      where: {
        words: { zh: '在哪里？说到村组、路段或门牌', en: 'Where exactly?' },
        short: { zh: '地点', en: 'Where' },
        type: 'text',
        listed: true,
      },
      since: {
        words: { zh: '什么时候发生的？', en: 'When did it happen?' },
        short: { zh: '发生时间', en: 'When' },
        type: 'text',
        optional: true,
      },
      caller: {
        words: { zh: '谁报的？怎么联系？', en: 'Who told you, and how are they reached?' },
        short: { zh: '报告人', en: 'Told by' },
        type: 'text',
        optional: true,
      },
      kind: {
        words: { zh: '属于哪一类？', en: 'Of which kind?' },
        short: { zh: '类别', en: 'Kind' },
        type: 'one of',
        options: {
          NATURAL: { zh: '自然灾害', en: 'Natural disaster' },
          ACCIDENT: { zh: '事故灾难', en: 'Accident' },
          HEALTH: { zh: '公共卫生', en: 'Public health' },
          SECURITY: { zh: '社会安全', en: 'Public safety' },
          OTHER: { zh: '其他急事', en: 'Something else that is urgent' },
        },
      },
      source: {
        words: { zh: '怎么知道的？', en: 'How is it known?' },
        short: { zh: '来源', en: 'Source' },
        type: 'one of',
        options: {
          CALL: { zh: '群众来电、来人', en: 'Somebody called or came' },
          HOTLINE: { zh: '12345热线', en: 'The 12345 hotline' },
          GRID: { zh: '网格员、村组干部', en: 'Grid worker or village official' },
          SENSOR: { zh: '监测预警', en: 'Monitoring' },
          DUTY: { zh: '值班巡查', en: 'Whoever is on duty' },
          SUPERIOR: { zh: '上级通知', en: 'Told from above' },
        },
      },
      level: {
        ...level,
        words: {
          zh: '有多严重？有人伤亡、被困的，至少选“一般”',
          en: 'How grave is it? Where somebody is hurt or trapped, at least “ordinary”',
        },
        options: { ...routine, ...levels },
      },
    },
    call: dispatchForm,
    more: reinforcementForm,
    worse: {
      level,
      need: { words: { zh: '需要上级做什么？', en: 'What are those above to do?' }, short: { zh: '需要上级', en: 'Needed' }, type: 'text' },
    },
    respond: {
      level: { ...level, options: { ...routine, ...levels } },
      plan: {
        words: { zh: '启动哪个预案？', en: 'Which emergency plan is in force?' },
        short: { zh: '预案', en: 'Plan' },
        type: 'text',
        optional: true,
      },
      expected: {
        words: { zh: '响应预计到什么时候？', en: 'Until when is the response expected to last?' },
        short: { zh: '预计期限', en: 'Expected to last' },
        type: 'text',
        when: 'answers.level != "ROUTINE"',
      },
      ...dispatchForm,
      unit: {
        ...dispatchForm.unit,
        words: {
          zh: '派哪个单位牵头？已经在现场的单位也要写进来。先打电话叫人，再记在这里',
          en: 'Who goes, and leads? Name those already there too. Call them by telephone first, then write it down',
        },
      },
    },
    sent: {
      reported: {
        words: { zh: '什么时候、向上级哪里报告了？', en: 'When was it reported to the next level, and to whom?' },
        short: { zh: '上报', en: 'Reported' },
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
        words: { zh: '哪个单位到了？都到了就不选', en: 'Which unit is there? Choose none if all are' },
        short: { zh: '已到场', en: 'On site' },
        ...dispatchedUnitField,
        optional: true,
      },
    },
    finished: {
      whom: {
        words: { zh: '哪个单位处置完了？', en: 'Which unit has finished?' },
        short: { zh: '已处置完', en: 'Finished' },
        ...dispatchedUnitField,
      },
      result: {
        words: { zh: '他们报告做了什么？', en: 'What do they say they did?' },
        short: { zh: '处置结果', en: 'Result' },
        type: 'text',
      },
    },
    released: {
      whom: {
        words: { zh: '不再等哪个单位？', en: 'Which unit is waited for no more?' },
        short: { zh: '不再等', en: 'Released' },
        ...dispatchedUnitField,
      },
      reason: { words: { zh: '为什么？', en: 'Why?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' },
    },
    over: {
      final: {
        words: { zh: '什么时候、向上级哪里报了处置结果？', en: 'When was the outcome reported to the next level, and to whom?' },
        short: { zh: '终报', en: 'Final report' },
        type: 'text',
      },
    },
    reason: {
      reason: {
        words: { zh: '为什么去不了？先打电话告诉值班室', en: 'Why can you not go? Ring the duty room first' },
        short: { zh: '原因', en: 'Reason' },
        type: 'text',
      },
    },
    dismissal: {
      dismissal: {
        words: {
          zh: '为什么不用派人？重复的写原来那件，不归这里管的写转给了谁',
          en: 'Why does nobody go? Name the earlier report, or who has it now',
        },
        short: { zh: '不派人的原因', en: 'Why nobody goes' },
        type: 'text',
        must: { hold: 'size(answers.dismissal) >= 5', says: { zh: '请用一句话写清原因', en: 'Give the reason in a sentence' } },
      },
    },
    news: { news: { words: { zh: '现在怎么样了？', en: 'How do things stand?' }, short: { zh: '续报', en: 'News' }, type: 'text' } },
    result: {
      result: {
        words: { zh: '做了什么？现在安全了吗？', en: 'What was done? Is it safe now?' },
        short: { zh: '处置结果', en: 'Result' },
        type: 'text',
      },
    },
    rest: {
      rest: { words: { zh: '还有什么没做完？', en: 'What is left to do?' }, short: { zh: '没做完的', en: 'Left to do' }, type: 'text' },
    },
    review: {
      cause: { words: { zh: '怎么发生的？', en: 'How did it come about?' }, short: { zh: '经过和原因', en: 'Cause' }, type: 'text' },
      lesson: {
        words: { zh: '这次处置，哪里好、哪里不好？', en: 'What went well, and what did not?' },
        short: { zh: '经验教训', en: 'Lessons' },
        type: 'text',
      },
      change: {
        words: { zh: '要改什么？谁来改，哪天改好？', en: 'What will change, by whom and until when?' },
        short: { zh: '改进措施', en: 'Changes' },
        type: 'text',
      },
      above: {
        words: { zh: '总结什么时候、报给了上一级政府哪里？', en: 'When was this sent to the government above, and to whom?' },
        short: { zh: '报上级', en: 'Sent above' },
        type: 'text',
      },
    },
  },
  opens: { by: ['town', 'county'], form: 'report', state: 'RECEIVED' },
  states: {
    RECEIVED: { words: { zh: '已接报', en: 'Received' }, otherwise: 'sort' },
    TOWN: { words: { zh: '待乡镇派人', en: 'The township is to call who goes' }, within: 'EVENT-TIMES.call', ...followedByCommanders },
    COUNTY: {
      words: { zh: '待县里定级派人', en: 'The county is to judge it and call who goes' },
      within: 'EVENT-TIMES.call',
      ...followedByCommanders,
    },
    PREFECTURE: {
      words: { zh: '待州市接手指挥', en: 'The prefecture is to take command' },
      within: 'EVENT-TIMES.call',
      ...followedByCommanders,
    },
    PROVINCE: {
      words: { zh: '待省里接手指挥', en: 'The province is to take command' },
      within: 'EVENT-TIMES.call',
      ...followedByCommanders,
    },
    CALLED: { words: { zh: '待到场', en: 'Called, not there yet' }, within: 'EVENT-TIMES.arrive', ...followedByCommanders },
    ON_SITE: { words: { zh: '现场处置中', en: 'On site' }, within: 'EVENT-TIMES.settle', ...followedByCommanders },
    TOWN_CHECKS: { words: { zh: '待乡镇确认', en: 'The township is to confirm' }, within: 'EVENT-TIMES.check', ...followedByCommanders },
    COUNTY_CHECKS: { words: { zh: '待县里确认', en: 'The county is to confirm' }, within: 'EVENT-TIMES.check', ...followedByCommanders },
    REVIEW: { words: { zh: '待复盘', en: 'To be looked back on' }, ...responseReport, within: 'EVENT-TIMES.lookBack' },
    CLOSED: { words: { zh: '已处置完', en: 'Over' }, ...responseReport, end: 'done' },
    REVIEWED: {
      words: { zh: '已复盘', en: 'Looked back on' },
      paper: { zh: '处置和复盘报告', en: 'Report on the response and its lessons' },
      record: true,
      end: 'done',
    },
    DISMISSED: { words: { zh: '不用派人', en: 'Nobody goes' }, end: 'refused' },
  },
  steps: {
    sort: {
      words: { zh: '按轻重分派', en: 'Sorted by how grave it is' },
      from: 'RECEIVED',
      by: 'machine',
      to: dispatchTargets,
    },
    call: { words: { zh: '派人', en: 'Call who goes' }, from: 'TOWN', by: 'town', to: 'CALLED', form: 'call' },
    respond: {
      words: { zh: '定级派人', en: 'Judge it and call who goes' },
      from: 'COUNTY',
      by: 'county',
      to: 'CALLED',
      again: true,
      form: 'respond',
    },
    handUp: {
      words: { zh: '处置不了，请县里指挥', en: 'Too much for us: the county takes over' },
      from: ['TOWN', 'CALLED', 'ON_SITE', 'TOWN_CHECKS'],
      by: 'town',
      to: 'COUNTY',
      when: isRoutine,
      form: 'worse',
      anytime: true,
      most: 1,
    },
    toPrefecture: {
      words: { zh: '请州市指挥', en: 'Ask the prefecture to take command' },
      from: ['COUNTY', 'CALLED', 'ON_SITE'],
      by: 'county',
      to: 'PREFECTURE',
      ...escalationStep,
    },
    toProvince: {
      words: { zh: '请省里指挥', en: 'Ask the province to take command' },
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
      words: { zh: '已向上级报告', en: 'Reported to the next level' },
      from: activeStates,
      by: 'reporter',
      to: 'same',
      form: 'sent',
      when: 'answers.level != "ROUTINE"',
      owed: { words: { zh: '待向上级报告', en: 'To be reported to the next level' }, within: 'EVENT-REPORT.reportUp' },
    },
    instruct: {
      words: { zh: '阅知、批示', en: 'Take note, and instruct' },
      from: activeStates,
      by: 'head',
      to: 'same',
      form: 'instruction',
      when: isGrave,
      owed: { words: { zh: '待县领导阅批', en: 'The head of the county is to take note' }, within: 'EVENT-REPORT.instruct' },
    },
    arrive: { words: { zh: '已到场', en: 'On site' }, from: 'CALLED', by: unitSides, each: true, to: 'ON_SITE' },
    arriveNoted: {
      words: { zh: '代记到场', en: 'Note that a unit is on site' },
      from: 'CALLED',
      by: commanders,
      for: 'whom',
      to: 'ON_SITE',
      form: 'arrived',
      anytime: true,
    },
    finishNoted: {
      words: { zh: '代记处置完', en: 'Note that a unit has finished' },
      ...commanderStep,
      for: 'whom',
      to: confirmationTargets,
      form: 'finished',
    },
    release: {
      words: { zh: '不再等某个单位', en: 'Release a unit' },
      ...commanderStep,
      for: 'whom',
      leaves: true,
      to: dispatchTargets,
      form: 'released',
      most: 9,
    },
    more: { words: { zh: '再派人', en: 'Call others too' }, ...commanderStep, to: 'same', form: 'more', most: 1 },
    decline: {
      words: { zh: '去不了', en: 'Cannot go' },
      from: ['CALLED', 'ON_SITE'],
      by: unitSides,
      to: dispatchTargets,
      form: 'reason',
      anytime: true,
      leaves: true,
      most: 9,
    },
    tell: {
      words: { zh: '续报', en: 'Tell how things stand' },
      from: ['TOWN', 'COUNTY', 'PREFECTURE', 'PROVINCE', 'CALLED', 'ON_SITE'],
      by: [...commanders, 'head', ...unitSides],
      to: 'same',
      form: 'news',
      anytime: true,
    },
    finish: {
      words: { zh: '处置完了', en: 'Done' },
      from: 'ON_SITE',
      by: unitSides,
      each: true,
      to: confirmationTargets,
      form: 'result',
    },
    close: { words: { zh: '确认，可以撤离', en: 'Confirm: they may leave' }, from: 'TOWN_CHECKS', by: 'town', to: 'CLOSED' },
    standDown: {
      words: { zh: '确认，解除响应', en: 'Confirm, and end the response' },
      from: 'COUNTY_CHECKS',
      by: 'county',
      to: 'REVIEW',
      form: 'over',
      notBefore: { after: 'reportUp' },
      notWhoDid: ['finish', 'finishNoted'],
    },
    goOn: {
      words: { zh: '还没完，接着处置', en: 'Not over yet' },
      from: ['TOWN_CHECKS', 'COUNTY_CHECKS'],
      by: ['town', 'county'],
      whenBy: { town: isRoutine },
      to: 'ON_SITE',
      form: 'rest',
      anytime: true,
      most: 5,
    },
    review: { words: { zh: '复盘', en: 'Look back' }, from: 'REVIEW', by: 'county', to: 'REVIEWED', form: 'review' },
  },
  whole: [],
})
