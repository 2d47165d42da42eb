/**
 * Station inspection (站点检查). A superior records the problems and verifies that the station fixes them. Stations are not scored or
 * compared.
 */
import { procedure } from '../engine/procedure.ts'

const photos = { words: { zh: '照片', en: 'Photos' }, type: 'files', optional: true } as const
const inspectionRecord = { paper: { zh: '站点检查记录', en: 'Record of the inspection' }, record: true } as const
const escalationStep = { by: 'inspector', to: 'REPORTED', form: 'left' } as const

export const inspection = procedure({
  code: 'inspection',
  version: 1,
  area: 'governance',
  words: { zh: '站点检查', en: 'Inspect a station' },
  about: {
    zh: '上级到服务站看过以后，只记要改的地方；站点限期改好，检查的单位确认。不打分，不比较。',
    en: 'Whoever stands above a station notes what is to be put right; the station does so in time, and they confirm it. No marks, no comparison.',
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
        short: { zh: '检查日期', en: 'Day' },
        type: 'day',
        lies: 'back',
        within: 'DAY-RANGE.longest',
        listed: true,
      },
      amiss: {
        words: { zh: '有要改的地方吗？', en: 'Is anything to be put right?' },
        short: { zh: '有问题', en: 'Findings' },
        type: 'yes/no',
      },
      findings: {
        words: { zh: '哪里要改？如开门时间、无障碍通道、设备、物资', en: 'What? Such as hours, step-free access, equipment, stock' },
        short: { zh: '要改的地方', en: 'To be put right' },
        type: 'text',
        when: 'answers.amiss',
        listed: true,
      },
      photos: { ...photos, when: 'answers.amiss' },
    },
    done: {
      done: {
        words: { zh: '怎么改的？自己改不了的，写需要什么', en: 'What was done? If you cannot, say what you need' },
        short: { zh: '整改情况', en: 'What was done' },
        type: 'text',
      },
      after: photos,
    },
    left: { left: { words: { zh: '还差什么？', en: 'What is left?' }, short: { zh: '还差', en: 'Left to do' }, type: 'text' } },
    measure: {
      measure: {
        words: { zh: '怎么处理？如给人、给设备、换地方', en: 'What is done about it? Such as staff, equipment, other rooms' },
        short: { zh: '上级的处理', en: 'What the superior decided' },
        type: 'text',
      },
    },
  },
  opens: { by: 'inspector', form: 'seen', state: 'SEEN' },
  states: {
    SEEN: { words: { zh: '已检查', en: 'Inspected' }, otherwise: 'tell' },
    TO_FIX: { words: { zh: '待整改', en: 'To be put right' }, within: 'STATION-INSPECTION.correct' },
    TO_VERIFY: { words: { zh: '待确认', en: 'To be confirmed' }, within: 'STATION-INSPECTION.verify' },
    REPORTED: { words: { zh: '没有改好，待上级处理', en: 'Not put right: with the superior' }, within: 'STATION-INSPECTION.correct' },
    IN_ORDER: { words: { zh: '没有问题', en: 'In order' }, end: 'done' },
    FIXED: { words: { zh: '已改好', en: 'Put right' }, ...inspectionRecord, end: 'done' },
    NOT_FIXED: { words: { zh: '没有改好，上级已处理', en: 'Not put right; settled by the superior' }, ...inspectionRecord, end: 'refused' },
  },
  steps: {
    tell: {
      words: { zh: '告知站点', en: 'Tell the station' },
      from: 'SEEN',
      by: 'machine',
      to: [{ when: 'answers.amiss', to: 'TO_FIX' }, { to: 'IN_ORDER' }],
    },
    fix: { words: { zh: '报告整改情况', en: 'Say what was done' }, from: 'TO_FIX', by: 'station', to: 'TO_VERIFY', form: 'done' },
    confirm: { words: { zh: '确认改好', en: 'Confirm it' }, from: 'TO_VERIFY', by: 'inspector', to: 'FIXED', notWhoDid: ['fix'] },
    sendBack: {
      words: { zh: '还没改好', en: 'Not put right yet' },
      from: 'TO_VERIFY',
      by: 'inspector',
      to: 'TO_FIX',
      form: 'left',
      most: 3,
    },
    report: { words: { zh: '改不好，报上级', en: 'It will not be: tell the superior' }, from: 'TO_VERIFY', ...escalationStep },
    reportSilence: {
      words: { zh: '逾期没改，报上级', en: 'Nothing was done in time: tell the superior' },
      from: 'TO_FIX',
      ...escalationStep,
      anytime: true,
      notBefore: { after: 'tell', time: 'STATION-INSPECTION.correct' },
    },
    settle: { words: { zh: '处理并结束', en: 'Settle it' }, from: 'REPORTED', by: 'superior', to: 'NOT_FIXED', form: 'measure' },
    insist: {
      words: { zh: '再限期整改', en: 'Give one more term' },
      from: 'REPORTED',
      by: 'superior',
      to: 'TO_FIX',
      form: 'measure',
      most: 1,
    },
  },
  whole: [],
})
