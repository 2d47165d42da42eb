/**
 * Station inspection (站点检查). A superior records the problems and verifies that the station fixes them. Stations are not scored or
 * compared.
 */
import { procedure } from '../engine/procedure.ts'

const photos = { words: { zh: '照片', en: 'Photos' }, type: 'files', optional: true } as const
const inspectionRecord = { paper: { zh: '站点检查记录', en: 'Inspection record' }, record: true } as const
const escalationStep = { by: 'inspector', to: 'REPORTED', form: 'left' } as const

export const inspection = procedure({
  code: 'inspection',
  version: 1,
  area: 'governance',
  words: { zh: '站点检查', en: 'Station inspection' },
  about: {
    zh: '登记检查发现的问题，站点限期整改，检查单位确认。',
    en: 'Record findings for the station to rectify and the inspector to confirm.',
  },
  basis: 'STATION-INSPECTION',
  agencies: true,
  sides: {
    inspector: { may: 'take:case' },
    station: { may: 'take:case', whose: 'station' },
    superior: { may: 'take:case', above: true },
    machine: 'machine',
  },
  forms: {
    seen: {
      station: {
        words: { zh: '检查了哪个站点？', en: 'Which station?' },
        short: { zh: '站点', en: 'Station' },
        type: 'entry',
        among: { register: 'stations' },
        listed: true,
      },
      seenOn: {
        words: { zh: '哪天去的？', en: 'On which day?' },
        short: { zh: '检查日期', en: 'Inspection date' },
        type: 'day',
        lies: 'back',
        within: 'DAY-RANGE.longest',
        listed: true,
      },
      amiss: {
        words: { zh: '有要改的地方吗？', en: 'Were any issues found?' },
        short: { zh: '是否发现问题', en: 'Issues found' },
        type: 'yes/no',
      },
      findings: {
        words: {
          zh: '哪里要改？如开门时间、无障碍通道、设备、物资',
          en: 'What needs fixing, e.g. hours, accessibility, equipment or stock?',
        },
        short: { zh: '整改事项', en: 'Actions required' },
        type: 'text',
        when: 'answers.amiss',
        listed: true,
      },
      photos: { ...photos, when: 'answers.amiss' },
    },
    done: {
      done: {
        words: { zh: '怎么改的？无法自行整改的，请写明所需支持', en: 'What was done? If you cannot, say what you need' },
        short: { zh: '整改情况', en: 'Actions taken' },
        type: 'text',
      },
      after: photos,
    },
    left: { left: { words: { zh: '还差什么？', en: 'What is left?' }, short: { zh: '遗留问题', en: 'Outstanding issues' }, type: 'text' } },
    measure: {
      measure: {
        words: { zh: '怎么处理？如增派人员、配备设备、调整场地', en: 'What action will be taken, e.g. staff, equipment or relocation?' },
        short: { zh: '上级处理意见', en: 'Higher-level decision' },
        type: 'text',
      },
    },
  },
  voiding: 'all',
  opens: { by: 'inspector', form: 'seen', state: 'SEEN' },
  states: {
    SEEN: { words: { zh: '已检查', en: 'Inspected' }, otherwise: 'tell' },
    TO_FIX: { words: { zh: '待整改', en: 'Awaiting rectification' }, within: 'STATION-INSPECTION.correct' },
    TO_VERIFY: { words: { zh: '待确认', en: 'Awaiting confirmation' }, within: 'STATION-INSPECTION.verify' },
    REPORTED: { words: { zh: '未整改到位，待上级处理', en: 'Escalated' }, within: 'STATION-INSPECTION.correct' },
    IN_ORDER: { words: { zh: '未发现问题', en: 'No issues' }, end: 'done' },
    FIXED: { words: { zh: '已整改', en: 'Rectified' }, ...inspectionRecord, end: 'done' },
    NOT_FIXED: { words: { zh: '未整改到位，上级已处理', en: 'Closed after escalation' }, ...inspectionRecord, end: 'refused' },
  },
  steps: {
    tell: {
      words: { zh: '告知站点', en: 'Notify station' },
      from: 'SEEN',
      by: 'machine',
      to: [{ when: 'answers.amiss', to: 'TO_FIX' }, { to: 'IN_ORDER' }],
    },
    fix: { words: { zh: '报告整改情况', en: 'Report rectification' }, from: 'TO_FIX', by: 'station', to: 'TO_VERIFY', form: 'done' },
    confirm: {
      words: { zh: '确认整改完成', en: 'Confirm rectification' },
      from: 'TO_VERIFY',
      by: 'inspector',
      to: 'FIXED',
      notWhoDid: ['fix'],
    },
    sendBack: {
      words: { zh: '退回整改', en: 'Return for rework' },
      from: 'TO_VERIFY',
      by: 'inspector',
      to: 'TO_FIX',
      form: 'left',
      most: 3,
    },
    report: { words: { zh: '报上级处理', en: 'Escalate' }, from: 'TO_VERIFY', ...escalationStep },
    reportSilence: {
      words: { zh: '逾期未整改，报上级处理', en: 'Escalate as overdue' },
      from: 'TO_FIX',
      ...escalationStep,
      anytime: true,
      notBefore: { after: 'tell', time: 'STATION-INSPECTION.correct' },
    },
    settle: { words: { zh: '处理并办结', en: 'Resolve and close' }, from: 'REPORTED', by: 'superior', to: 'NOT_FIXED', form: 'measure' },
    insist: {
      words: { zh: '再次限期整改', en: 'Set new deadline' },
      from: 'REPORTED',
      by: 'superior',
      to: 'TO_FIX',
      form: 'measure',
      most: 1,
    },
  },
  whole: [],
})
